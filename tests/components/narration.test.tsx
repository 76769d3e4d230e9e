import { cleanup, render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { createRunComparisonStore } from '#stores';
import { RunView } from '#components/simulation/player/RunView.tsx';
import { createTestSimulation } from './support/test-simulation.ts';

function renderNarration(simulation: ReturnType<typeof createTestSimulation>): string {
  cleanup();
  const { container } = render(
    <RunView
      simulation={simulation}
      commands={simulation}
      comparison={createRunComparisonStore(simulation)}
      ready
      detail="parts"
      linkName="run"
      suggestedAction={null}
    />,
  );
  return container.querySelector('.narration')?.textContent ?? '';
}

test('Narration shows why an action was refused instead of the current event', () => {
  const simulation = createTestSimulation();
  simulation.act('mend private');
  expect(renderNarration(simulation)).toMatch(/is already running\.$/);
  simulation.act('power-off NODE1');
  simulation.act('move EXMBX NODE2');
  expect(renderNarration(simulation)).toBe(simulation.$view.get().refusal);
});

test('after recovery, Narration shows a downtime breakdown that adds up to the outage', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  expect(renderNarration(simulation)).not.toContain('to regroup');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(renderNarration(simulation)).toContain('3 s to regroup');
  const parts = [...document.querySelectorAll('.downtime-bar b')];
  const sum = parts.reduce((total, { textContent }) => total + Number.parseInt(textContent, 10), 0);
  expect(`${sum} s`).toBe(simulation.formatMetric('outage'));
});

test('a run that ends with a repair shows the breakdown, unless it had a second outage', () => {
  const simulation = createTestSimulation();
  const narrationAfter = (action: string): string => {
    simulation.act(action);
    simulation.seek(Number.MAX_SAFE_INTEGER);
    return renderNarration(simulation);
  };
  narrationAfter('power-off NODE1');
  expect(narrationAfter('power-on NODE1')).toContain('3 s to regroup');
  expect(narrationAfter('power-off NODE2')).not.toContain('to regroup');
});

test('an outage that needs manual recovery is explained before the recovery action', () => {
  const simulation = createTestSimulation();
  simulation.act('fail Q');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(renderNarration(simulation)).toMatch(/the quorum disk\. As a result, .+\.Replace disk Q/);
});

test('the recovery button states the data that the recovery loses', () => {
  const simulation = createTestSimulation('lcr');
  simulation.act('fail L');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  renderNarration(simulation);
  expect(document.querySelector('.main-action')?.textContent).toMatch(
    /^Activate the passive copy.*2 min.*loses 1 mailbox change/,
  );
});

test('the recovery button does not count a repair as part of the time that it states', () => {
  const simulation = createTestSimulation();
  simulation.act('fail array');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  renderNarration(simulation);
  expect(document.querySelector('.main-action small')?.textContent).toContain(
    '35 s after the repair',
  );
});

test.each([
  ['a quiz', true, 'reading', false],
  ['30× speed', false, 30, false],
  ['reading speed', false, 'reading', true],
] as const)(
  'during %s, the explanation appears only if there is time to read it',
  (_, isQuiz, speed, isShown) => {
    const simulation = createTestSimulation();
    simulation.act('power-off NODE1');
    if (isQuiz) simulation.pinGuess({ choice: '5 s', correctAnswer: '45 s', explanation: '' });
    simulation.setSpeed(speed);
    simulation.play();
    const why = simulation.$view.get().frame.moment?.why ?? 'no event';
    expect(renderNarration(simulation).includes(why)).toBe(isShown);
    simulation.pause();
    expect(renderNarration(simulation)).toContain(why);
  },
);

test('a refusal is shown without the command that it suggests', () => {
  const simulation = createTestSimulation();
  simulation.act('restore-backup mailbox-database');
  expect(simulation.$view.get().refusal).not.toContain('take-offline');
  expect(renderNarration(simulation)).toMatch(/Take it offline first\.$/);
});
