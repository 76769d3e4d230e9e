import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { DisplayStatus, Fraction, StartFaultView } from '#presentation';
import { StateIcon } from '../../../../shared/controls/StateIcon.tsx';
import { memo } from '../../../../shared/rendering/memo.ts';
import { percent } from '../../../../shared/rendering/percent.ts';
import { DiagramModeContext, Label, Part } from '../Part.tsx';

const PADLOCK = 'M2 5h1V4a3 3 0 0 1 6 0v1h1v6H2zm2.500 0h3V4a1.500 1.500 0 0 0-3 0z';

/** Marks a resource that cannot start. The padlock is solid once a start attempt has failed. */
function Padlock({ isRevealed, label }: StartFaultView): VNode {
  return (
    <svg class="padlock" viewBox="0 0 12 12">
      <title>{label}</title>
      <path fill-rule="evenodd" d={isRevealed ? PADLOCK : `${PADLOCK}M3.500 6.500v3h5v-3z`} />
    </svg>
  );
}

interface ResourceProps {
  readonly id: string;
  readonly label: string;
  readonly shortLabel?: string;
  readonly tone: DisplayStatus;
  readonly statusText?: string;
  readonly shortStatusText?: string;
  /** The progress of starting or stopping. */
  readonly progress?: Fraction | null;
  readonly startFault?: StartFaultView | null;
}

/** Draws a service, a database or another resource that runs on a server. */
export const Resource = memo((props: ResourceProps): VNode => {
  const {
    id,
    label,
    shortLabel = label,
    tone,
    statusText,
    shortStatusText = '',
    progress = null,
    startFault,
  } = props;
  const isCompact = useContext(DiagramModeContext) === 'compact';
  return (
    <Part id={id} class="resource-bar" data-tone={tone}>
      <StateIcon tone={tone} />
      {isCompact || label === shortLabel ? (
        <span>{shortLabel}</span>
      ) : (
        <Label full={label} short={shortLabel} />
      )}{' '}
      {statusText && (shortStatusText || !isCompact) && (
        <i class={tone === 'online' ? 'routine' : undefined}>
          <Label full={statusText} short={shortStatusText} />
        </i>
      )}
      {startFault && <Padlock {...startFault} />}
      {progress !== null && (
        <svg class="resource-progress" aria-hidden="true">
          <rect width={percent(progress)} height="3" rx="1.5" />
        </svg>
      )}
    </Part>
  );
});
