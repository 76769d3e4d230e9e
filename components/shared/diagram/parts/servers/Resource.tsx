import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { DisplayStatus, Fraction, StartFaultView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';
import { memo } from '../../../rendering/memo.ts';
import { percent } from '../../../rendering/percent.ts';
import { DiagramModeContext, Label, Part } from '../Part.tsx';

const TRIANGLE = 'M6 .5 12 11H0z';

/** Marks a resource that cannot start. The triangle is solid once a start attempt has failed. */
function StartFault({ isRevealed, label }: StartFaultView): VNode {
  return (
    <svg class="start-fault" viewBox="0 0 12 12">
      <title>{label}</title>
      <path
        fill-rule="evenodd"
        d={`${TRIANGLE}${isRevealed ? 'M5.3 4v3.5h1.4V4zm0 4.5V10h1.4V8.5z' : 'M6 3.5 2.6 9.5h6.8z'}`}
      />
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
      {startFault && <StartFault {...startFault} />}
      {progress !== null && (
        <svg class="resource-progress" aria-hidden="true">
          <rect width={percent(progress)} height="3" rx="1.5" />
        </svg>
      )}
    </Part>
  );
});
