import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { diagramStylesOf } from '#components/shared/diagram/diagram-layout.ts';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { describeFrame, storedMailOf } from '#presentation';
import { frameOf, runOf, SCENARIO_OF_EACH_LAYOUT } from './support/diagram-frames.ts';

const RESTORE = '12m restore-backup mailbox-database';
const DATABASE_DISK = ['0s fail E', '10m repair E', RESTORE];
const LOG_DISK = ['0s fail L', '10m repair L', RESTORE];
const BACKUP = '2h back-up mailbox-database';

/** Returns the envelopes in the database, the lost ones, those in the logs, and the arrows. */
function pictureOf(frame: ReturnType<typeof frameOf>) {
  const { container } = render(<Diagram frame={frame} />);
  const count = (disk: string, state: string): number =>
    container.querySelectorAll(`[data-part="${disk}"] [data-envelope="${state}"]`).length;
  const routes = [...container.querySelectorAll<HTMLElement>('.mail-route[data-route]')].map(
    (route) => `${route.dataset['route']}${route.querySelector('.mover') ? ' moving' : ''}`,
  );
  return [count('E', 'here'), count('E', 'lost'), count('L', 'here'), routes];
}

// A restore recovers the mail since the backup only from the logs (golden cases in `storage.ts`).
test.each([
  ['at rest', '0s', [], [12, 0, 4, []]],
  ['on a failed disk', '1m', DATABASE_DISK, [0, 12, 4, []]],
  ['on a new disk', '11m', DATABASE_DISK, [0, 0, 4, []]],
  ['during a restore', '27m', DATABASE_DISK, [4, 0, 4, ['restore moving']]],
  ['during replay', '49m', DATABASE_DISK, [10, 0, 4, ['replay moving', 'restore']]],
  ['after replay', '2h', DATABASE_DISK, [12, 0, 4, ['replay', 'restore']]],
  [
    'after a later clean dismount',
    '3h',
    [...DATABASE_DISK, '2h take-offline mailbox-database'],
    [12, 0, 4, ['replay', 'restore']],
  ],
  ['after a second disk failure', '3h', [...DATABASE_DISK, '2h fail E'], [0, 12, 4, []]],
  ['without its log disk', '1m', LOG_DISK, [11, 0, 0, []]],
  ['after a restore without logs', '2h', LOG_DISK, [8, 4, 0, ['restore']]],
  ['during the next backup', '121m', [...LOG_DISK, BACKUP], [8, 4, 0, ['backup moving']]],
  ['after the next backup', '4h', [...LOG_DISK, BACKUP], [12, 0, 4, []]],
  ['after a power failure', '1m', ['0s power-off SERVER1'], [11, 0, 4, []]],
  ['after a restart', '1h', ['0s power-off SERVER1', '1m power-on SERVER1'], [12, 0, 4, []]],
])('a standalone server’s mail %s', (_, when, actions, picture) => {
  expect(pictureOf(frameOf('one-server', when, ...actions))).toEqual(picture);
});

test.each([[DATABASE_DISK], [LOG_DISK]])('after %j, the database only fills up', (actions) => {
  const run = runOf('one-server', ...actions);
  const amounts = Array.from({ length: 360 }, (_, step) => {
    const stored = storedMailOf(run.frameAt(run.plan.scenario.start + 720_000 + step * 10_000));
    return (stored?.older ?? 0) + (stored?.newer ?? 0);
  });
  expect(amounts).toEqual(amounts.toSorted((a, b) => a - b));
});

test('the text alternative says what the database holds', () => {
  const frame = frameOf('one-server', '2h', ...LOG_DISK);
  const contents = storedMailOf(frame)?.contents;
  expect(contents).not.toBe(storedMailOf(frameOf('one-server'))?.contents);
  expect(describeFrame(frame)).toContain(contents);
});

test('only a standalone server loads the styles for its mail', () => {
  const scenarios = SCENARIO_OF_EACH_LAYOUT.filter((scenario) =>
    diagramStylesOf(frameOf(scenario)).includes('standalone'),
  );
  expect(scenarios).toEqual(['one-server']);
});
