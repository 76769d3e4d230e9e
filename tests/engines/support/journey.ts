/** A page that runs the main user journey in an iframe and posts the results. */
export const JOURNEY_PAGE_HTML = `<!doctype html><meta charset="utf-8"><title>A journey</title>
<iframe width="1280" height="800" src="/articles/single-copy-clusters/"></iframe>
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
    const stacks =
      [...frame.contentDocument.querySelectorAll(simulation + ' .resource-rows')];
    const term = frame.contentWindow.getComputedStyle(find('.term'));
    const results = {
      owner: after.dataset.owner,
      outage,
      hasVisibleResults: result.getBoundingClientRect().height > 0,
      underline: term.textDecorationStyle,
      hasNodeBoxes: find(simulation + ' .server-box').getBoundingClientRect().height > 100,
      resourcesFitInNodes:
        stacks.length > 0 && stacks.every((stack) => bottom(stack) < bottom(stack.closest('.server-box'))),
    };

    for (const [article, id] of [
      ['high-availability-fundamentals', 'one-server'],
      ['local-continuous-replication', 'lcr'],
    ]) {
      frame.src = '/articles/' + article + '/';
      const player = '[data-simulation="' + id + '"]';
      (await until(article, () => find(player + '[data-ready="true"] [data-start]'))).click();
      await until('a failure in ' + article, () => find(player + '[data-service="down"]'));
    }
    await send('/answer', JSON.stringify(results));
  } catch (error) {
    await send('/failed', String(error));
  }
</script>`;
