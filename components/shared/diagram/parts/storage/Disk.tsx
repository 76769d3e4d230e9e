import type { ComponentChildren, VNode } from 'preact';
import { capitalised } from '#helpers';
import type { DiskView, Fraction } from '#presentation';
import { percent } from '../../../rendering/percent.ts';
import { Label, Part } from '../Part.tsx';

/** An exercise does not reveal a disk's true state. */
type DrawnDisk = Omit<DiskView, 'state'> & Partial<Pick<DiskView, 'state'>>;

const SHORT_FAILURES: Readonly<Partial<Record<DiskView['state'], string>>> = {
  unavailable: 'offline',
  'no-power': 'offline',
  destroyed: 'lost',
};

/** Returns a problem with the disk, in full and in short, or null if it has none. */
function describeProblem({
  state,
  tone,
  statusText,
  hasDamagedPage,
  space,
}: DrawnDisk): readonly [string, string] | null {
  if (tone === 'failed')
    return [`✕ ${statusText}`, `✕ ${(state && SHORT_FAILURES[state]) ?? statusText}`];
  if (hasDamagedPage) return ['✕ damaged page', 'bad page'];
  if (space?.isFull) return ['✕ full', '✕ full'];
  if (space?.timeUntilFull) return [`full in ${space.timeUntilFull}`, 'filling'];
  return statusText ? [statusText, statusText] : null;
}

/** A working disk is amber while it fills up or holds a damaged page, and red once it is full. */
function toneOf(
  { tone, space, hasDamagedPage }: DrawnDisk,
  level: Fraction | null,
): DiskView['tone'] {
  if (space?.isFull) return 'failed';
  return tone === 'online' && (hasDamagedPage || level !== null) ? 'pending' : tone;
}

interface DiskProps {
  readonly disk: DrawnDisk;
  /** The label below the name, unless the disk has a problem to report. */
  readonly note?: ComponentChildren;
  /** The progress of a restore or a seed, which fills the disk. */
  readonly filled?: Fraction | null;
  /** The files on the disk. */
  readonly children?: ComponentChildren;
}

export function Disk({ disk, note, filled, children }: DiskProps): VNode {
  const { id, letter, holds, hasDamagedPage, space } = disk;
  const problem = describeProblem(disk);
  const level = filled ?? (space?.isFull || space?.timeUntilFull ? space.used : null);
  return (
    <Part
      id={id}
      class="disk-drive"
      data-holds={holds}
      data-tone={toneOf(disk, level)}
      data-damaged={hasDamagedPage || undefined}
    >
      {level !== null && (
        <svg class="disk-level" aria-hidden="true">
          <rect y={percent(1 - level)} width="100%" height={percent(level)} />
        </svg>
      )}
      <b class="disk-name">{disk.label ?? (letter ? `${letter} ${capitalised(holds)}` : 'Disk')}</b>{' '}
      <i class="disk-state">{problem ? <Label full={problem[0]} short={problem[1]} /> : note}</i>
      {children}
    </Part>
  );
}
