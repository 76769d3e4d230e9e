/** Runs a task when the browser is idle. Safari lacks `requestIdleCallback`, so it uses a timer. */
export function whenIdle(task: () => void): void {
  if ('requestIdleCallback' in window) window.requestIdleCallback(task, { timeout: 1_000 });
  else setTimeout(task, 300);
}
