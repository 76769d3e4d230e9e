import { TASK_PRIORITY } from '../core/kernel/instant.ts';
import type { KeysOf, Subsystem, TaskKind } from '../subsystem.ts';
import { nodeTaskHandler } from '../handlers.ts';
import { hardwareActions } from './actions.ts';
import { completeShutdown, applyPowerFeedChange } from './power-feeds.ts';
import { clearImpairments } from './network-impairments.ts';
import { initialHardware } from './initial-state.ts';
import { completeBoot } from './power.ts';

const hardwareTasks = {
  'boot-ends': { priority: TASK_PRIORITY.timeOut, run: nodeTaskHandler(completeBoot) },
  'shut-down-ends': { priority: TASK_PRIORITY.timeOut, run: nodeTaskHandler(completeShutdown) },
} satisfies Record<string, TaskKind>;

declare module '../subsystem.ts' {
  interface Tasks extends KeysOf<typeof hardwareTasks> {}
}

/** The physical layer: power, cables, switches, arrays and disks. */
export const hardwareSubsystem: Subsystem = {
  state: initialHardware,
  actions: hardwareActions,
  tasks: hardwareTasks,
  eventHandlers: {
    'feed-failed': applyPowerFeedChange,
    'feed-repaired': applyPowerFeedChange,
    'network-mended': clearImpairments,
    'link-mended': clearImpairments,
    'cable-mended': clearImpairments,
  },
};
