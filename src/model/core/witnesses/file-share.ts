import type { RemoteWitnessType } from './types.ts';

/** A shared folder on a server outside the cluster (KB 921181). */
export const fileShareWitness: RemoteWitnessType<'node-and-file-share-majority'> = {
  quorumModel: 'node-and-file-share-majority',
  name: 'file share witness',
  shortName: 'share',
  storeName: 'file share',
  minVersion: 'windows-server-2003',
  arbitration: 'lock',
  storesConfiguration: false,
  canBeInSite: true,
  supportsDag: true,
  icon: 'M1 4a2 2 0 0 1 2-2h7l3 3h12a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2H3a2 2 0 0 1-2-2z',
  stateIn: ({ witness, witnessHolder }) => ({
    isWorking: witness.value === 'working',
    holder: witnessHolder.value,
  }),
  actions: {
    fail: {
      verb: 'disconnect',
      why: 'The witness cannot vote while it is unreachable. The nodes will detect the failure the next time they try to access the file share.',
    },
    repair: {
      verb: 'reconnect',
      why: 'The file share is reachable again, but the witness cannot vote until the cluster brings it online.',
    },
  },
  // 1562: the health check failed. 1563: the witness did not come online. 1564: arbitration failed.
  eventIds: {
    state: { lost: [1562], failed: [1563] },
    refusal: { held: [1564], unreachable: [1564], failed: [1564] },
  },
};
