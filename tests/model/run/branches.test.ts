import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  addActions,
  currentBranch,
  createRunHistory,
  planOf,
  markViewedUpToTime,
  selectBranch,
  type Action,
  type RunHistory,
} from '#model';
import { clusterScenario } from '../support/scenario.ts';

const plan = planOf({ ...clusterScenario(), start: 0 });
const emptyHistory = createRunHistory(plan);
const cut: Action = { verb: 'cut', part: 'private' };
const powerOff: Action = { verb: 'power-off', part: 'NODE1' };

function act(history: RunHistory, cursor: number, action: Action = cut): RunHistory {
  return addActions(history, cursor, { at: cursor + 1, action });
}

test('an action added without rewinding extends the current run instead of starting a branch', () => {
  const history = act(markViewedUpToTime(emptyHistory, 50), 50);
  expect(history.branches).toHaveLength(1);
  expect(currentBranch(history).actions).toEqual([{ at: 51, action: cut }]);
});

test('an action added after rewinding starts a branch and keeps the original run', () => {
  const first = markViewedUpToTime(act(emptyHistory, 0), 100);
  const second = act(first, 40, powerOff);
  expect(second.branches).toHaveLength(2);
  expect(second.branches[0]).toEqual(first.branches[0]);
  expect(currentBranch(second)).toEqual({
    plan,
    actions: [
      { at: 1, action: cut },
      { at: 41, action: powerOff },
    ],
    seenUntil: 40,
  });
});

test('a new action replaces later actions that playback has not yet reached', () => {
  const ahead = act(act(emptyHistory, 0), 200);
  const rewound = {
    ...ahead,
    branches: ahead.branches.map((branch) => ({ ...branch, seenUntil: 20 })),
  };
  const history = act(rewound, 20, powerOff);
  expect(history.branches).toHaveLength(1);
  expect(currentBranch(history).actions.map(({ at }) => at)).toEqual([1, 21]);
});

test('actions keep the order in which they were added', () => {
  const history = act(act(emptyHistory, 10, cut), 11, powerOff);
  expect(currentBranch(history).actions.map(({ action }) => action)).toEqual([cut, powerOff]);
});

test('rewinding remembers the latest time viewed, and selecting a run that does not exist throws', () => {
  const history = markViewedUpToTime(markViewedUpToTime(emptyHistory, 90), 30);
  expect(currentBranch(history).seenUntil).toBe(90);
  expect(() => selectBranch(history, 1)).toThrow(RangeError);
});

test('no sequence of actions and rewinds discards a run that the reader has already viewed', async () => {
  const move = fc.oneof(
    fc.record({ kind: fc.constant('look' as const), at: fc.nat(500) }),
    fc.record({ kind: fc.constant('act' as const), at: fc.nat(500) }),
    fc.record({ kind: fc.constant('switch' as const), at: fc.nat(5) }),
  );
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 30 }), (moves) => {
      let history = emptyHistory;
      const viewedRuns: { actions: string; until: number }[] = [];
      for (const { kind, at } of moves) {
        if (kind === 'look') history = markViewedUpToTime(history, at);
        else if (kind === 'act') {
          const cursor = Math.min(at, currentBranch(history).seenUntil);
          history = act(history, cursor);
        } else if (at < history.branches.length) history = selectBranch(history, at);
        const { actions, seenUntil } = currentBranch(history);
        const viewedActions = actions.filter((action) => action.at <= seenUntil);
        viewedRuns.push({ actions: JSON.stringify(viewedActions), until: seenUntil });
      }
      for (const { actions, until } of viewedRuns) {
        const isKept = history.branches.some(
          (branch) =>
            branch.seenUntil >= until &&
            JSON.stringify(branch.actions.filter(({ at }) => at <= until)) === actions,
        );
        expect(isKept).toBe(true);
      }
    }),
  );
});
