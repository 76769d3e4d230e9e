import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { actionsOfScriptedRun, formatAction, type Instant, type TimedAction } from '#model';
import { narrateRun, type NarratedRun } from '#presentation';
import {
  arbitrationSequencesOf,
  sequenceRunsOf,
  type ArbitrationSequence,
} from '#widgets/failover-steps/index.ts';
import { ErrorBoundary } from '../../simulation/player/ErrorBoundary.tsx';
import { useIsLedByText } from '../../simulation/player/led-by-text.ts';
import { RunView, type RunViewProps } from '../../simulation/player/RunView.tsx';
import {
  SimulationPlayer,
  type SimulationPlayerProps,
} from '../../simulation/player/SimulationPlayer.tsx';
import { useStore } from '../../shared/rendering/use-store.ts';
import { SegmentedControl } from '../../shared/controls/SegmentedControl.tsx';
import { QuorumLock } from './QuorumLock.tsx';
import { SequenceDiagram, hasShortNames } from './SequenceDiagram.tsx';
import { RangeInput } from '../../shared/controls/RangeInput.tsx';

const STEP_MS = 200;

const keyOf = (actions: readonly TimedAction[]): string =>
  actions.map(({ action }) => formatAction(action)).join();

interface DisplayedRun {
  readonly actions: readonly TimedAction[];
  readonly sequences: readonly ArbitrationSequence[];
  /** The ID of the scripted run with the same actions, if any. */
  readonly scriptId: string | undefined;
}

/** Before playback starts, the figure previews the first scripted run in place of empty lanes. */
function displayedRunOf(current: NarratedRun, isPreview: boolean): DisplayedRun {
  const { plan } = current;
  const scripts = sequenceRunsOf(plan).map((script) => ({
    id: script.id,
    actions: actionsOfScriptedRun(plan, script),
  }));
  const run = isPreview ? narrateRun({ plan, actions: scripts[0]?.actions ?? [] }) : current;
  const { actions } = run.execution.run;
  const scriptId = scripts.find((script) => keyOf(script.actions) === keyOf(actions))?.id;
  return { actions, sequences: arbitrationSequencesOf(run), scriptId };
}

/** Shows the sequence at the playback position, and lets the reader move through it. */
function SequenceView({ id, simulation, commands, ready }: RunViewProps): VNode | null {
  const { narratedRun, cursor, frame } = useStore(simulation.$view);
  const isLedByText = useIsLedByText(id);
  const { plan, firstActionAt } = narratedRun;
  const isPreview = firstActionAt === null && cursor <= plan.scenario.start;
  const { actions, sequences, scriptId } = useMemo(
    () => displayedRunOf(narratedRun, isPreview),
    [narratedRun, isPreview],
  );
  const sequence = sequences.findLast(({ from }) => from <= cursor) ?? sequences[0];
  if (!sequence) return null;
  const { from, to } = sequence;
  const position = Math.min(to, Math.max(from, cursor));
  const seek = (at: Instant): void => {
    if (isPreview)
      simulation.open({ actions, at, scenarioChanges: '', isNewerVersion: false, autoplay: false });
    else simulation.seek(at);
  };
  return (
    <fieldset class="diagram-area sequence-view" role="none" disabled={!ready}>
      <SegmentedControl
        name="Run"
        hidesName
        choices={sequenceRunsOf(plan)}
        selected={scriptId}
        onSelect={commands.playScriptedRun}
      />
      <div class="plot-area" data-short-names={hasShortNames(sequence)}>
        <SequenceDiagram
          sequence={sequence}
          at={position}
          hasHandle
          hidesFuture={isLedByText && !isPreview}
        />
        <RangeInput
          class="plot-slider"
          max={to - from}
          step={STEP_MS}
          value={position - from}
          aria-label="Position in the sequence"
          aria-valuetext={`${((position - from) / 1_000).toFixed(1)} seconds`}
          onInput={(elapsed) => seek(from + elapsed)}
        />
      </div>
      <QuorumLock frame={frame} />
    </fieldset>
  );
}

const renderRun = (props: RunViewProps): VNode => (
  <RunView {...props} hasOwnControls diagram={<SequenceView {...props} />} />
);

/** The simulation player, with the sequence view in place of the cluster diagram. */
export function SequenceIsland(props: SimulationPlayerProps): VNode {
  return (
    <ErrorBoundary id={props.id}>
      <SimulationPlayer {...props} renderRun={renderRun} />
    </ErrorBoundary>
  );
}
