import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { LIMITS } from '#model';
import { createSimulation } from '#stores';
import { FakeFrameScheduler } from './support/fake-frame-scheduler.ts';
import { displayedEventKinds, createTestSimulation } from './support/simulation.ts';

test('a new simulation has no events and requests no animation frame', () => {
  const { $view, frames, plan } = createTestSimulation();
  const { cursor, frame, narratedRun } = $view.get();
  expect(cursor).toBe(plan.scenario.start);
  expect(frame).toMatchObject({ phase: 'rest', service: 'online', owner: 'NODE1' });
  expect(narratedRun.firstActionAt).toBeNull();
  expect(frames.requestCount).toBe(0);
});

test('a new action is scheduled 1 ms after the playback position, and playback moves to that time', () => {
  const simulation = createTestSimulation();
  const { start } = simulation.plan.scenario;
  simulation.act('power-off NODE1');
  const { cursor, narratedRun, frame } = simulation.$view.get();
  expect(narratedRun.firstActionAt).toBe(start + 1);
  expect(cursor).toBe(start + 1);
  expect(frame.service).toBe('down');
});

test('playback stops at the ending and restarts from the first action', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.play();
  simulation.frames.paintUntilIdle();
  const { cursor, narratedRun, episode } = simulation.$view.get();
  expect(cursor).toBe(episode?.until);
  expect(simulation.$playing.get()).toBe(false);
  expect(simulation.$view.get().frame).toMatchObject({ phase: 'done', owner: 'NODE2' });

  simulation.play();
  expect(simulation.$view.get().cursor).toBe(narratedRun.firstActionAt);
});

test('an inapplicable action is refused with a reason and changes nothing', () => {
  const simulation = createTestSimulation();
  simulation.act('mend private');
  const { notice, cursor, narratedRun, history } = simulation.$view.get();
  expect(notice).toMatch(/^The private network is already running\.$/);
  expect(cursor).toBe(simulation.plan.scenario.start);
  expect(narratedRun.execution.occurrences).toEqual([]);
  expect(history.branches).toHaveLength(1);

  simulation.act('cut private');
  expect(simulation.$view.get().notice).toBe('');
});

test('a refused action pauses playback so that its error message stays visible', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.play();
  simulation.act('mend private');
  expect(simulation.$playing.get()).toBe(false);
  simulation.frames.paintUntilIdle();
  expect(simulation.$view.get().notice).toMatch(/is already running\.$/);
});

test('invalid action text is refused with the valid values, or a link to them', () => {
  const simulation = createTestSimulation();
  simulation.act('power-of NODE1');
  expect(simulation.$view.get().notice).toContain('/authors/actions/');
  simulation.act('power-off NODE3');
  expect(simulation.$view.get().notice).toContain('NODE1');
  simulation.act('');
  expect(simulation.$view.get().notice).not.toBe('');
  expect(displayedEventKinds(simulation)).toEqual([]);
});

test('an action beyond the run’s action limit shows a message instead of throwing', () => {
  const scenario = loadScenario('scc-two-nodes');
  const maxActions = Array.from({ length: LIMITS.actionsPerRun }, () => '0s mend private');
  const tries = [{ id: 'much', label: 'Do much', do: maxActions, expect: [] }];
  const simulation = createSimulation({ ...scenario, tries }, new FakeFrameScheduler());
  simulation.playScriptedRun('much');
  simulation.act('power-off NODE1');
  expect(simulation.$view.get().notice).toMatch(/limit of 500 actions.*Select Reset/);
  expect(simulation.$view.get().notice).not.toMatch(/seed|instant/);
});

test('nextStep and previousStep move between narrated events', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const { captions } = simulation.$view.get().narratedRun.timeline;
  const texts = captions.slice(1).map(({ at }) => {
    simulation.nextStep();
    expect(simulation.$view.get().cursor).toBe(at);
    return simulation.$view.get().frame.narratedEvent?.text;
  });
  expect(texts).toEqual(captions.slice(1).map(({ text }) => text));
  simulation.previousStep();
  expect(simulation.$view.get().frame.narratedEvent?.text).toBe(captions.at(-2)?.text);
});

test('with reduced motion, nextStep stops at the end of each narrated event', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const [first, second] = simulation.$view.get().narratedRun.timeline.captions;
  simulation.nextStep(true);
  expect(simulation.$view.get().cursor).toBe((second?.at ?? 0) - 1);
  expect(simulation.$view.get().frame.narratedEvent?.text).toBe(first?.text);
});

test('waitLonger advances an unresolved outage to one day and then one week', () => {
  const simulation = createTestSimulation();
  simulation.act('fail array');
  const from = simulation.$view.get().cursor;
  expect(simulation.$view.get().narratedRun.staysDown).toBe(true);
  const DAY = 86_400_000;
  simulation.waitLonger();
  expect(simulation.$view.get().cursor).toBe(from + DAY);
  simulation.waitLonger();
  expect(simulation.$view.get().cursor).toBe(from + 7 * DAY);
  expect(simulation.$view.get().frame.service).toBe('down');
});

test('the playback position stays between the start and the end of the run', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.seek(-5);
  expect(simulation.$view.get().cursor).toBe(simulation.plan.scenario.start);
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(simulation.$view.get().cursor).toBe(simulation.$view.get().narratedRun.end);
});

test('values displayed in an article are calculated at the playback position', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const powerOffAt = simulation.$view.get().cursor;
  simulation.seek(powerOffAt + 10_000);
  expect(simulation.formatMetric('outage')).toBe('10 s');
  expect(simulation.formatMetric('owner')).toBe('NODE1');
});

test('playScriptedRun resets the simulation and performs a scripted run', () => {
  const simulation = createTestSimulation('scc-split');
  simulation.act('power-off NODE2');
  simulation.playScriptedRun('move-then-cut');
  const { start } = simulation.plan.scenario;
  expect(simulation.$view.get().cursor).toBe(start + 1);
  expect(displayedEventKinds(simulation)).toEqual(
    expect.arrayContaining(['move-started', 'network-cut']),
  );
  expect(displayedEventKinds(simulation)).not.toContain('node-powered-off');
  simulation.playScriptedRun('nothing-of-this-name');
  expect(displayedEventKinds(simulation)).toContain('move-started');
});

test('addScriptedRun adds a scripted run without clearing existing faults', () => {
  const simulation = createTestSimulation();
  simulation.act('cut private');
  simulation.addScriptedRun('pull-the-plug');
  expect(displayedEventKinds(simulation)).toEqual(
    expect.arrayContaining(['network-cut', 'node-powered-off']),
  );
  simulation.addScriptedRun('nothing-of-this-name');
  expect(displayedEventKinds(simulation)).toContain('node-powered-off');
});

test('changing a parameter adds a new run to the history, and the new value persists after starting over', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const detectionTime = () => {
    const { execution, firstActionAt } = simulation.$view.get().narratedRun;
    const declared = execution.occurrences.find(({ kind }) => kind === 'node-declared-down');
    return (declared?.at ?? 0) - (firstActionAt ?? 0);
  };
  const before = detectionTime();
  simulation.seek(Number.MAX_SAFE_INTEGER);
  simulation.changeParameter('missedHeartbeatsUntilNodeDown', 10);
  expect(detectionTime()).toBe(before + 4 * simulation.plan.scenario.parameters.heartbeatPeriod);
  expect(simulation.$view.get().history.branches).toHaveLength(2);
  simulation.act('cut private');
  expect(detectionTime()).toBeGreaterThan(before);

  simulation.showBranch(0);
  expect(detectionTime()).toBe(before);
  simulation.changeParameter('missedHeartbeatsUntilNodeDown', 10);
  const longer = detectionTime();
  simulation.startOver();
  simulation.act('power-off NODE1');
  expect(detectionTime()).toBe(longer);
  simulation.playScriptedRun('pull-the-plug');
  expect(detectionTime()).toBe(longer);
  simulation.changeParameter('missedHeartbeatsUntilNodeDown', 6);
  expect(simulation.$view.get().narratedRun.plan).toBe(simulation.plan);
});

test('each step of a slider replaces the run of the step before, and keeps the reader’s own', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const { narratedRun, cursor } = simulation.$view.get();
  const { arbitrationReserveDelay: original } = simulation.plan.scenario.parameters;
  const slide = (arbitrationReserveDelay: number) =>
    simulation.slideParameters(
      { arbitrationReserveDelay },
      narratedRun.execution.run.actions,
      cursor + 5_000,
    );
  const waits = () =>
    simulation.$view
      .get()
      .history.branches.map(({ plan }) => plan.scenario.parameters.arbitrationReserveDelay);
  for (const wait of [4_000, 3_000, original, 2_000]) slide(wait);
  expect(waits()).toEqual([original, 2_000]);
  expect(simulation.$view.get().cursor).toBe(cursor + 5_000);
  simulation.act('cut private');
  slide(1_000);
  expect(waits()).toEqual([original, 2_000, 1_000]);
});

test('changing a parameter before any action starts the scenario’s first scripted run', () => {
  const simulation = createTestSimulation();
  simulation.changeParameter('missedHeartbeatsUntilNodeDown', 2);
  expect(displayedEventKinds(simulation)).toContain('node-powered-off');
  expect(simulation.$view.get().frame.service).toBe('down');
});

test('opening a run that has a changed parameter but no actions applies the parameter and performs no actions', () => {
  const simulation = createTestSimulation();
  const emptyLink = {
    actions: [],
    at: 70_000,
    scenarioChanges: '',
    isNewerVersion: false,
    autoplay: false,
  };
  simulation.open(emptyLink, { missedHeartbeatsUntilNodeDown: 2 });
  expect(displayedEventKinds(simulation)).toEqual([]);
  const { cursor, narratedRun } = simulation.$view.get();
  expect(cursor).toBe(70_000);
  expect(narratedRun.plan.scenario.parameters.missedHeartbeatsUntilNodeDown).toBe(2);
});

test('precomputing a run does not change its result', () => {
  const plain = createTestSimulation();
  const precomputed = createTestSimulation();
  precomputed.precompute(undefined, (task) => task());
  precomputed.precompute({ action: 'power-off NODE1' }, (task) => task());
  for (const simulation of [plain, precomputed]) simulation.act('power-off NODE1');
  expect(precomputed.$view.get()).toEqual(plain.$view.get());
  for (const simulation of [plain, precomputed]) simulation.act('cut private');
  expect(precomputed.$view.get()).toEqual(plain.$view.get());
});
