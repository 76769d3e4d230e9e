/** Returns a page that opens a fixture article in an iframe, runs a script and posts its `results`. */
const journeyPage = (
  width: number,
  height: number,
  script: string,
): string => `<!doctype html><meta charset="utf-8"><title>A journey</title>
<iframe width="${width}" height="${height}" src="/articles/quiz-steps-and-widget/"></iframe>
<script type="module">
  const send = (where, body) => fetch(where, { method: 'POST', body });
  const frame = document.querySelector('iframe');
  const find = (selector) => frame.contentDocument?.querySelector(selector);
  const until = async (what, seen) => {
    for (let tries = 0; tries < 600; tries += 1) {
      const found = seen();
      if (found) return found;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    throw new Error('timed out waiting for ' + what);
  };
  const simulation = '[data-simulation="scc-two-nodes"]';
  try {
    ${script}
    await send('/answer', JSON.stringify(results));
  } catch (error) {
    await send('/failed', String(error));
  }
</script>`;

export const JOURNEY_PAGE_HTML = journeyPage(
  1280,
  800,
  `
    const answer = await until('a quiz answer', () => find('.guess[data-do="power-off NODE1"]'));
    answer.click();
    await until('the outage', () => find(simulation + '[data-service="down"]'));
    const slider = await until('the timeline', () => find(simulation + ' input[type="range"]'));
    slider.value = slider.max;
    slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
    const after = await until('recovery', () => find(simulation + '[data-service="online"]'));
    const outage = find(simulation + ' .outage b').textContent;

    const search = await until('the Search button', () =>
      find('.search, button[aria-label^="Search"]'));
    search.click();
    const field = await until('the search box', () => find('.search-dialog input[type="search"]'));
    field.value = 'quorum';
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    const result = await until('a result', () => find('.search-dialog li a'));
    const bottom = (element) => element.getBoundingClientRect().bottom;
    const middle = (element) => bottom(element) - element.getBoundingClientRect().height / 2;
    const disk = find(simulation + ' .disk-drive');
    const stacks =
      [...frame.contentDocument.querySelectorAll(simulation + ' .resource-rows')];
    const term = frame.contentWindow.getComputedStyle(find('.term'));
    const results = {
      owner: after.dataset.owner,
      outage,
      hasVisibleResults: result.getBoundingClientRect().height > 0,
      underline: term.textDecorationStyle,
      areDiskNamesCentred: Math.abs(middle(disk.querySelector('b')) - middle(disk)) < 10,
      hasNodeBoxes: find(simulation + ' .server-box').getBoundingClientRect().height > 100,
      resourcesFitInNodes:
        stacks.length > 0 && stacks.every((stack) => bottom(stack) < bottom(stack.closest('.server-box'))),
    };

    for (const [article, id] of [
      ['standalone-server', 'one-server'],
      ['server-with-copy', 'lcr'],
    ]) {
      frame.src = '/articles/' + article + '/';
      const player = '[data-simulation="' + id + '"]';
      (await until(id, () => find(player + '[data-ready="true"] [data-start]'))).click();
      await until('a failure in ' + id, () => find(player + '[data-service="down"]'));
    }`,
);

export const PHONE_JOURNEY_PAGE_HTML = journeyPage(
  390,
  664,
  `
    const box = (selector) => find(selector).getBoundingClientRect();
    const read = (selector, top = 480) => frame.contentWindow.scrollBy(0, box(selector).top - top);
    // Directly below the picture, which then covers the step before it.
    const readStep = (position) => read('.waterfall > ' + position, 370);
    await until('the first player', () =>
      find('[data-ready="true"] .pinned-controls') && frame.contentDocument.readyState === 'complete');
    readStep(':nth-child(3)');
    await until('arbitration', () => find(simulation + '[data-phase="arbitration"]'));
    await until('the picture at the top', () => Math.abs(box(simulation).top) < 1);
    const array = box(simulation + ' .disk-array');
    const results = {
      height: Math.round(box(simulation).height),
      diagramFits: array.bottom <= box(simulation + ' .pinned-controls').top && array.right <= 390,
      isStepBelowPicture: box('[data-now]').top > box(simulation).bottom,
    };
    readStep(':last-child');
    await until('recovery', () => find(simulation + '[data-service="online"][data-owner="NODE2"]'));

    read('.do[data-do="move EXMBX NODE2"]');
    (await until('the handoff', () => find('[data-now] .do[data-do="move EXMBX NODE2"]'))).click();
    await until('a caption', () => find(simulation + ' .pinned-caption'));
    results.actionOpensSheet = find('[data-full-screen]') !== null;

    // As with a step, the picture must cover the paragraph before this one.
    read('[data-figure-id="takeover"][data-do*="quorum-disk"]', 370);
    await until('the last rule', () => find('#takeover [data-setting="quorum-disk"]'));
    results.widgetFits = box('#takeover .case-verdict').bottom <= box('#takeover .segments').top;`,
);
