import { expect, test } from 'vitest';
import { getById } from '#helpers';
import {
  encodedRunOf,
  parseShareLink,
  REPAIR_TIME_MS,
  runCostAt,
  type NextStep,
} from '#presentation';
import { endingOf, shareLinkOf } from '#stores';
import { createTestSimulation } from './support/simulation.ts';

type Simulation = ReturnType<typeof createTestSimulation>;

function perform(simulation: Simulation, action: string) {
  simulation.act(action);
  simulation.skipToEnding();
  return simulation.$view.get().episode?.moments ?? [];
}

test('a repair continues the list of key moments, and a new fault starts another', () => {
  const simulation = createTestSimulation();
  const failover = perform(simulation, 'power-off NODE1');
  const repaired = perform(simulation, 'power-on NODE1');
  expect(repaired.slice(0, failover.length)).toEqual(failover);
  expect(repaired.length).toBeGreaterThan(failover.length);
  const { cursor } = simulation.$view.get();
  expect(perform(simulation, 'fail L')[0]?.at).toBe(cursor + 1);
});

test.each([
  ['scc-two-nodes', 'cut private', 'move EXMBX NODE2', false],
  ['lcr', 'write SG1', 'back-up SG1', false],
  ['ccr', 'fail E', 'move EXMBX NODE2', true],
])('in %s after %s, %s continues the list: %s', (scenario, first, second, continues) => {
  const simulation = createTestSimulation(scenario);
  const [moment] = perform(simulation, first);
  expect(perform(simulation, second)[0] === moment).toBe(continues);
});

const timelineOf = ({ $view }: Simulation) => {
  const { from, until, moments } = $view.get().episode ?? {};
  return { from, until, moments };
};

const linkOf = ({ $view }: Simulation): string => encodedRunOf(shareLinkOf($view.get()));

function opened(scenario: string, link: string): Simulation {
  const recipient = createTestSimulation(scenario);
  recipient.open(parseShareLink(recipient.plan, link));
  return recipient;
}

test.each([
  ['scc-two-nodes', 'power-off NODE1; crash information-store'],
  ['scc-two-nodes', 'crash information-store; fail Q'],
  ['scc-two-nodes', 'crash information-store; fail Q; repair Q'],
  ['scc-two-nodes', 'power-off NODE1; power-on NODE1'],
  ['scc-two-nodes', 'power-off NODE1; power-on NODE1; power-off NODE2'],
  ['scc-two-nodes', 'fail L; next; next'],
  ['scc-two-nodes', 'hang NODE1; rewind; cut private'],
  ['lcr', 'suspend-copy SG1; fail L; next'],
  ['dag', 'power-off MBX3; fail DB4.MBX1; next'],
  ['all-faults-scc', 'script; power-off NODE2'],
])('in %s after %s, a share link opens the sender’s timeline', (scenario, presses) => {
  const sender = createTestSimulation(scenario);
  for (const press of presses.split('; ')) {
    const view = sender.$view.get();
    if (press === 'next') sender.takeStep(endingOf(view)?.next as NextStep);
    else if (press === 'script') sender.playScriptedRun('server-without-power');
    else if (press === 'rewind') sender.seek((view.episode?.from ?? 0) + 8_000);
    else sender.act(press);
    if (press !== 'rewind') sender.skipToEnding();
    expect(sender.$view.get().notice).toBe('');
    const recipient = opened(scenario, linkOf(sender));
    expect(timelineOf(recipient)).toEqual(timelineOf(sender));
    expect(linkOf(recipient)).toBe(linkOf(sender));
  }
});

test.each(['1', '1,60201', '60201,60201', '60201,5', '60201,999999999999999'])(
  'a link with the invalid timeline from=%s counts from the first action',
  (from) => {
    const sender = createTestSimulation();
    perform(sender, 'power-off NODE1');
    const recipient = opened('scc-two-nodes', linkOf(sender).replace(';do=', `;from=${from};do=`));
    expect(recipient.$view.get().notice).toBe('');
    expect(timelineOf(recipient)).toEqual(timelineOf(sender));
  },
);

test('a repair during playback drops the moments that it prevents', () => {
  const simulation = createTestSimulation();
  simulation.act('hang NODE1');
  simulation.seek(simulation.$view.get().cursor + 1_000);
  const moments = perform(simulation, 'wake NODE1');
  const { occurrences } = simulation.$view.get().narratedRun.execution;
  expect(moments.map(({ id }) => occurrences[id]?.at)).toEqual(
    moments.map((moment) => moment.eventAt),
  );
  expect(moments.map(({ id }) => occurrences[id]?.kind)).not.toContain('node-declared-down');
});

test('selecting a moment explains it, and the ending is one command away', () => {
  const simulation = createTestSimulation();
  for (const moment of perform(simulation, 'power-off NODE1')) {
    simulation.selectMoment(moment);
    const view = simulation.$view.get();
    expect([view.cursor, view.frame.narratedEvent?.id, endingOf(view)]).toEqual([
      moment.at,
      moment.id,
      null,
    ]);
    expect(view.frame.narratedEvent?.why).not.toBe('');
  }
  simulation.skipToEnding();
  expect(endingOf(simulation.$view.get())?.next?.action).toBe('power-on NODE1');
});

test('playback stops at an author’s limit, and continues from there on request', () => {
  const simulation = createTestSimulation('all-faults-scc');
  simulation.playScriptedRun('server-without-power');
  simulation.limitEpisode({ until: 120_000 });
  const endings = [1, 2].map(() => {
    simulation.play();
    simulation.frames.paintUntilIdle();
    return endingOf(simulation.$view.get())?.state;
  });
  expect(endings).toEqual(['restored', 'repaired']);
});

test('playback does not flicker through repeated failovers', () => {
  const simulation = createTestSimulation();
  simulation.act('fail L');
  const owners = ['NODE1'];
  simulation.$view.listen(({ frame }) => frame.owner === owners.at(-1) || owners.push(frame.owner));
  simulation.play();
  simulation.frames.paintUntilIdle();
  expect(simulation.$view.get().narratedRun.timeline.owner.length).toBeGreaterThan(10);
  expect(owners.length).toBeLessThanOrEqual(3);
});

test('Replay repeats the same moments after a repair', () => {
  const simulation = createTestSimulation();
  perform(simulation, 'power-off NODE1');
  const moments = perform(simulation, 'power-on NODE1');
  simulation.prepareToPlay();
  expect(simulation.$view.get()).toMatchObject({ cursor: moments[0]?.at, episode: { moments } });
});

test.each([{ from: 60_000 }, { until: 120_000 }])(
  'Replay keeps the author’s limit %j',
  (limits) => {
    const simulation = createTestSimulation('all-faults-scc');
    simulation.playScriptedRun('server-without-power');
    simulation.limitEpisode(limits);
    const { episode, narratedRun } = simulation.$view.get();
    for (const at of [narratedRun.end, 0]) {
      simulation.seek(at);
      simulation.prepareToPlay();
      expect(simulation.$view.get().episode).toEqual(episode);
    }
  },
);

test('playback starts at the author’s "from", after one moment for everything earlier', () => {
  const simulation = createTestSimulation('ccr-dial');
  simulation.playScriptedRun('accept-the-loss');
  const { execution } = simulation.$view.get().narratedRun;
  simulation.limitEpisode({ from: 600_000 });
  simulation.prepareToPlay();
  const { cursor, episode, narratedRun } = simulation.$view.get();
  expect(cursor).toBe(execution.run.actions[1]?.at);
  expect(episode?.moments.filter(({ at }) => at < cursor)).toHaveLength(1);
  expect(episode?.moments[1]?.at).toBe(cursor);
  expect(narratedRun.execution).toBe(execution);
});

test('a second fault during an outage joins its moments and its clock', () => {
  const simulation = createTestSimulation();
  const [first] = perform(simulation, 'fail array');
  perform(simulation, 'power-off NODE1');
  const moments = perform(simulation, 'repair array');
  const { narratedRun, episode } = simulation.$view.get();
  expect(moments[0]).toEqual(first);
  expect(runCostAt(narratedRun).outages).toEqual([
    { from: episode?.from, to: moments.at(-1)?.eventAt },
  ]);
});

test('a step is stored as an action at its deadline, and the wait has no moments', () => {
  const simulation = createTestSimulation();
  const before = perform(simulation, 'fail L');
  simulation.takeStep(endingOf(simulation.$view.get())?.next as NextStep);
  const { narratedRun, episode } = simulation.$view.get();
  const deadline = (episode?.from ?? 0) + REPAIR_TIME_MS;
  expect(narratedRun.execution.run.actions.at(-1)?.at).toBe(deadline);
  expect(episode?.moments[before.length]?.at).toBe(deadline);
});

test('suspending replication to save a mailbox stays on the clock of the deletion', () => {
  const simulation = createTestSimulation('scr');
  perform(simulation, 'purge-mailbox SG1');
  const { from } = simulation.$view.get().episode ?? {};
  const step = endingOf(simulation.$view.get())?.next as NextStep;
  expect(step.action).toMatch(/^suspend/);
  simulation.takeStep(step);
  expect(simulation.$view.get().episode?.from).toBe(from);
});

test('playback passes the sixth missed heartbeat on a cut private network (KB 892422)', () => {
  const simulation = createTestSimulation('scc-two-nodes');
  perform(simulation, 'cut private');
  const { from = 0, until = 0 } = simulation.$view.get().episode ?? {};
  expect(until - from).toBeGreaterThan(6 * 1_200);
});

test('an author’s ending applies only while the run and its parameters are as scripted', () => {
  const simulation = createTestSimulation('ag-three-replicas');
  const { ending } = getById(simulation.plan.scenario.tries, 'freeze-15');
  const changes = [
    () => simulation.playScriptedRun('freeze-15'),
    () => simulation.changeParameter('leaseTimeout', 60_000),
    () => simulation.restoreParameters(),
    () => simulation.act('power-off SQL3'),
  ];
  const isUsed = changes.map((change) => {
    change();
    simulation.skipToEnding();
    return endingOf(simulation.$view.get())?.headline === ending;
  });
  expect(isUsed).toEqual([true, false, true, false]);
});
