import { getOrThrow } from '#helpers';
import { loadScenario } from '#authoring';
import {
  parseAction,
  planOf,
  type Instant,
  type SimulationEvent,
  type EventKind,
  type Sentence,
} from '#model';
import {
  intervalValueAtTime,
  formatRunMetric,
  sentenceFor,
  narrateRun,
  stopTimesOf,
  keyMomentsOf,
  endingAt,
  type Ending,
  type KeyMoment,
  type PhaseKey,
  type RunMetricName,
  type NarratedRun,
} from '#presentation';

/** Computes expected values from the model, so that tests do not hard-code times or messages. */
export class ExpectedRun {
  readonly narratedRun: NarratedRun;

  private constructor(narratedRun: NarratedRun) {
    this.narratedRun = narratedRun;
  }

  /**
   * Runs each step's action 1 ms after its playback position, as the page does. `steps` can be
   * empty.
   */
  static run(
    scenario: string,
    ...steps: readonly { readonly cursor: Instant; readonly action: string }[]
  ): ExpectedRun {
    const plan = planOf(loadScenario(scenario));
    const actions = steps.map(({ cursor, action }) => ({
      at: cursor + 1,
      action: parseAction(plan, action),
    }));
    return new ExpectedRun(narrateRun({ plan, actions }));
  }

  /** Runs a single action at the start of the scenario. */
  static of(scenario: string, action: string): ExpectedRun {
    return ExpectedRun.run(scenario, { cursor: loadScenario(scenario).start, action });
  }

  /** The time of the ending, where playback and the timeline stop. */
  get end(): Instant {
    return stopTimesOf(this.narratedRun)[0] ?? this.narratedRun.end;
  }

  get keyMoments(): readonly KeyMoment[] {
    return keyMomentsOf(this.narratedRun, {
      from: this.narratedRun.firstActionAt ?? 0,
      until: this.end,
    });
  }

  get ending(): Ending {
    return endingAt(this.narratedRun, this.end);
  }

  first(kind: EventKind): SimulationEvent {
    const found = this.narratedRun.execution.occurrences.find((event) => event.kind === kind);
    return getOrThrow({ [kind]: found }, kind) as SimulationEvent;
  }

  sentence(kind: EventKind): Sentence {
    return sentenceFor(this.narratedRun.plan, this.first(kind));
  }

  phase(at: Instant): PhaseKey {
    return intervalValueAtTime(this.narratedRun.timeline.phases, at) ?? 'rest';
  }

  metric(name: RunMetricName, at: Instant = this.end): string {
    return formatRunMetric(name, this.narratedRun, at);
  }

  refusals(): readonly string[] {
    return this.narratedRun.execution.refusals.map(({ reason }) => reason.text);
  }
}

/** The run that most tests play. */
export const FAILOVER = ExpectedRun.of('scc-two-nodes', 'power-off NODE1');
