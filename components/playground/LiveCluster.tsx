import type { RefObject, VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { packScenario } from '#model';
import { parseShareLink } from '#presentation';
import type { SimulationStore } from '#stores';
import { formatPlaygroundLink } from '#widgets/playground/index.ts';
import { scrollToPlayer } from '../article/scroll-to-player.ts';
import { continuePlayback } from '../simulation/player/commands.ts';
import { ErrorBoundary } from '../simulation/player/ErrorBoundary.tsx';
import { RunView } from '../simulation/player/RunView.tsx';
import { SimulationPlayer } from '../simulation/player/SimulationPlayer.tsx';
import { connectPauseButton } from './PauseButton.tsx';
import type { PlaygroundView } from './playground-store.ts';
import { revealSelectedResult } from './reveal-result.ts';

const SIMULATION_ID = 'playground';

/** Matches the screens on which the event log fits beside the diagram. */
const WIDE_SCREEN = '(min-width: 65rem)';

interface LinkedRunProps {
  readonly simulation: SimulationStore;
  readonly run: string | undefined;
  /** Receives the player's store. */
  readonly simulationRef: RefObject<SimulationStore>;
}

function openRun(simulation: SimulationStore, run: string): void {
  const linked = parseShareLink(simulation.plan, run);
  simulation.open(linked);
  if (linked.actions && linked.plays) continuePlayback(simulation);
  const player = document.querySelector(`[data-simulation="${SIMULATION_ID}"]`);
  if (player) scrollToPlayer(player);
  // Wait until the diagram shows the run.
  requestAnimationFrame(() => revealSelectedResult(true));
}

/** Opens the run from the playground's link when the player starts. Renders nothing. */
function LinkedRun({ simulation, run, simulationRef }: LinkedRunProps): null {
  useEffect(() => connectPauseButton(simulation), [simulation]);
  useEffect(() => {
    simulationRef.current = simulation;
    // Wait for the player's own effects, which can restore a run that belongs to another cluster.
    queueMicrotask(() => {
      if (run !== undefined) openRun(simulation, run);
      else if (simulation.$view.get().narratedRun.firstActionAt !== null) simulation.startOver();
    });
    return simulation.pause;
  }, [simulation, run, simulationRef]);
  return null;
}

interface LiveClusterProps extends Pick<LinkedRunProps, 'simulationRef'> {
  readonly view: PlaygroundView;
  /** True if nothing stands beside the player, so that its event log can start open. */
  readonly hasRoomForLog: boolean;
}

/** Shows the player for the current state. Its Share button links to the whole state. */
export function LiveCluster({
  view: { state, scenario, revision },
  simulationRef,
  hasRoomForLog,
}: LiveClusterProps): VNode {
  const packed = useMemo(() => packScenario(scenario), [scenario]);
  const settings = formatPlaygroundLink({ ...state, run: undefined }).slice(1);
  const opensLog = hasRoomForLog && matchMedia(WIDE_SCREEN).matches;
  return (
    <figure class="simulation-figure">
      {'cluster' in state && state.skipsWitnessActions && (
        <p class="configuration-warning" role="alert">
          This link’s actions on the witness were left out, because a DAG with an odd number of
          members does not use its witness. The result can differ from the one that was shared.
        </p>
      )}
      <ErrorBoundary key={revision} id={SIMULATION_ID}>
        <SimulationPlayer
          id={SIMULATION_ID}
          scenario={packed}
          linkName={`${settings};run`}
          renderRun={(props) => <RunView {...props} opensLog={opensLog} />}
          renderBelow={(simulation) => (
            <LinkedRun simulation={simulation} run={state.run} simulationRef={simulationRef} />
          )}
        />
      </ErrorBoundary>
    </figure>
  );
}
