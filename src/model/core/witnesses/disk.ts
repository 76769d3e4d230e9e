import type { StorageWitnessType } from './types.ts';

/** A small shared disk that also stores the cluster configuration (KB 947713). */
export const diskWitness: StorageWitnessType<'node-and-disk-majority'> = {
  quorumModel: 'node-and-disk-majority',
  name: 'disk witness',
  shortName: 'disk',
  minVersion: 'windows-server-2008',
  arbitration: 'reservation',
  storesConfiguration: true,
  stateIn({ disks }, id) {
    const disk = disks.find((candidate) => candidate.id === id);
    return { isWorking: disk?.state.value === 'working', holder: disk?.renewer.value ?? null };
  },
};
