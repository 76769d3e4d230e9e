import type { VNode } from 'preact';

interface PowerPlugProps {
  readonly node: string;
  /** The plug's position, from 0 (unplugged) to 1 (plugged in). */
  readonly insertion: number;
  /** True if the plug is the suggested first action. It is then outlined, and a click pulls it out. */
  readonly isSuggested: boolean;
  /** True if the node has failed, rather than being shut down cleanly. */
  readonly isFailed?: boolean;
}

export function PowerPlug({ node, insertion, isSuggested, isFailed }: PowerPlugProps): VNode {
  const pulledOut = 1 - insertion;
  return (
    <svg
      class="plug"
      viewBox="0 0 48 52"
      data-part={node}
      data-plug={isSuggested ? 'invites' : insertion === 1 ? 'in' : 'out'}
      data-failed={isFailed || undefined}
      data-term="power plug"
    >
      {isSuggested && <rect class="start-prompt" x="1" y="1" width="46" height="50" rx="12" />}
      <path class="cord" d={`M24 0v${12 - 3 * pulledOut}`} />
      <g transform={`translate(24 ${12 - 3 * pulledOut}) rotate(${20 * pulledOut})`}>
        <rect class="plug-body" x="-9" width="18" height="12" rx="3.5" />
        <path class="prong" d="M-4 12v6M4 12v6" />
      </g>
      <g transform={`translate(0 ${3 * pulledOut})`}>
        <rect class="socket" x="9" y="30" width="30" height="14" rx="4" />
        <path class="hole" d="M18.500 34h3v6h-3zM26.500 34h3v6h-3z" />
      </g>
    </svg>
  );
}
