// Counts the renders and searches that would make scrolling or the first click slow.
import { act, render } from '@testing-library/preact';
import { expect, onTestFinished, test, vi } from 'vitest';
import { putOnStage } from '#components/article/article-store.ts';
import { saveReadingPosition } from '#components/article/scroll-to-player.ts';
import { showSimulationState } from '#components/simulation/page/show-simulation-state.ts';
import { InteractiveDiagram } from '#components/simulation/player/InteractiveDiagram.tsx';
import { useDiagramView } from '#components/simulation/player/use-diagram-view.ts';
import { diagramViewOf } from '#presentation';
import { createTestSimulation } from './support/test-simulation.ts';

test('a player does not render while the text moves between other figures', async () => {
  const simulation = createTestSimulation();
  let renders = 0;
  function Player(): null {
    useDiagramView('third', simulation, {}, true);
    renders += 1;
    return null;
  }
  render(<Player />);
  await act(() => putOnStage('first'));
  await act(() => putOnStage('second'));
  expect(renders).toBe(1);
  await act(() => putOnStage('third'));
  expect(renders).toBe(2);
});

test('a transition to the time that is already shown takes one frame', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const simulation = createTestSimulation();
  const onView = vi.fn<() => void>();
  simulation.$view.listen(onView);
  showSimulationState(simulation, null, 'animate');
  vi.runAllTimers();
  expect(onView).toHaveBeenCalledTimes(1);
});

test('saving the reading position searches the page only once', () => {
  document.body.innerHTML = '<div class="prose"><p>Text</p></div>';
  vi.stubGlobal('scrollY', 100);
  onTestFinished(() => void vi.unstubAllGlobals());
  const search = vi.spyOn(document, 'querySelectorAll');
  saveReadingPosition();
  saveReadingPosition();
  expect(search).toHaveBeenCalledTimes(1);
});

test('the diagram does not render the same frame twice', () => {
  const { frame } = createTestSimulation().$view.get();
  const { nodes } = frame;
  const readNodes = vi.spyOn(frame, 'nodes', 'get').mockReturnValue(nodes);
  const props = { frame, selectedId: '', onSelect: () => undefined, act: () => undefined };
  const view = diagramViewOf(props.frame);
  const { rerender } = render(<InteractiveDiagram {...props} view={view} />);
  expect(readNodes).toHaveBeenCalled();
  readNodes.mockClear();
  rerender(<InteractiveDiagram {...props} view={view} />);
  expect(readNodes).not.toHaveBeenCalled();
});
