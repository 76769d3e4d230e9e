import { getById, getOrThrow } from '#helpers';
import {
  initialValueWithoutCause,
  type ValueWithCause,
} from '../../core/kernel/value-with-cause.ts';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import { inSentence, nameOf } from '../../core/wording/names.ts';
import { refuseAlreadyInState, createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import type { ButtonContext, RunContext, Subsystem, Disk } from '../../subsystem.ts';

/** Marks a disk as dirty, so that it is checked the next time it comes online. It stays in use. */
function markDiskDirty(context: RunContext, id: string): Refusal | null {
  const { plan, world } = context;
  const disk = getById(world.disks, id);
  if (!plan.resourceOfDisk[id])
    return createRefusal(
      'not-of-the-cluster',
      `The cluster does not manage ${inSentence(nameOf(plan, id))}, so you cannot mark it for a disk check.`,
    );
  if (disk.check.value !== 'none') return refuseAlreadyInState(plan, id, 'marked as dirty');
  disk.check = {
    value: 'needed',
    cause: context.record(
      'disk-marked-dirty',
      id,
      { disk: id },
      eventReasonForUserAction(disk.check),
    ),
  };
  return null;
}

const canBeMarked = ({ plan, world, part }: ButtonContext): boolean =>
  plan.resourceOfDisk[part] !== undefined && getById(world.disks, part).check.value === 'none';

/** The subsystem that runs Chkdsk on dirty disks before they come online. */
export const diskCheckSubsystem: Subsystem = {
  state: ({ scenario }, { disks }) => ({
    disks: disks.map((disk, number): Disk => ({
      ...disk,
      check: initialValueWithoutCause(scenario.disks[number]?.dirty ? 'needed' : 'none'),
    })),
  }),
  actions: {
    dirty: {
      targetKinds: ['disk'],
      button: {
        label: ({ plan, part }) => `Mark ${inSentence(nameOf(plan, part))} as dirty`,
        causesFault: true,
        isLatent: true,
        isAvailable: canBeMarked,
      },
      perform: (context, { part }) => markDiskDirty(context, part),
    },
  },
  eventHandlers: {
    // A replacement disk is empty, so it needs no check.
    'disk-repaired'({ plan, world }, { id: cause, values }) {
      const disk = world.disks[getOrThrow(plan.parts, values.disk).index];
      if (disk && disk.check.value !== 'none') disk.check = { value: 'none', cause };
    },
  },
};

declare module '../../subsystem.ts' {
  interface Disk {
    /** Says whether the disk needs Chkdsk before it comes online, or is being checked now. */
    check: ValueWithCause<'none' | 'needed' | 'runs'>;
  }
}
