import type { Milliseconds } from '#model';
import type { FrameScheduler } from '#stores';

/** A frame scheduler that tests advance manually. */
export class FakeFrameScheduler implements FrameScheduler {
  #now: Milliseconds = 1_000;
  #handle = 0;
  #callbacks = new Map<number, (now: Milliseconds) => void>();
  /** The number of frames requested so far. */
  requestCount = 0;

  readonly request = (callback: (now: Milliseconds) => void): number => {
    this.requestCount += 1;
    this.#handle += 1;
    this.#callbacks.set(this.#handle, callback);
    return this.#handle;
  };

  readonly cancel = (handle: number): void => void this.#callbacks.delete(handle);

  /** True while a frame request is pending. */
  get hasPendingRequest(): boolean {
    return this.#callbacks.size > 0;
  }

  /** Advances the clock and runs the pending callbacks. */
  paint(elapsed: Milliseconds): void {
    this.#now += elapsed;
    const callbacks = [...this.#callbacks.values()];
    this.#callbacks.clear();
    for (const callback of callbacks) callback(this.#now);
  }

  /** Runs frames 50 ms apart until none is requested, and returns their number. */
  paintUntilIdle(): number {
    let painted = 0;
    for (; this.hasPendingRequest; painted += 1) {
      if (painted > 10_000) throw new Error('playback did not stop after 10,000 frames');
      this.paint(50);
    }
    return painted;
  }
}
