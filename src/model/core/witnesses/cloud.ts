import { fileShareWitness } from './file-share.ts';
import type { RemoteWitnessType } from './types.ts';

/**
 * A blob in an Azure storage account, which the nodes reach over HTTPS (Microsoft, Deploy a cloud
 * witness). Like a file share witness, it has one vote and no copy of the cluster configuration
 * (Microsoft, Understanding quorum). That it also has the same arbitration and timings is an
 * assumption.
 */
export const cloudWitness: RemoteWitnessType<'node-and-cloud-majority'> = {
  quorumModel: 'node-and-cloud-majority',
  name: 'cloud witness',
  shortName: 'blob',
  storeName: 'storage account',
  minVersion: 'windows-server-2016',
  arbitration: 'lock',
  storesConfiguration: false,
  canBeInSite: false,
  // An Exchange DAG cannot use a cloud witness (Microsoft, Exchange 2019 preferred architecture).
  supportsDag: false,
  icon: 'M7 20a6 6 0 0 1-.6-12A8 8 0 0 1 21.9 9.1A5.5 5.5 0 0 1 21.5 20z',
  stateIn: fileShareWitness.stateIn,
  actions: {
    fail: {
      verb: 'disconnect',
      why: 'The witness cannot vote while it is unreachable. The nodes will detect the failure the next time they try to reach the Azure storage account.',
    },
    repair: {
      verb: 'reconnect',
      why: 'The storage account is reachable, but the witness cannot vote until the cluster reconnects to it.',
    },
  },
  // 1658: the cloud witness cannot reach Azure Storage. This is the ID in the Windows event
  // provider's messages. Microsoft's online event list gives 1568, which is a disk event.
  eventIds: { state: { lost: [1658] }, refusal: { unreachable: [1658] } },
};
