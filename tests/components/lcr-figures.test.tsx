import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { DiskFailurePair } from '#components/widgets/replication-loss/DiskFailurePair.tsx';
import { OneChangeFigure } from '#components/widgets/replication-loss/OneChangeFigure.tsx';
import { planOf } from '#model';
import {
  simulateDiskFailures,
  simulateOneChange,
  type OneChangeSettings,
} from '#widgets/replication-loss/index.ts';

const plan = planOf(loadBuiltInScenario('lcr'));
const journey = simulateOneChange(plan);
const count = (selector: string): number => document.querySelectorAll(selector).length;

function renderOneChange(initial: OneChangeSettings): void {
  render(
    <OneChangeFigure
      id="one-change"
      initial={{ own: initial, illustrated: initial }}
      results={JSON.stringify(journey)}
    />,
  );
}

const FAILURES = journey.steps.flatMap(({ id, at }) =>
  (['log', 'database'] as const).map((disk) => ({ after: id, at, disk })),
);

// TechNet aa998823: activation loses nothing if the active copy's logs can still be read.
test.each(FAILURES)(
  'a $disk disk failure after $after has the model’s result',
  ({ after, at, disk }) => {
    const run = runTimedActions(plan, [
      `${at + 1 - plan.scenario.start}ms fail ${disk === 'log' ? 'L' : 'E'}`,
      '20m activate-copy SG1',
    ]);
    const survives = run.execution.occurrences.some(
      (event) => event.kind === 'copy-restored' && event.values.log >= journey.log,
    );
    renderOneChange({ after, disk });
    expect(screen.getByRole('status').dataset['tone']).toBe(survives ? 'online' : 'failed');
    expect(count('.replayed-draft .draft')).toBe(Number(survives));
    expect(count('.missing-draft')).toBe(Number(!survives));
    expect(count('.draft-target .draft-log[data-state="safe"]')).toBe(Number(survives));
    expect(count('.draft-log .draft[data-lost]') > 0).toBe(!survives);
  },
);

test.each(FAILURES)(
  'a $disk disk failure after $after stops mail until the activation',
  ({ after, disk }) => {
    renderOneChange({ after, disk, step: 'failure' });
    expect(screen.getByRole('status').dataset['tone']).toBe('failed');
    expect(count('.missing-draft')).toBe(0);
  },
);

test.each(journey.steps)('after $id, the active disk still has every copied log', ({ id }) => {
  renderOneChange({ after: id });
  const isCopied = id !== 'write' && id !== 'close';
  const copiesOf = (log: number): number => count(`.draft-log[data-log="${log}"]`);
  expect([journey.log - 1, journey.log].map(copiesOf)).toEqual([2, isCopied ? 2 : 1]);
});

test('the lost log holds a message as well as the draft, as it does in <Redelivery>', () => {
  renderOneChange({ after: 'write', disk: 'log' });
  const lost = (kind: string): number =>
    count(`.draft-log[data-state="lost"] [href="#change-${kind}"]`);
  expect([lost('message'), lost('edit')]).toEqual([1, 1]);
});

test('the magnifier appears only when the copied log is inspected', () => {
  const inspected = journey.steps.filter(({ id }) => {
    renderOneChange({ after: id });
    const hasMagnifier = count('.magnifier') > 0;
    cleanup();
    return hasMagnifier;
  });
  expect(inspected.map(({ id }) => id)).toEqual(['inspect']);
});

const shareOf = (element: Element | null, attribute: string): number =>
  Number.parseFloat(element?.getAttribute(attribute) ?? '') / 100;
const [savedAt = 0, ...laterTimes] = journey.steps.map(({ at }) => at);
const placeOf = (at: number): number => (at - savedAt) / (Math.max(...laterTimes) - savedAt);

test('the bar draws the steps to scale, and marks the draft as safe after the inspection', () => {
  renderOneChange({ after: 'write' });
  for (const [index, part] of [...document.querySelectorAll('.step-track rect')].entries())
    expect(shareOf(part, 'x')).toBeCloseTo(placeOf(journey.steps[index]?.at ?? 0), 2);
  const inspectedAt = journey.steps.find(({ id }) => id === 'inspect')?.at ?? 0;
  expect(shareOf(document.querySelector('.safe-mark'), 'x')).toBeCloseTo(placeOf(inspectedAt), 2);
  expect(count('.step-track rect[data-safe="true"]')).toBe(1);
});

test('a screen reader gets the time at which the draft is safe', () => {
  renderOneChange({ after: 'write' });
  const { elapsed } = journey.steps.find(({ id }) => id === 'inspect') ?? {};
  const names = screen.getAllByRole('img').map((image) => image.getAttribute('aria-label'));
  expect(names).toContainEqual(expect.stringContaining(String(elapsed)));
});

test('if the database disk fails, the whole bar is safe', () => {
  renderOneChange({ after: 'write', disk: 'database' });
  expect(count('.step-track rect[data-safe="false"], .safe-mark')).toBe(0);
});

test('dragging the failure past the safe mark saves the draft', () => {
  renderOneChange({ after: 'write', disk: 'log' });
  const safe = shareOf(document.querySelector('.safe-mark'), 'x');
  const tones = [0.5, safe - 0.004, safe + 0.004, 1].map((value) => {
    fireEvent.input(screen.getByRole('slider'), { target: { value } });
    return screen.getByRole('status').dataset['tone'];
  });
  expect(tones).toEqual(['failed', 'failed', 'online', 'online']);
});

test('<DiskFailures> steps through both failures, and only the log disk loses a log', () => {
  const results = JSON.stringify(simulateDiskFailures(plan));
  render(
    <DiskFailurePair id="disk-failures" initial={{ own: {}, illustrated: {} }} results={results} />,
  );
  const failedDisks = [...document.querySelectorAll('.segments button')].map((button) => {
    fireEvent.click(button);
    return count('.disk-drive[data-tone="failed"]');
  });
  expect(failedDisks).toEqual([0, 2, 2]);
  expect(count('[data-case="database"] .log-box[data-state="missing"]')).toBe(0);
  expect(count('[data-case="log"] .log-box[data-state="missing"]')).toBe(1);
});
