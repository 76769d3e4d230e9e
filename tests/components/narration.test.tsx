import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Narration } from '#components/simulation/player/Narration.tsx';
import { createTestSimulation } from './support/test-simulation.ts';

function renderNarration(simulation: ReturnType<typeof createTestSimulation>): string {
  const view = simulation.$view.get();
  const { container } = render(
    <Narration
      view={view}
      question={undefined}
      ready
      step="Step 1"
      menu={undefined}
      act={() => undefined}
      playScriptedRun={() => undefined}
      close={() => undefined}
    />,
  );
  return container.textContent ?? '';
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
  expect(renderNarration(simulation)).toMatch(
    /the quorum disk\. As a result, .+\. To restore service, /,
  );
});

test('the data that a recovery loses is stated once, in the headline', () => {
  const simulation = createTestSimulation();
  simulation.act('fail L');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(renderNarration(simulation)).not.toContain('and you permanently lose');
  expect([...document.querySelectorAll('.headline')].at(-1)?.textContent).toMatch(
    /^Manual recovery is required: [\d,]+\smessages will be lost$/,
  );
});

test('a refusal is shown without the command that it suggests', () => {
  const simulation = createTestSimulation();
  simulation.act('restore-backup mailbox-database');
  expect(simulation.$view.get().refusal).not.toContain('take-offline');
  expect(renderNarration(simulation)).toMatch(/Take it offline first\.$/);
});
