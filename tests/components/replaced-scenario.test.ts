import { expect, onTestFinished, test } from 'vitest';
import { pageOfReplacedScenario } from '#components/site/anchors/redirect-anchor.ts';

/** Returns where a fragment leads from a figure that plays `new`, on a page that also plays `other`. */
function destinationOf(fragment: string): string | undefined {
  const page = document.body.appendChild(document.createElement('div'));
  onTestFinished(() => page.remove());
  const figure = page.appendChild(document.createElement('figure'));
  figure.innerHTML = '<div data-scenario="new"></div><a data-embed-link href="/embed/new/"></a>';
  page.insertAdjacentHTML('beforeend', '<div data-scenario="other"></div>');
  const url = pageOfReplacedScenario(figure, fragment);
  return url ? url.pathname + url.hash : undefined;
}

test.each([
  ['#run=old@1;at=5', '/embed/old/#run=old@1;at=5'],
  ['#second=old@1;at=5', '/embed/old/#run=old@1;at=5'],
  ['#second=other@2;at=5', '/embed/other/#run=other@2;at=5'],
  ['#second%3Dold%401', '/embed/old/#run=old%401'],
])('%s, a run of a replaced scenario, opens %s', (fragment, destination) => {
  expect(destinationOf(fragment)).toBe(destination);
});

test.each([
  '#second=new@1',
  '#run=other@1',
  '#second',
  '#second=junk',
  '#second=caf%C3%A9@1',
  '#second=..@1',
])('%s stays on the page', (fragment) => {
  expect(destinationOf(fragment)).toBeUndefined();
});
