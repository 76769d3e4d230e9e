// Plays pairs of failure tiles and some longer sequences, and follows the main button
// until everything is repaired. The expected faults come from the presses and the model's state.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MINUTE, describeDuration, formatAction, traitsOf, type Action } from '#model';
import { endingAt, mainFailuresOf, remainingActionsOf, runCostAt } from '#presentation';
import { partName } from '../../../src/player/presentation/ending/wording/names.ts';
import {
  isOnline,
  lossBetween,
  situationAt,
  tryAction,
  type Situation,
} from '../../../src/player/presentation/recovery/trial.ts';
import { ADMIN_RESPONSE_MS } from '../../../src/player/presentation/recovery/waits.ts';
import { runCount, sampleOf } from '../../model/support/run-count.ts';
import { diagnosisOf } from './support/diagnosis.ts';
import { brokenPartsAt } from './support/ending-properties.ts';
import { followButton, press, startOf, take, type Stop } from './support/playthrough.ts';
import { expectTrueStatements } from './support/true-statements.ts';

const situationOf = ({ run, at }: Stop): Situation => situationAt(run.execution, at);

const afterPair = (scenario: string, first: string, second: string): Stop =>
  press(press(startOf(scenario), first), second);

const mentions = ({ run }: Stop, part: string, ...texts: readonly string[]): boolean =>
  texts.join(' ').toLowerCase().includes(partName(run.plan, part).toLowerCase());

/** Returns the pressed failures that no later action has repaired. */
function openFailuresAt(stop: Stop): readonly Action[] {
  const { plan, actions } = stop.run.execution.run;
  const { world, events } = situationOf(stop);
  const lastActions = new Map(actions.map(({ action }) => [action.part, action]));
  return [...lastActions.values()].filter(({ verb, part }) => {
    if (traitsOf({ verb }).role !== 'fault' || verb === 'purge-mailbox') return false;
    if (!brokenPartsAt(stop).includes(part ?? '') && verb !== 'stop-service') return false;
    if (verb !== 'crash' && verb !== 'stop-service') return true;
    // A cluster restarts a crashed service, and a server's failure or start supersedes any stop.
    const last = events.findLast(({ subject }) => subject === part);
    const isSuperseded = events
      .slice(last?.id)
      .some(
        ({ kind }) =>
          kind === 'node-powered-off' || kind === 'node-booted' || kind === 'copy-activated',
      );
    const areUp = world.nodes.every(({ system }) => system.value === 'up');
    return !plan.quorum && areUp && !isSuperseded && last?.kind !== 'resource-online';
  });
}

/** `isVisible` is true if an outage must name its faults in the panel, and not only under "Why?". */
function expectFaultsNamed(stop: Stop, isVisible: boolean, log: string): void {
  const { state, headline, cause, warning, why, partNames } = stop.ending;
  const { nodes } = situationOf(stop).world;
  // One headline covers all the servers.
  const covered = nodes.every(({ system }) => system.value === 'down') ? stop.run.plan.nodes : [];
  for (const { part } of openFailuresAt(stop)) {
    if (!part || covered.includes(part)) continue;
    const isNamed =
      state === 'down'
        ? partNames[0] === part || mentions(stop, part, headline, cause, isVisible ? '' : why)
        : mentions(stop, part, cause, warning, why);
    expect(isNamed, `${log}: ${part}`).toBe(true);
  }
}

function expectQuickestRepair(stop: Stop, log: string): void {
  const { forecast, readyAt } = stop.ending.next ?? {};
  const before = situationOf(stop);
  for (const { verb, part } of openFailuresAt(stop)) {
    const repair = verb === 'crash' ? 'bring-online' : traitsOf({ verb }).repairedBy;
    const after = tryAction(before, `${repair} ${part}`);
    if (!forecast || !after || !isOnline(after)) continue;
    if (Object.values(lossBetween(before, after)).some(Boolean)) continue;
    const [offered, rival] = isOnline(before)
      ? [readyAt, after.at]
      : [stop.at + forecast.timeMs, after.world.serviceSince + MINUTE];
    expect(offered, `${log}: ${part}`).toBeLessThanOrEqual(rival);
  }
}

/**
 * True if mail or changes were lost since the last seed, and the passive copy has a disk that never failed
 * and can hold them. Lost log resilience keeps the newest logs out of the database file (TechNet bb288910).
 */
function holdsLostData({ run, at }: Stop): boolean {
  const actions = run.execution.run.actions;
  const seededAt = actions.findLast(({ action }) => action.verb === 'seed-copy')?.at ?? 0;
  const events = situationAt(run.execution, at).events.filter((event) => event.at > seededAt);
  // After a second activation, the passive copy is no longer the one that the first left behind.
  if (events.filter(({ kind }) => kind === 'copy-activated').length > 1) return false;
  if (events.some(({ kind }) => kind === 'tail-discarded')) return false;
  const [before, now] = [runCostAt(run, seededAt).lost, runCostAt(run, at).lost];
  const failed = actions.flatMap(({ action }) => (action.verb === 'fail' ? action.part : []));
  const disks = run.worldAt(at).copies.flatMap((copy) => copy.disks);
  const { copies, scenario } = run.plan;
  const depth =
    copies[0]?.kind.hostKind === 'cluster' ? scenario.parameters.lostLogResilienceDepth : 1;
  const last = events.findLast(
    ({ kind, values }) => kind === 'copy-restored' || (kind === 'restore-ended' && !values.hasLogs),
  );
  const isOnlyInLogs = last?.kind === 'copy-restored' && last.values.logsLost < depth;
  return (
    now.messages + now.edits > before.messages + before.edits &&
    disks
      .flatMap((number) => scenario.disks[number] ?? [])
      .some(({ id, holds }) => !failed.includes(id) && (holds === 'logs' || !isOnlyInLogs))
  );
}

/** Checks that no button replaces the last copy of some data without its precaution. */
function expectPrecautions(stop: Stop, log: string): void {
  const { next, alternative, detail } = stop.ending;
  const hasDatabaseFile = stop.run.worldAt(stop.at).databases[0]?.file.value === 'kept';
  for (const step of [next, alternative]) {
    if (!step?.forecast) continue;
    const { mailboxes, messages } = step.forecast.loss;
    const isRestore = step.action.startsWith('restore-backup');
    const needed = [
      step.action.startsWith('seed-copy') && holdsLostData(stop) && /save-old-copy/,
      isRestore && messages > 0 && hasDatabaseFile && /save-before-restore|save-database/,
      mailboxes > 0 && /save-mailbox|save-old-copy/,
    ].flatMap((ids) => ids || []);
    for (const ids of needed) {
      expect(
        diagnosisOf(stop)
          .precautions?.map(({ id }) => id)
          .join(),
        log,
      ).toMatch(ids);
      expect(detail, log).not.toBe('');
    }
    expect(step.cost.length, log).toBeLessThanOrEqual(55);
  }
}

describe.each(['scc-two-nodes', 'lcr', 'ccr', 'scr', 'dag'])('%s', (scenario) => {
  const rest = startOf(scenario);
  const tiles = mainFailuresOf(rest.run.plan);

  test.each(tiles.map(({ action }) => action))('%s, and then another tile', (first) => {
    const single = press(rest, first);
    const others = tiles.filter(({ action }) => action !== first);
    const seconds = remainingActionsOf(others, single.run, single.at).filter(Boolean);
    expect(seconds).not.toEqual([]);
    // The offset gives neighbouring tiles different partners.
    const position = tiles.findIndex(({ action }) => action === first);
    for (const second of sampleOf(seconds, 2, position)) {
      const stops = followButton(press(single, second));
      for (const [index, stop] of stops.entries()) {
        const log = `${second}, step ${index}`;
        expectFaultsNamed(stop, true, log);
        expectTrueStatements(stop, log);
        expectQuickestRepair(stop, log);
        expectPrecautions(stop, log);
      }
      expect(stops.slice(-1).flatMap(brokenPartsAt), second).toEqual([]);
    }
  });

  /** Presses one of the tiles that apply, or of the ending's buttons. */
  function pressAny(stop: Stop, index: number): Stop {
    const failures = remainingActionsOf(tiles, stop.run, stop.at).filter(Boolean);
    const { next, alternative } = stop.ending;
    const steps = [next, alternative].filter((step) => step?.action);
    const choice = index % (failures.length + steps.length);
    const failure = failures[choice];
    return failure ? press(stop, failure) : take(stop, steps[choice - failures.length]);
  }

  test('three or four presses', async () => {
    const presses = fc.array(fc.noBias(fc.nat(9_999)), { minLength: 3, maxLength: 4 });
    const property = fc.property(presses, (indexes) => {
      const stops = followButton(
        indexes.reduce(pressAny, { ...rest, ending: endingAt(rest.run, rest.at) }),
      );
      for (const stop of stops) {
        const log = stop.run.execution.run.actions
          .map(({ action }) => formatAction(action))
          .join('; ');
        expectFaultsNamed(stop, false, log);
        expectTrueStatements(stop, log);
        expectPrecautions(stop, log);
      }
      expect(stops.slice(-1).flatMap(brokenPartsAt)).toEqual([]);
    });
    await fc.assert(property, { numRuns: runCount(12, 4), endOnFailure: true });
  });
});

test.each([
  ['scc-two-nodes', 'cut NODE1.public', 'fail Q', 'Q', 'mend NODE1.public'],
  ['ccr', 'fail E-2', 'power-off NODE1', 'NODE1', 'power-on NODE1'],
  ['ccr', 'fail share', 'fail E-2', 'share', 'repair share'],
  ['lcr', 'crash information-store', 'fail E', 'E', 'activate-copy SG1'],
])(
  '%s, %s and %s: the ending is about %s, and offers %s',
  (scenario, first, second, part, action) => {
    const { partNames, next } = afterPair(scenario, first, second).ending;
    expect([partNames[0], next?.action]).toEqual([part, action]);
  },
);

test('a new quorum disk is not enough if the node without a public cable forms the cluster', () => {
  const outage = situationOf(afterPair('scc-two-nodes', 'cut NODE1.public', 'fail Q'));
  expect(tryAction(outage, 'repair Q')?.world.service.value).toBe('down');
});

test.each(['power-off NODE2', 'fail Q'])(
  'after a cut cable and %s, the response time is in "Why?" and leaves the panel to the cause',
  (second) => {
    const { cause, detail, why } = afterPair('scc-two-nodes', 'cut NODE1.public', second).ending;
    expect(why).toContain(describeDuration(ADMIN_RESPONSE_MS));
    expect(cause).not.toBe('');
    expect(detail).toBe('');
  },
);

test.each(['lcr', 'ccr', 'scr'])('in %s, an outage after a deletion mentions it', (scenario) => {
  const { detail, why } = afterPair(scenario, 'purge-mailbox SG1', 'fail E').ending;
  expect(detail).toMatch(/delet/);
  expect(why).toMatch(/delet/);
});

// TechNet cc780365: the node that is still connected takes over.
test.each([
  ['cut NODE1.public', 'cut private'],
  ['cut private', 'cut NODE1.public'],
])('after %s and %s, the service does not wait for a repair', (first, second) => {
  expect(afterPair('scc-two-nodes', first, second).ending.waitsFor).toBeFalsy();
});

test('if the other node has already lost arbitration, the quorum disk is the reason for the outage', () => {
  const stop = afterPair('scc-split', 'cut private', 'cut NODE1.public');
  expect(mentions(stop, 'Q', stop.ending.headline)).toBe(true);
});

test.each([
  ['lcr', 'crash information-store', 'fail E', 'E'],
  ['lcr', 'stop-service replication', 'fail L', 'replication'],
  ['scr', 'power-off SERVER1', 'fail L', 'L'],
])('%s, %s and %s: the account of the activation includes %s', (scenario, first, second, part) => {
  const stop = take(afterPair(scenario, first, second));
  expect(mentions(stop, part, stop.ending.cause)).toBe(true);
});

test('the logs that a restore leaves unused are named before the restore and the reseed', () => {
  const actions = followButton(afterPair('lcr', 'fail L', 'fail E-copy'))
    .filter(({ ending }) => ending.detail.includes('disk M'))
    .map(({ ending }) => ending.next?.action);
  expect(actions).toEqual(['repair L', 'restore-backup mailbox-database', 'seed-copy SG1']);
});

test.each([
  ['scr', 'damaged'],
  ['ccr', 'tolerated'],
])('in %s, losing the second copy after a deletion ends as %s', (scenario, state) => {
  expect(afterPair(scenario, 'purge-mailbox SG1', 'fail E-2').ending.state).toBe(state);
});
