import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { IncrementalRun, formatAction, parseAction, type Plan } from '#model';
import { componentMenusOf } from '../../../src/player/presentation/frame/menus/component-menus.ts';
import type { ActionButton } from '../../../src/player/presentation/frame/menus/component-menu-view.ts';
import { actionLists, everyAction } from '../../model/support/random-runs.ts';
import { everyScenario } from '../../model/support/every-scenario.ts';

// These tests execute many runs and must not time out on a busy machine.
vi.setConfig({ testTimeout: 600_000 });

const MINUTE = 60_000;
const FOUR_HOURS = 240 * MINUTE;

/**
 * Matches actions that reverse a fault or a stop, as opposed to other ways of restoring the
 * service.
 */
const REPAIR_ACTION_PATTERN =
  /^(?:repair|mend|free|return-log|power-on|wake|start-\S+|resume-\S+|bring-online) /;

/** Returns the available actions that do not cause a fault. */
const harmlessActionsIn = (
  plan: Plan,
  { world }: IncrementalRun,
  at: number,
): readonly ActionButton[] =>
  componentMenusOf(plan, world, at).flatMap(({ buttons }) =>
    buttons.filter((button) => !button.causesFault),
  );

/** Repairs everything in several rounds, because one repair can reveal another fault. */
function repairAll(plan: Plan, run: IncrementalRun): void {
  for (let round = 0; round < 4; round += 1) {
    let at = run.at + 10 * MINUTE;
    run.advanceTo(at);
    const buttons = harmlessActionsIn(plan, run, at).filter(({ action }) =>
      REPAIR_ACTION_PATTERN.test(action),
    );
    for (const { action } of buttons) run.perform(parseAction(plan, action), (at += 1));
  }
}

/**
 * True if the service is online now or came back at any time after the given instant. A temporary
 * recovery counts, because a log disk can fill up again.
 */
const hasRecovered = ({ world, events }: IncrementalRun, after: number): boolean =>
  world.service.value === 'online' ||
  events.some(({ kind, at }) => kind === 'service-restored' && at > after);

/**
 * True if an administrator started single resources of a group that its node could not host. The
 * other resources then stay offline, so they still have to be brought online after a move.
 */
function isPartlyStartedOnBarredNode({ events }: IncrementalRun): boolean {
  const barred = events.find(({ values }) => 'barred' in values && Boolean(values.barred));
  return (
    barred !== undefined &&
    events.slice(barred.id).some(({ kind }) => kind === 'resource-brought-online')
  );
}

test.each(everyScenario)(
  'four hours after all repairs, the service is online or needs one action, plus a start if that moves a partly started group: %s',
  async (_, createPlan) => {
    const plan = createPlan();
    const { start } = plan.scenario;
    const faultActions = everyAction(plan).filter(({ verb }) => verb !== 'set');
    await fc.assert(
      fc.property(actionLists(plan, faultActions, 6), (actions) => {
        const run = IncrementalRun.of(plan);
        for (const { at, action } of actions) run.perform(action, at);
        repairAll(plan, run);
        const at = run.at + FOUR_HOURS;
        run.advanceTo(at);
        if (hasRecovered(run, at)) return;
        const recoveryActions = harmlessActionsIn(plan, run, at);
        const canRecover = recoveryActions.some(({ action }) => {
          const trial = run.copy();
          trial.perform(parseAction(plan, action), at + 1);
          if (action.startsWith('move ') && isPartlyStartedOnBarredNode(run))
            repairAll(plan, trial);
          trial.advanceTo(at + FOUR_HOURS);
          return hasRecovered(trial, at);
        });
        const actionLog = actions.map(
          (action) => `${action.at - start}ms ${formatAction(action.action)}`,
        );
        expect(
          canRecover
            ? []
            : [...actionLog, 'offered:', ...recoveryActions.map(({ action }) => action)],
        ).toEqual([]);
      }),
      { numRuns: process.env['DEEP'] ? 100 : 3 },
    );
  },
);
