import type { VNode } from 'preact';

export type ChangeKind = 'message' | 'edit' | 'deletion';

/** An envelope, a pencil and a bin, each 13 × 9 and relative to its top left corner. */
const SYMBOLS: Readonly<Record<ChangeKind, string>> = {
  message: 'h13v9h-13zl6.5 5 6.5-5',
  edit: 'm2 9 1-3.5 6-6 2.5 2.5-6 6z',
  deletion: 'm1 1.5h11m-7-2h3m-5 2 1 8h5l1-8',
};

export const changeSymbolAt = (kind: ChangeKind, x: number, y: number): string =>
  `M${x} ${y}${SYMBOLS[kind]}`;

const MAX_SEPARATE_SYMBOLS = 4;
const SPACING = 16;
const STACKS = {
  behindEnvelope: 'M3-1h13.500m0 0v9.500M19-1v8',
  behindPencil: 'm7 0 6-6m-2 6 6-6',
};

interface ChangesProps {
  readonly kind: ChangeKind;
  readonly count: number;
}

/** Draws exactly `count` messages or other changes, or a stack if there are many. */
export function Changes({ kind, count }: ChangesProps): VNode | null {
  if (count === 0) return null;
  const length = count > MAX_SEPARATE_SYMBOLS ? 1 : count;
  const symbols = Array.from({ length }, (_, index) =>
    changeSymbolAt(kind, 1 + index * SPACING, 1),
  );
  const stack =
    length < count ? STACKS[kind === 'message' ? 'behindEnvelope' : 'behindPencil'] : '';
  return (
    <svg class="changes" width={length * SPACING + (stack ? 4 : -1)} height="11" aria-hidden="true">
      <path d={symbols.join('') + stack} />
    </svg>
  );
}
