// Checks what the player says against the model's own state, without the code that words it.
import { expect } from 'vitest';
import {
  isWindows2008OrLater,
  isWindows2016OrLater,
  traitsOf,
  type Profile,
  type World,
} from '#model';
import { describeFrame, describeResultBriefly, sentenceFor } from '#presentation';
import { serviceStatusOf } from '../../../../components/shared/controls/service-status-labels.ts';
import type { Fault } from '../../../../src/player/presentation/recovery/faults.ts';
import type { Diagnosis, Statement } from '../../../../src/player/presentation/ending/statement.ts';
import { headlineOf } from '../../../../src/player/presentation/narration/event-messages.ts';
import { diagnosisOf, idsOf, partsIn } from './diagnosis.ts';
import { act, nextStopOf, type Stop } from './playthrough.ts';

function isMountedTwice({ databaseCopies }: World): boolean {
  const mounted = databaseCopies.filter(({ state }) => state.value === 'mounted');
  return new Set(mounted.map(({ database }) => database)).size < mounted.length;
}

/** Checks that only a database that is mounted twice is called split-brain. */
function expectRealSplitBrain({ run, at, ending }: Stop, log: string): void {
  const { headline, detail } = serviceStatusOf(run.frameAt(at));
  const claims = [
    [at, `${ending.headline} ${ending.cause} ${ending.warning} ${headline} ${detail}`],
    [run.end, describeResultBriefly(run)],
    ...run.execution.occurrences.map(
      (event) => [event.at, String(headlineOf(run.plan, event)?.text)] as const,
    ),
  ] as const;
  for (const [time, text] of claims)
    if (/split-brain/i.test(text))
      expect(isMountedTwice(run.worldAt(time)), `${log}: ${text}`).toBe(true);
}

const FAILING_PARTS = { 'power-off': '', crash: '.sql', cut: '.public' };

/** Fails each node that a warning names, and checks the predicted result and any lack of votes. */
function expectTruePrediction(stop: Stop, risk: Statement, log: string): void {
  if (risk.id !== 'next-failure') return;
  for (const node of risk.parts) {
    const failed = act(stop, `${risk.verb} ${node}${FAILING_PARTS[risk.verb]}`);
    const { service, nodes } = failed.run.worldAt(nextStopOf(failed));
    const message = `${log}: ${risk.verb} ${node}`;
    expect(service.value, message).toBe(risk.isDegraded ? 'degraded' : 'down');
    const members = nodes
      .filter((other) => other.system.value === 'up' && other.service.value === 'running')
      .map(({ id }) => id);
    if (risk.blocker === 'no-quorum') expect(members, message).toEqual([]);
  }
}

/** Checks that the headline after a new fault does not blame only faults that the service survived. */
function expectNewFaultBlamed(
  { run }: Stop,
  { result, causes, faults }: Diagnosis,
  log: string,
): void {
  const last = run.execution.run.actions.at(-1);
  if (!last || traitsOf(last.action).role !== 'fault') return;
  const before = diagnosisOf({ run, at: last.at - 1 });
  if (before.state === 'down' || before.state === 'unfinished') return;
  // This headline names a node only as a place, and the next sentence lists the faults.
  const blame = result[0]?.id === 'unreachable' ? (causes ?? []) : result;
  const named = faults.filter(({ part }) => blame.flatMap(partsIn).includes(part));
  const isNew = ({ part, kind }: Fault): boolean =>
    part === last.action.part ||
    !before.faults.some((old) => old.part === part && old.kind === kind);
  if (named.length > 0) expect(named.some(isNew), `${log}: ${idsOf(result).join()}`).toBe(true);
}

/** The mechanisms and IDs that only some Windows versions have (KB 886717, KB 947713). */
const VERSION_TERMS: readonly (readonly [RegExp, (profile: Profile) => boolean])[] = [
  [
    /bus reset|SCSI bus|\/f(?:ix|orce)quorum|Windows 2000|Server 2003|\b(?:1009|1070|1073|1118|1122|1123|1209)\b(?! \w)/i,
    (profile) => !isWindows2008OrLater(profile),
  ],
  [
    /sequence number|reservation key|0x9E|SameSubnet|DeadlockTimeout|Server 2008|\b(?:1146|1177|1230|156[1-4]|1573|5396|5925)\b(?! \w)/i,
    isWindows2008OrLater,
  ],
  [/dynamic (?:quorum|witness)|-ClearQuarantine|is quarantined|NodeWeight/i, isWindows2016OrLater],
];

function expectOwnWindowsVersion({ run, at, ending }: Stop, log: string): void {
  const { plan, execution } = run;
  const text = [
    ending.headline,
    ending.cause,
    ending.why,
    describeFrame(run.frameAt(at)),
    ...execution.occurrences.flatMap((event) => Object.values(sentenceFor(plan, event))),
  ].join('\n');
  for (const [terms, appliesTo] of VERSION_TERMS)
    if (!appliesTo(plan.scenario.profile)) expect(terms.exec(text)?.[0], log).toBeUndefined();
}

/** Checks the ending, the status band and the captions at a stop. */
export function expectTrueStatements(stop: Stop, log: string): void {
  const diagnosis = diagnosisOf(stop);
  expectRealSplitBrain(stop, log);
  expectOwnWindowsVersion(stop, log);
  for (const risk of diagnosis.risks ?? []) expectTruePrediction(stop, risk, log);
  if (diagnosis.state === 'down') expectNewFaultBlamed(stop, diagnosis, log);
}
