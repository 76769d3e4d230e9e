import type { VNode } from 'preact';
import type { Instant } from '#model';
import { describeRecovery, findOutages, outageBreakdownOf } from '#presentation';
import type { NarratedEvent } from '#presentation';
import type { SimulationView } from '#stores';
import { Popover } from '../../widget-controls/Popover.tsx';
import { withNonBreakingUnits } from '../diagram/non-breaking-units.ts';
import { CauseChain } from './CauseChain.tsx';
import { DowntimeBreakdown } from './DowntimeBreakdown.tsx';
import { Explanation } from './Explanation.tsx';
import { StartPrompt } from './StartPrompt.tsx';
import { SuggestedActions } from './SuggestedActions.tsx';
import { WaitProgress } from './WaitProgress.tsx';
import type { PlayerCommands } from './commands.ts';
import { pendingRecoveryOf } from './current-run-queries.ts';
import type { MenuState } from './panel-state.ts';
import type { QuizResult } from './quiz-result.ts';
import type { SuggestedAction } from './suggested-actions.ts';

interface NarrationProps {
  readonly view: SimulationView;
  /** The article's question, shown before the first action. */
  readonly question: string | undefined;
  readonly quizResult: QuizResult | null;
  readonly stepLabel: string;
  /** True while playback is too fast for the reader to read more than the headlines. */
  readonly isFast: boolean;
  readonly suggestions: readonly SuggestedAction[];
  readonly commands: PlayerCommands;
  readonly menu: MenuState;
}

interface EventProps extends NarrationProps {
  readonly event: NarratedEvent;
}

/**
 * Returns the instant to break the downtime down at. An action after the outage, such as a repair,
 * hides the breakdown, so the end of the run shows it again.
 */
function breakdownTimeOf({ narratedRun: { timeline, end }, cursor }: SimulationView): Instant {
  const [outage, secondOutage] = findOutages(timeline.service);
  return outage && !secondOutage && cursor >= end ? outage.to : cursor;
}

/** Opens the full explanation of an event, with its causes and any recovery that is needed. */
function WhyButton({ view, event, menu }: EventProps): VNode {
  const isOpen = menu.opened === 'why';
  const recovery = pendingRecoveryOf(view);
  return (
    <>
      <button
        type="button"
        class="text-button"
        data-opens="why"
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => menu.toggle('why')}
      >
        Why?
      </button>
      {isOpen && (
        <Popover
          class="event-causes"
          name={event.text}
          anchor="[data-opens=why]"
          prefersSide
          close={menu.close}
        >
          <p>{withNonBreakingUnits(event.why)}</p>
          {recovery && <b>{withNonBreakingUnits(describeRecovery(recovery))}</b>}
          <CauseChain narratedRun={view.narratedRun} narratedEvent={event} />
        </Popover>
      )}
    </>
  );
}

/** Shows the event at the playback position, and the decision that the run waits for, if any. */
function CurrentEvent(props: EventProps): VNode {
  const { view, event, stepLabel, isFast, suggestions } = props;
  const decisions = suggestions.filter(({ isDecision }) => isDecision);
  const hasDecision = decisions.length > 0;
  const isBrief = isFast && !hasDecision;
  const breakdown = outageBreakdownOf(view.narratedRun.timeline, breakdownTimeOf(view));
  const wait = !isFast && view.frame.wait;
  return (
    <div class="narration" data-shows={hasDecision ? 'decision' : 'event'}>
      <div class="event-header">
        <span class="step-label">{isBrief ? stepLabel.split(' · ')[0] : stepLabel}</span>
        <SuggestedActions actions={suggestions.filter(({ isDecision }) => !isDecision)} />
        <WhyButton {...props} />
      </div>
      <p class="headline">{withNonBreakingUnits(event.text)}</p>
      {isBrief ? (
        <p class="pause-hint">Pause or step to read the explanation.</p>
      ) : (
        <Explanation text={event.why} />
      )}
      <SuggestedActions actions={decisions} />
      {!hasDecision &&
        (breakdown ? (
          <DowntimeBreakdown breakdown={breakdown} />
        ) : (
          wait && <WaitProgress wait={wait} />
        ))}
      {!isBrief && <CauseChain narratedRun={view.narratedRun} narratedEvent={event} />}
    </div>
  );
}

/** An explanation with more characters than this needs the space of the downtime breakdown. */
const MAX_EXPLANATION_WITH_BREAKDOWN = 160;

/** Shows the reader's guess, the answer and the explanation below the frame that proves them. */
function Answer(props: NarrationProps & { readonly result: QuizResult }): VNode {
  const { view, result, suggestions } = props;
  const decisions = suggestions.filter(({ isDecision }) => isDecision);
  const hasDecision = decisions.length > 0;
  const breakdown =
    result.isAboutDowntime &&
    result.explanation.length <= MAX_EXPLANATION_WITH_BREAKDOWN &&
    outageBreakdownOf(view.narratedRun.timeline, breakdownTimeOf(view));
  return (
    <div class="narration quiz-answer" data-shows={hasDecision ? 'decision' : 'event'}>
      <div class="event-header">
        <span class="step-label">{result.verdict}</span>
        <SuggestedActions actions={suggestions.filter(({ isDecision }) => !isDecision)} />
      </div>
      <p class="headline">{withNonBreakingUnits(result.headline)}</p>
      <Explanation text={result.explanation} />
      <SuggestedActions actions={decisions} />
      {!hasDecision && breakdown && <DowntimeBreakdown breakdown={breakdown} />}
    </div>
  );
}

/** Shows the current event, a quiz result, the reason why an action was refused, or the start prompt. */
export function Narration(props: NarrationProps): VNode {
  const { view, question, quizResult, suggestions, commands } = props;
  const { frame, narratedRun, refusal } = view;
  if (quizResult) return <Answer {...props} result={quizResult} />;
  if (frame.moment && !refusal) return <CurrentEvent {...props} event={frame.moment} />;
  return (
    <div class="narration" data-shows={refusal ? 'refusal' : 'prompt'}>
      {refusal ? (
        <p class="headline">{refusal}</p>
      ) : (
        <StartPrompt {...{ question, narratedRun, commands }} />
      )}
      <SuggestedActions actions={suggestions} />
    </div>
  );
}
