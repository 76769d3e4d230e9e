import type { ComponentChildren, VNode } from 'preact';
import type { Instant } from '#model';
import {
  describeRecovery,
  describeRecoveryLoss,
  outageBreakdownOf,
  findLeastCostlyRecovery,
  findOutages,
} from '#presentation';
import type { ComponentMenuView } from '#presentation';
import type { SimulationView } from '#stores';
import { ComponentMenuPanel } from './ActionList.tsx';
import { CauseChain } from './CauseChain.tsx';
import { StartPrompt } from './StartPrompt.tsx';
import { CurrentEvent } from './CurrentEvent.tsx';
import type { PlayerCommands } from './commands.ts';
import { needsRowLayout } from '../diagram/NodeRowDiagram.tsx';

interface NarrationProps {
  readonly view: SimulationView;
  /** The article's question, shown before the first action. */
  readonly question: string | undefined;
  readonly ready: boolean;
  readonly step: string;
  /** Buttons for the actions that apply now, such as a recovery action. */
  readonly suggestions?: ComponentChildren;
  /** The selected diagram element's action menu, if any. It replaces the current event. */
  readonly menu: ComponentMenuView | undefined;
  readonly act: PlayerCommands['act'];
  readonly playScriptedRun: PlayerCommands['playScriptedRun'];
  readonly close: () => void;
}

/** Returns the area of the diagram that the narration box's arrow points at. */
function arrowTargetOf({ frame }: SimulationView): string {
  if (needsRowLayout(frame)) return 'between';
  const index = frame.nodes.findIndex(({ id }) => id === frame.moment?.about);
  if (index >= 0) return String(index);
  return frame.moment?.about === frame.storage.id ? 'storage' : 'between';
}

/**
 * Returns the instant to break the downtime down at. An action after the outage, such as a repair,
 * hides the breakdown, so the end of the run shows it again.
 */
function breakdownTimeOf({ narratedRun: { chronicle, end }, cursor }: SimulationView): Instant {
  const [outage, secondOutage] = findOutages(chronicle.service);
  return outage && !secondOutage && cursor >= end ? outage.to : cursor;
}

/** Shows the current event, a rejected action's error, an action menu or the start prompt. */
export function Narration(props: NarrationProps): VNode {
  const { view, question, ready, step, suggestions, menu, act, playScriptedRun, close } = props;
  const { frame, cursor, narratedRun, refusal } = view;
  const { moment } = frame;
  // Searching for a recovery action is slow, so it is done only after the last event has played.
  const needsManualRecovery = narratedRun.isEndless && cursor >= narratedRun.execution.steadyAt;
  const recovery = needsManualRecovery ? findLeastCostlyRecovery(narratedRun.execution) : null;
  // The final headline states the loss, because a long explanation scrolls.
  const isFinal = moment?.at === narratedRun.chronicle.moments.at(-1)?.at;
  const loss = recovery && isFinal ? describeRecoveryLoss(recovery.loss) : '';
  return (
    <CurrentEvent
      narratedEvent={moment}
      step={step}
      wait={frame.wait}
      breakdown={outageBreakdownOf(narratedRun.chronicle, breakdownTimeOf(view))}
      headlineEnding={loss && `: ${loss} will be lost`}
      recovery={recovery && describeRecovery(recovery, loss !== '')}
      arrowTarget={arrowTargetOf(view)}
      suggestions={!menu && suggestions}
      causeChain={moment && <CauseChain narratedRun={narratedRun} narratedEvent={moment} />}
    >
      {menu ? (
        <ComponentMenuPanel menu={menu} act={act} close={close} />
      ) : refusal ? (
        <p class="headline">{refusal}</p>
      ) : (
        moment === null && (
          <StartPrompt
            question={question}
            firstScriptedRun={narratedRun.plan.scenario.tries[0]}
            hasLocalCopy={frame.copy !== null && frame.nodes.length === 1}
            frame={frame}
            ready={ready}
            playScriptedRun={playScriptedRun}
          />
        )
      )}
    </CurrentEvent>
  );
}
