import { countClients, planOf, type Scenario } from '#model';
import { formatEventLine, Script, type TestRun } from '../support/cluster.ts';
import { START } from '../support/scenario.ts';
import type { GoldenRun } from './runs.ts';

export function executeGoldenRun({ scenario, actions, until }: GoldenRun): TestRun {
  return new Script(planOf(scenario)).do(...actions).run(until);
}

function formatPairs(entries: readonly (readonly [string, unknown])[]): string {
  return entries.map(([id, value]) => `${id} ${String(value)}`).join(', ');
}

/** Returns a short description of the cluster. */
function describeCluster(scenario: Scenario): string[] {
  const { profile, quorum, nodes, networks, groups, feeds, switches, arrays } = scenario;
  const controllers = arrays.flatMap((array) => array.controllers);
  const extraHardware = [
    ...(feeds.length > 0 ? [`${feeds.length} power feeds`] : []),
    ...(switches.length > 0 ? [`${switches.length} switches`] : []),
    ...(controllers.length > 0 ? [`${controllers.length} controllers`] : []),
  ];
  return [
    `${profile}, quorum: ${quorum ?? 'none'}, ${nodes.length} nodes`,
    `Networks: ${formatPairs(networks.map(({ id, role }) => [id, role]))}`,
    `Groups: ${formatPairs(groups.map(({ id, owner }) => [id, owner]))}`,
    ...(extraHardware.length > 0 ? [extraHardware.join(', ')] : []),
  ];
}

function valuesOf<Key extends string>(
  components: readonly (Readonly<Record<Key, { readonly value: unknown }>> & {
    readonly id: string;
  })[],
  key: Key,
): [string, unknown][] {
  return components.map((component) => [component.id, component[key].value]);
}

/** Describes the final state of the cluster, the mail and the clients. */
function describeFinalState(run: TestRun): string[] {
  const { nodes, groups, resources, disks } = run.world();
  const reserved = disks.map(({ id, reservation }) => [id, reservation.value ?? 'nobody'] as const);
  const { delivered, late, waiting, lost } = run.mail();
  const clients = countClients(run.plan, run.world(), Math.max(run.execution.steadyAt, START));
  return [
    `Service: ${run.outcome()}`,
    `Cluster services: ${formatPairs(nodes.map(({ id, service }) => [id, service.value]))}`,
    `Groups: ${formatPairs(valuesOf(groups, 'owner'))}`,
    `Resources: ${formatPairs(valuesOf(resources, 'state'))}`,
    `Disks reserved by: ${formatPairs(reserved)}`,
    `Mail: ${delivered} delivered, ${late} of them late, ${waiting} waiting, ${lost} lost`,
    `Clients: ${clients.connected} connected, ${clients.onLocalCopy} on a local copy, ${clients.waiting} waiting`,
  ];
}

/** Lists the events. Consecutive events that differ only in their subject share a line. */
function formatEvents({ occurrences }: TestRun): string[] {
  const lines: { readonly before: string; readonly subjects: string[]; readonly after: string }[] =
    [];
  for (const event of occurrences) {
    const { kind, subject } = event;
    const line = formatEventLine(event, occurrences);
    const subjectStart = line.indexOf(` ${kind} `) + kind.length + 2;
    const before = line.slice(0, subjectStart);
    const after = line.slice(subjectStart + subject.length);
    const last = lines.at(-1);
    if (last?.before === before && last.after === after) last.subjects.push(subject);
    else lines.push({ before, subjects: [subject], after });
  }
  return lines.map(({ before, subjects, after }) => ` ${before}${subjects.join(', ')}${after}`);
}

/** Formats the events, refusals and final state, which is everything that a parameter can affect. */
export function formatTranscript(run: TestRun): string {
  const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  return [
    'What happens (seconds since the start):',
    ...formatEvents(run),
    ...(run.refusals.length > 0 ? ['Refused:', ...indented(run.refusals)] : []),
    'At the end:',
    ...indented(describeFinalState(run)),
    '',
  ].join('\n');
}

/** Formats the snapshot of a golden run: the cluster, the actions and the transcript. */
export function formatSnapshot(golden: GoldenRun, run: TestRun): string {
  const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  return [
    'Cluster:',
    ...indented(describeCluster(golden.scenario)),
    'Actions:',
    ...indented(golden.actions),
    formatTranscript(run),
  ].join('\n');
}
