import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { execute } from '#model';
import type { SimulationEvent, EventKind, Plan } from '#model';
import { sentenceFor, logLevelOf } from '#presentation';
import { randomRuns } from '../model/support/random-runs.ts';
import { cluster } from '../model/support/cluster.ts';
import type { TestRun } from '../model/support/cluster.ts';
import { ALL_EVENT_KINDS } from './support/event-kinds.ts';
import { expectWellFormedText } from './support/expect-text.ts';
import { SAMPLE_RUNS } from './support/sample-runs.ts';

const MAX_HEADLINE_WORDS = 12;

/** Asserts that each event has a short headline and a well-formed explanation. */
function expectWellFormedMessages(
  all: readonly { readonly plan: Plan; readonly one: SimulationEvent }[],
): void {
  for (const { plan, one } of all) {
    const { text, why } = sentenceFor(plan, one);
    expectWellFormedText(text);
    expectWellFormedText(why);
    expect(text.split(/\s+/).length, text).toBeLessThanOrEqual(MAX_HEADLINE_WORDS);
    expect(text, 'a headline has no full stop').not.toMatch(/\.$/);
    expect(why, 'a reason is a whole sentence').toMatch(/[.!]$/);
  }
}

describe('in the sample runs', () => {
  test.each(ALL_EVENT_KINDS)('%s has a short headline and an explanation', (kind) => {
    expectWellFormedMessages(
      SAMPLE_RUNS.flatMap(({ plan, occurrences }) =>
        occurrences.filter((one) => one.kind === kind).map((one) => ({ plan, one })),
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
  return occurrences.flatMap((one) => Object.values(sentenceFor(plan, one)) as string[]);
}

describe('messages match the cluster configuration', () => {
  test('no bus reset is mentioned on Windows Server 2008, which uses persistent reservations', () => {
    const ran = cluster({ profile: 'windows-server-2008', publicRole: 'client' })
      .at('0s', 'cut private')
      .run();
    const { values } = ran.the('quorum-challenged');
    expect(values.by).toBe('registration');
    for (const message of messageTextsOf(ran)) expect(message).not.toMatch(/\breset\b/);
    expect(sentenceFor(ran.plan, ran.the('quorum-challenged')).why).toContain('key');
  });

  test('no quorum disk is mentioned with node majority', () => {
    const ran = cluster({ nodes: 3, quorum: 'node-majority', publicRole: 'client' })
      .at('0s', 'cut NODE1.private')
      .run();
    for (const message of messageTextsOf(ran)) expect(message).not.toContain('quorum disk');
    const headlines = ran.all('votes-counted').map((one) => sentenceFor(ran.plan, one).text);
    expect(headlines).toEqual([
      'NODE1 has only 1 of the 3 votes',
      'NODE2’s partition has 2 of the 3 votes',
    ]);
  });

  test('a file share witness is described as locked, not reserved', () => {
    const ran = cluster({ quorum: 'node-and-file-share-majority' })
      .at('0s', 'power-off NODE1')
      .run();
    expect(sentenceFor(ran.plan, ran.the('quorum-reserved')).text).toBe(
      'NODE2 locks the file share witness',
    );
    for (const message of messageTextsOf(ran)) expect(message).not.toMatch(/\breserv/);
  });

  test('the regroup message names the remaining nodes, or reports that there are no others', () => {
    const left = (nodes: number): string => {
      const ran = cluster({ nodes }).at('0s', 'power-off NODE1').run();
      return sentenceFor(ran.plan, ran.the('regroup-ended')).text;
    };
    expect(left(2)).toBe('NODE2 regroups and finds no other cluster members');
    expect(left(4)).toBe('NODE2, NODE3 and NODE4 regroup and agree on membership');
  });

  test('the same decision made by several nodes is narrated only once', () => {
    const ran = cluster({ nodes: 4 }).at('0s', 'power-off NODE1').run();
    const announced = ran.occurrences.filter((one) => logLevelOf(ran.plan, one) === 'decision');
    const about = announced.filter(
      ({ subject, kind }) => subject === 'NODE1' && kind !== 'node-powered-off',
    );
    expect(ran.all('node-declared-down')).toHaveLength(3);
    expect(about.map(({ kind }) => kind)).toEqual(['node-removed']);
  });

  test('a failed power feed is not described as a manual power-off', () => {
    const ran = cluster({ feeds: { NODE1: ['feed-1'] } })
      .at('0s', 'fail feed-1')
      .run();
    expect(sentenceFor(ran.plan, ran.the('node-powered-off')).text).toBe('NODE1 loses power');
  });

  test('a disk is named by its drive letter', () => {
    const ran = cluster().at('0s', 'cut NODE1.path-1').run();
    const texts = ran.all('reservation-lost').map((one) => sentenceFor(ran.plan, one).text);
    expect(texts[0]).toMatch(/ on disk [ELQ]$/);
  });

  test('a cluster property value is shown in the units that the command line uses', () => {
    const ran = cluster().at('0s', 'set EXMBX.FailoverPeriod 2h').run();
    expect(sentenceFor(ran.plan, ran.the('property-set')).text).toBe(
      'You set EXMBX.FailoverPeriod to 2h',
    );
  });
});

test('every event of a random run has a well-formed message', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      expectWellFormedMessages(occurrences.map((one) => ({ plan: run.plan, one })));
    }),
    { numRuns: 60 },
  );
});

test('every message for a refused action is a complete sentence', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      for (const { reason } of execute(run).refusals) {
        expectWellFormedText(reason.text);
        expect(reason.text).toMatch(/\.$/);
      }
    }),
    { numRuns: 60 },
  );
});

test('the narration mentions every user action but not each missed heartbeat', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      const weights = (wanted: (one: SimulationEvent) => boolean): ReadonlySet<string> =>
        new Set(occurrences.filter(wanted).map((one) => logLevelOf(run.plan, one)));
      const done = weights(({ because }) => because.length === 0);
      const missed = weights(({ kind }) => kind === 'heartbeat-missed');
      expect(done.isSubsetOf(new Set(['decision']))).toBe(true);
      expect(missed.isSubsetOf(new Set(['detail']))).toBe(true);
    }),
    { numRuns: 30 },
  );
});
