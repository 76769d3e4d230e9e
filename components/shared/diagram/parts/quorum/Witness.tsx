import type { ComponentChildren, VNode } from 'preact';
import type { WitnessView } from '#presentation';
import { Padlock } from '../../../design-picture/Padlock.tsx';
import { Label, Part } from '../Part.tsx';
import { Vote, type VoteState } from './Vote.tsx';

interface WitnessProps {
  readonly witness: Pick<WitnessView, 'id' | 'name' | 'icon' | 'tone' | 'statusText'>;
  readonly title: string;
  readonly shortTitle?: string;
  /** The state in one line, for a narrow diagram. */
  readonly shortStatusText?: string | undefined;
  readonly vote: VoteState | undefined;
  readonly isLocked?: boolean;
  /** True if the state needs no words until the text or the reader asks. */
  readonly isRoutine?: boolean;
  /** Replaces the vote's badge. */
  readonly children?: ComponentChildren;
}

/** Draws the witness in a box of its own, because it is not on any of the nodes. */
export function Witness({
  witness: { id, name, icon, tone, statusText },
  title,
  shortTitle = name ?? 'Witness',
  shortStatusText = statusText,
  vote,
  isLocked,
  isRoutine,
  children = <Vote state={vote} />,
}: WitnessProps): VNode {
  const mark = tone === 'failed' ? '✕ ' : '';
  return (
    <Part id={id} class="witness-box" data-tone={tone}>
      <svg viewBox="0 0 28 22" aria-hidden="true">
        <path d={icon} />
      </svg>
      <b>
        <Label full={title} short={shortTitle} />
      </b>{' '}
      {children}{' '}
      <i class={isRoutine ? 'routine' : undefined}>
        <Label full={mark + statusText} short={mark + shortStatusText} />
      </i>
      {isLocked && <Padlock />}
    </Part>
  );
}
