// The pop-ups that "Why?" opens.
import type { ComponentChildren, VNode } from 'preact';
import { outageBreakdownOf, type Ending, type NarratedEvent } from '#presentation';
import { Popover } from '../../../shared/controls/Popover.tsx';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';
import { CauseChain } from '../events/CauseChain.tsx';
import { MomentList } from '../timeline/KeyMoments.tsx';
import { DowntimeBreakdown } from './DowntimeBreakdown.tsx';
import { SuggestedActions } from './SuggestedActions.tsx';
import type { NarrationProps } from './narration-props.ts';
import { furtherActionsOf } from './suggested-actions.ts';

interface ReasonsProps extends NarrationProps {
  /** The statement that the pop-up explains. */
  readonly name: string;
  readonly paragraphs: readonly string[];
  readonly children: ComponentChildren;
}

function Reasons({ name, paragraphs, view, menu, children }: ReasonsProps): VNode {
  const breakdown = outageBreakdownOf(view.narratedRun.timeline, view.cursor);
  return (
    <Popover
      class="event-causes"
      name={name}
      anchor="[data-opens=why]"
      prefersSide
      close={menu.close}
    >
      {paragraphs.map((text) => text && <p key={text}>{withNonBreakingUnits(text)}</p>)}
      {breakdown && <DowntimeBreakdown breakdown={breakdown} />}
      {children}
    </Popover>
  );
}

export function StepReasons(props: NarrationProps & { readonly event: NarratedEvent }): VNode {
  const { view, event } = props;
  return (
    <Reasons {...props} name={event.text} paragraphs={[event.why]}>
      <CauseChain narratedRun={view.narratedRun} narratedEvent={event} />
    </Reasons>
  );
}

export function EndingReasons(props: NarrationProps & { readonly ending: Ending }): VNode {
  const { simulation, view, ending } = props;
  return (
    <Reasons {...props} name={ending.headline} paragraphs={[ending.cause, ending.why]}>
      <MomentList view={view} select={simulation.selectMoment} />
      <SuggestedActions variant="menu-item" actions={furtherActionsOf(props)} />
    </Reasons>
  );
}
