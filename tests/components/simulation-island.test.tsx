import { act, fireEvent, render as renderComponent, waitFor } from '@testing-library/preact';
import { h, render } from 'preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { loadScenario } from '#authoring';
import { packScenario } from '#model';
import { SimulationIsland } from '#components/simulation/player/SimulationIsland.tsx';
import { powerLossHeadline } from '../player/presentation/support/power-loss.ts';

// With reduced motion, an action's result appears at once instead of being animated.
beforeEach(() => {
  const reducedMotion = Object.assign(new EventTarget(), { matches: true }) as MediaQueryList;
  vi.spyOn(window, 'matchMedia').mockReturnValue(reducedMotion);
});

const packed = packScenario(loadScenario('scc-two-nodes'));

function finderIn(container: Element): (selector: string) => HTMLElement {
  return (selector) => {
    const found = container.querySelector<HTMLElement>(selector);
    if (!found) throw new Error(`no element matches ${selector}`);
    return found;
  };
}

test('SimulationIsland enables its buttons when ready and leaves the rest of the DOM unchanged', async () => {
  // The server renders the animation switch for a reader who has motion on.
  vi.restoreAllMocks();
  const container = document.createElement('div');
  const find = finderIn(container);
  const ready = (): string | undefined => find('[data-simulation]').dataset['ready'];
  const buttons = (): HTMLButtonElement[] => [
    ...container.querySelectorAll<HTMLButtonElement>('button:not([data-part], [data-start])'),
  ];
  const normalisedHtml = (): string =>
    container.innerHTML.replaceAll(/ disabled(="")?|data-ready="\w+"/g, '');

  render(h(SimulationIsland, { id: 'test', scenario: packed }), container);
  expect(ready()).toBe('false');
  expect(buttons().every(({ disabled }) => disabled)).toBe(true);
  const before = { html: normalisedHtml(), elements: [...container.querySelectorAll('*')] };

  await waitFor(() => expect(ready()).toBe('true'));
  expect(buttons().some(({ disabled }) => !disabled)).toBe(true);
  expect({ html: normalisedHtml(), elements: [...container.querySelectorAll('*')] }).toEqual(
    before,
  );
  render(null, container);
});

test('the diagram responds to clicks on a node and on its power plug', async () => {
  const { container } = renderComponent(<SimulationIsland id="test" scenario={packed} />);
  const find = finderIn(container);
  await act(() => void fireEvent.click(find('.server-title[data-part="NODE2"]')));
  expect(find('.part-menu').textContent).toContain('Power off NODE2');
  await act(() => void fireEvent.click(find('[data-plug]')));
  expect(find('.player-panel').textContent).toContain(powerLossHeadline('NODE1'));
  expect(find('.server-title[data-part="NODE1"]').textContent).toContain('off');
});

test('before the first action, the simulation shows its question and a start button', async () => {
  const scenario = packScenario(loadScenario('scc-storage'));
  const question = 'The disks are gone. Can NODE2 help?';
  const { container } = renderComponent(
    <SimulationIsland id="test" scenario={scenario} question={question} />,
  );
  const find = finderIn(container);
  expect(find('.player-panel').textContent).toContain(question);
  await waitFor(() => expect(find('[data-simulation]').dataset['ready']).toBe('true'));
  await act(() => void fireEvent.click(find('[data-start]')));
  await waitFor(() => expect(find('.player-panel').textContent).toContain('disk array fails'));
  expect(find('.status').textContent).toContain('Mail is down');
});

test('a simulation that throws links to its static fallback and reports the error', () => {
  const report = vi.fn<typeof reportError>();
  vi.stubGlobal('reportError', report);
  const { container } = renderComponent(<SimulationIsland id="test" scenario="not a scenario" />);
  expect(container.querySelector('.broken a')?.getAttribute('href')).toBe('#test-story');
  expect(report).toHaveBeenCalledOnce();
});
