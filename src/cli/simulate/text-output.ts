import {
  describeDuration,
  formatAction,
  formatDuration,
  formatElapsedClockTime,
  hasMailboxServer,
  type Instant,
  type Milliseconds,
  type Scenario,
} from '#model';
import { PARAMETER_NAMES, parameterDefaultOf } from '#model/parameters';
import { configurationWarningsFor, formatParameter, withAuthorNames } from '#model/schema';
import {
  finalOutcomeOfRun,
  sentenceFor,
  STATE_CODES,
  runSnapshotAt,
  describeRecoveryCost,
  findLeastCostlyRecovery,
  describeData,
  runCostAt,
  type Outcome,
  type PhaseKey,
} from '#presentation';
import { finalClusterStateOf, type FinalClusterState, type NodeState } from './final-state.ts';
import type { SimulationResult } from './run-simulation.ts';
import { formatTextTable } from './table.ts';

const DOWN_STATES: readonly NodeState[] = ['off', 'starting', 'stopped', 'hung'];

/** Returns the cluster's numeric state code for a node: up, paused, joining or down. */
function nodeCode(state: NodeState): number {
  const { up, down, paused, joining } = STATE_CODES.node;
  if (state === 'joining') return joining;
  if (state === 'paused') return paused;
  return DOWN_STATES.includes(state) ? down : up;
}

/** Formats a cluster's final group, node and network states as numeric codes (KB 286052). */
function formatFinalStateCodes({ run }: SimulationResult, finalState: FinalClusterState): string {
  const { plan } = run;
  if (!plan.quorum) return '';
  const world = run.worldAt(run.end);
  const formatCodes = (codes: readonly (readonly [string, number])[]): string =>
    codes.map(([id, code]) => `${id}=${code}`).join(', ');
  const groups = Object.entries(finalState.groups).map(
    ([id, { state }]) => [id, STATE_CODES.group[state]] as const,
  );
  const nodes = Object.entries(finalState.nodes).map(
    ([id, { state }]) => [id, nodeCode(state)] as const,
  );
  const networks = world.networkStates.map(
    ({ value }, networkIndex) =>
      [plan.internalNetworks[networkIndex] ?? '', STATE_CODES.network[value]] as const,
  );
  return `Groups: ${formatCodes(groups)}. Nodes: ${formatCodes(nodes)}. Networks: ${formatCodes(networks)}. For the meaning of each code, see KB 286052 (groups and nodes) and the GetClusterNetworkState documentation (networks).`;
}

const MAX_EVENT_WIDTH = 62;
const MIN_REASON_WIDTH = 30;

/** Formats the time since the first action, such as `+0:07.200` or `+1:20:07.200`. */
function formatElapsed(from: Instant, instant: Instant): string {
  const elapsed = Math.abs(instant - from);
  const milliseconds = String(elapsed % 1_000).padStart(3, '0');
  return `${instant < from ? '-' : '+'}${formatElapsedClockTime(elapsed, 0)}.${milliseconds}`;
}

/** Returns the width of the first column, which must fit the labels and the latest time. */
function timeWidth({ run, snapshotTimes }: SimulationResult, from: Instant): number {
  return Math.max(10, ...[run.end, ...snapshotTimes].map((at) => formatElapsed(from, at).length));
}

function formatHeader({ run, scriptedRun }: SimulationResult): string[] {
  const { id, version, title, profile, seed, parameters } = run.plan.scenario;
  const nonDefaultParameters = PARAMETER_NAMES.filter(
    (name) => name in parameters && parameters[name] !== parameterDefaultOf(name, profile).default,
  );
  const actions = run.execution.run.actions.map(
    ({ at, action }) =>
      `  ${formatDuration(at)} ${withAuthorNames(run.plan, formatAction(action))}`,
  );
  return [
    `${id}@${version}: ${title}`,
    [
      `${profile}, seed ${seed}`,
      ...nonDefaultParameters.map((name) => `${name} ${formatParameter(name, parameters[name])}`),
    ].join(', '),
    '',
    scriptedRun ? `Try ${scriptedRun.id}: ${scriptedRun.label}` : 'Actions',
    ...(actions.length > 0 ? actions : ['  none']),
    '',
  ];
}

/** Explains a run that --until stopped before its first action. */
export function formatEarlyStop({ run, hasTimeLimit }: SimulationResult): string[] {
  const [firstAction] = run.execution.run.actions;
  if (!hasTimeLimit || !firstAction || run.end >= firstAction.at) return [];
  const until = formatDuration(run.end);
  return [
    `The simulation ended at ${until}, so no actions ran. The first action is scheduled for ${formatDuration(firstAction.at)}.`,
    '--until is measured from the beginning of the scenario. To measure from the first action,',
    'put "+" before the time. For example: --until +10s',
    '',
  ];
}

function formatEvents(simulation: SimulationResult, from: Instant, columns: number): string[] {
  const { plan, execution } = simulation.run;
  const entries = execution.occurrences.map((event) => {
    const { text, why } = sentenceFor(plan, event);
    return { at: event.at, text, why };
  });
  const refused = execution.refusals.map(({ at, action, reason }) => ({
    at,
    text: `Not allowed: ${withAuthorNames(plan, formatAction(action))}`,
    why: reason.text,
  }));
  const rows = [...entries, ...refused]
    .sort((a, b) => a.at - b.at)
    .map(({ at, text, why }) => [formatElapsed(from, at), text, why]);
  if (rows.length === 0) return ['No events occurred.', ''];
  const longest = Math.max(...rows.map(([, text = '']) => text.length));
  const textWidth = Math.min(longest, MAX_EVENT_WIDTH);
  const width = timeWidth(simulation, from);
  const whyWidth = Math.max(MIN_REASON_WIDTH, columns - width - textWidth - 4);
  const titles = ['Time', 'Event', 'Reason'];
  return [...formatTextTable([titles, ...rows], [width, textWidth, whyWidth]), ''];
}

function phaseName(key: PhaseKey): string {
  return key === 'disks' ? 'disks/address/name' : key;
}

function formatPhases({ phases }: Outcome): string {
  const durations = new Map<PhaseKey, Milliseconds>();
  for (const { key, fromMs, toMs } of phases) {
    durations.set(key, (durations.get(key) ?? 0) + toMs - fromMs);
  }
  return [...durations]
    .filter(([key]) => key !== 'rest' && key !== 'done')
    .map(([key, length]) => `${phaseName(key)} ${describeDuration(length)}`)
    .join(', ');
}

function formatFinalGroupStates(
  scenario: Scenario,
  groups: ReturnType<typeof finalClusterStateOf>['groups'],
): string {
  const noOwnerReason = scenario.databases.length > 0 ? 'no database is mounted' : 'no node is up';
  return scenario.groups
    .map(({ id, name }) => {
      const { state = '', owner = 'none', believedBy = [] } = groups[id] ?? {};
      const where = owner === 'none' ? ` (${noOwnerReason})` : ` on ${owner}`;
      const splitBrainNote =
        believedBy.length > 1 ? ` (${believedBy.join(' and ')} each claim to own it)` : '';
      return `${name} ${state === 'failed' ? 'has' : 'is'} ${state}${where}${splitBrainNote}`;
    })
    .join('; ');
}

function formatSummary(simulation: SimulationResult, from: Instant, columns: number): string[] {
  const { run } = simulation;
  const { scenario } = run.plan;
  const outcome = finalOutcomeOfRun(run);
  const { delivered, late, waiting, lost, duplicated } = outcome.messages;
  // Resubmitted mail can arrive twice, and the number of duplicates is unknown.
  const hasResubmittedMail = run.execution.occurrences.some(
    ({ kind }) => kind === 'mail-sent-again',
  );
  const outages = outcome.outages.map((outage) => {
    const isOver = outage.to < run.end;
    return `from ${formatElapsed(from, outage.from)} to ${isOver ? formatElapsed(from, outage.to) : 'the end of the run (the service is still down)'}`;
  });
  const finalState = finalClusterStateOf(simulation);
  const { nodes, groups } = finalState;
  const codes = formatFinalStateCodes(simulation, finalState);
  const isStillDown = outcome.outages.some(({ to }) => to >= run.end) && !run.execution.unfinished;
  const recovery = isStillDown ? findLeastCostlyRecovery(run.execution) : null;
  const messages = `${delivered} delivered (${late} late), ${waiting} queued, ${lost} lost, ${hasResubmittedMail ? 'duplicates not tracked' : `${duplicated} duplicated`}`;
  const loss = describeData(runCostAt(run).lost);
  const rows = [
    ['Outage', [`${describeDuration(outcome.downtimeMs)} in total`, ...outages].join(', ')],
    ...(recovery?.actions ?? []).map(({ label, action }, index) => [
      index === 0 ? 'How to fix' : '',
      `Step ${index + 1}: ${label} (${action.replaceAll('\n', ', ')})`,
    ]),
    ...(recovery ? [['Impact', describeRecoveryCost(recovery)]] : []),
    ['Phases', formatPhases(outcome) || 'none'],
    ...(hasMailboxServer(run.plan) ? [['Messages', messages]] : []),
    ...(loss ? [['Data lost', loss]] : []),
    [
      'End',
      `${formatElapsed(from, run.end)}${run.execution.unfinished ? ' (events are still pending)' : ''}`,
    ],
    ['Groups', formatFinalGroupStates(scenario, groups)],
    ['Nodes', scenario.nodes.map(({ id }) => `${id} ${nodes[id]?.state ?? ''}`).join(', ')],
    ...(codes === '' ? [] : [['State codes', codes]]),
  ].map((row) => row.map((cell) => withAuthorNames(run.plan, cell)));
  const width = Math.max(timeWidth(simulation, from), ...rows.map(([label = '']) => label.length));
  return formatTextTable(rows, [width, Math.max(MIN_REASON_WIDTH, columns - width - 2)]);
}

/** Formats the state at each --at time, using the same names as the JSON output. */
function formatSnapshots(simulation: SimulationResult, from: Instant, columns: number): string[] {
  const { run, snapshotTimes } = simulation;
  const rows = snapshotTimes.map((instant) => {
    const { at, ...state } = runSnapshotAt(run.execution, instant);
    const entries = Object.entries(state).filter(([, value]) => value !== null && value !== false);
    return [
      formatElapsed(from, at),
      entries
        .map(([name, value]) => `${name} ${withAuthorNames(run.plan, String(value))}`)
        .join(', '),
    ];
  });
  const width = timeWidth(simulation, from);
  return rows.length > 0
    ? ['', 'State', ...formatTextTable(rows, [width, columns - width - 2])]
    : [];
}

function formatConfigurationWarnings({ run }: SimulationResult, columns: number): string[] {
  const rows = configurationWarningsFor(run.plan.scenario).map(({ text, source }) => [
    '',
    withAuthorNames(run.plan, text) + (source ? ` Source: ${source.address}` : ''),
  ]);
  return rows.length > 0
    ? ['', 'Configuration warnings', ...formatTextTable(rows, [0, columns - 2])]
    : [];
}

/** Formats a run for the terminal: the actions, the events with their causes, and the outcome. */
export function formatRunAsText(simulation: SimulationResult, columns: number): string {
  const { run, expectations, hasTimeLimit } = simulation;
  const from = run.execution.run.actions[0]?.at ?? run.plan.scenario.start;
  const results = expectations.map(
    ({ holds, expected, found }) =>
      `  ${holds ? 'PASS' : 'FAIL'}  expected ${expected}${holds ? '' : `, but the result was ${found}`}`,
  );
  const heading = `Expected results${hasTimeLimit ? ' (for the whole run, including the time after --until)' : ''}`;
  return [
    ...formatHeader(simulation),
    ...formatEarlyStop(simulation),
    ...formatEvents(simulation, from, columns),
    ...formatSummary(simulation, from, columns),
    ...formatSnapshots(simulation, from, columns),
    ...formatConfigurationWarnings(simulation, columns),
    ...(results.length > 0 ? ['', heading, ...results] : []),
  ].join('\n');
}
