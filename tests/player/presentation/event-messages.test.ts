import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { execute, type SimulationEvent, type EventKind, type Plan } from '#model';
import { sentenceFor, logLevelOf } from '#presentation';
import { randomRuns } from '../../model/support/random-runs.ts';
import { cluster, type TestRun } from '../../model/support/cluster.ts';
import { ALL_EVENT_KINDS } from './support/event-kinds.ts';
import { expectWellFormedText } from './support/expect-text.ts';
import { SAMPLE_RUNS } from './support/sample-runs.ts';

const MAX_HEADLINE_WORDS = 12;

/** Asserts that each event has a short headline and a well-formed explanation. */
function expectWellFormedMessages(
  events: readonly { readonly plan: Plan; readonly event: SimulationEvent }[],
): void {
  for (const { plan, event } of events) {
    const { text, why } = sentenceFor(plan, event);
    expectWellFormedText(text);
    expectWellFormedText(why);
    expect(text.split(/\s+/).length, text).toBeLessThanOrEqual(MAX_HEADLINE_WORDS);
    expect(text, 'a headline must not end with a full stop').not.toMatch(/\.$/);
    expect(why, 'an explanation must end with "." or "!"').toMatch(/[.!]$/);
  }
}

describe('in the sample runs', () => {
  test.each(ALL_EVENT_KINDS)('%s has a short headline and an explanation', (kind) => {
    expectWellFormedMessages(
      SAMPLE_RUNS.flatMap(({ plan, occurrences }) =>
        occurrences.filter((event) => event.kind === kind).map((event) => ({ plan, event })),
      ),
    );
  });

  test('every event kind occurs at least once', () => {
    const seen = new Set<EventKind>(SAMPLE_RUNS.flatMap(({ kinds }) => [...kinds]));
    expect(ALL_EVENT_KINDS.filter((kind) => !seen.has(kind))).toEqual([]);
  });
});

/** Returns all headlines and explanations of a run. */
function messageTextsOf({ plan, occurrences }: TestRun): readonly string[] {
  return occurrences.flatMap((event) => Object.values(sentenceFor(plan, event)) as string[]);
}

describe('messages match the cluster configuration', () => {
  test('no bus reset is mentioned on Windows Server 2008, which uses persistent reservations', () => {
    const run = cluster({ profile: 'windows-server-2008', publicRole: 'client' })
      .at('0s', 'cut private')
      .run();
    const { values } = run.single('quorum-challenged');
    expect(values.by).toBe('registration');
    for (const message of messageTextsOf(run)) expect(message).not.toMatch(/\breset\b/);
    expect(sentenceFor(run.plan, run.single('quorum-challenged')).why).toContain('key');
  });

  test('no quorum disk is mentioned with node majority', () => {
    const run = cluster({ nodes: 3, quorum: 'node-majority', publicRole: 'client' })
      .at('0s', 'cut NODE1.private')
      .run();
    for (const message of messageTextsOf(run)) expect(message).not.toContain('quorum disk');
    const headlines = run.all('votes-counted').map((event) => sentenceFor(run.plan, event).text);
    expect(headlines).toEqual([
      'NODE1 has only 1 of the 3 votes',
      'NODE2’s partition has 2 of the 3 votes',
    ]);
  });

  test('a file share witness is described as locked, not reserved', () => {
    const run = cluster({ quorum: 'node-and-file-share-majority' })
      .at('0s', 'power-off NODE1')
      .run();
    expect(sentenceFor(run.plan, run.single('quorum-reserved')).text).toBe(
      'NODE2 locks the file share witness',
    );
    for (const message of messageTextsOf(run)) expect(message).not.toMatch(/\breserv/);
  });

  test('the regroup message names the remaining nodes, or reports that there are no others', () => {
    const regroupHeadline = (nodes: number): string => {
      const run = cluster({ nodes }).at('0s', 'power-off NODE1').run();
      return sentenceFor(run.plan, run.single('regroup-ended')).text;
    };
    expect(regroupHeadline(2)).toBe('NODE2 finds no other cluster members');
    expect(regroupHeadline(4)).toBe('NODE2, NODE3 and NODE4 agree on the cluster membership');
  });

  test('the same decision made by several nodes is narrated only once', () => {
    const run = cluster({ nodes: 4 }).at('0s', 'power-off NODE1').run();
    const announced = run.occurrences.filter((event) => logLevelOf(run.plan, event) === 'decision');
    const aboutFailedNode = announced.filter(
      ({ subject, kind }) => subject === 'NODE1' && kind !== 'node-powered-off',
    );
    expect(run.all('node-declared-down')).toHaveLength(3);
    expect(aboutFailedNode.map(({ kind }) => kind)).toEqual(['node-removed']);
  });

  test('a failed power feed is not described as a manual power-off', () => {
    const run = cluster({ feeds: { NODE1: ['feed-1'] } })
      .at('0s', 'fail feed-1')
      .run();
    expect(sentenceFor(run.plan, run.single('node-powered-off')).text).toBe('NODE1 loses power');
  });

  test('a disk is named by its drive letter', () => {
    const run = cluster().at('0s', 'cut NODE1.path-1').run();
    const texts = run.all('reservation-lost').map((event) => sentenceFor(run.plan, event).text);
    expect(texts[0]).toMatch(/ on disk [ELQ]$/);
  });

  test('a cluster property value is shown in the units that the command line uses', () => {
    const run = cluster().at('0s', 'set EXMBX.FailoverPeriod 2h').run();
    expect(sentenceFor(run.plan, run.single('property-set')).text).toBe(
      'You set EXMBX.FailoverPeriod to 2h',
    );
  });
});

test('every event of a random run has a well-formed message', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      expectWellFormedMessages(occurrences.map((event) => ({ plan: run.plan, event })));
    }),
    { numRuns: 60 },
  );
});

test('every message for a refused action is well formed and ends with a full stop', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      for (const { reason } of execute(run).refusals) {
        expectWellFormedText(reason.text);
        expect(reason.text).toMatch(/\.$/);
      }
    }),
    { numRuns: 60 },
  );
});

test('the narration mentions every user action but not each missed heartbeat', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      const logLevelsOf = (matches: (event: SimulationEvent) => boolean): ReadonlySet<string> =>
        new Set(occurrences.filter(matches).map((event) => logLevelOf(run.plan, event)));
      const actionLevels = logLevelsOf(({ because }) => because.length === 0);
      const heartbeatLevels = logLevelsOf(({ kind }) => kind === 'heartbeat-missed');
      expect(actionLevels.isSubsetOf(new Set(['decision']))).toBe(true);
      expect(heartbeatLevels.isSubsetOf(new Set(['detail']))).toBe(true);
    }),
    { numRuns: 30 },
  );
});
