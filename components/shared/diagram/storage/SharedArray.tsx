import type { VNode } from 'preact';
import type { DiskView, Frame } from '#presentation';
import { ArrayDisk, ArrayTitle, DiskOwner, DiskPurpose } from '../parts/storage/DiskArray.tsx';
import { DiskBay } from './DiskBay.tsx';
import { ReplayedLogs } from './ReplayedLogs.tsx';

interface SharedArrayProps {
  readonly frame: Frame;
  /** True to leave out a healthy quorum disk, for readers who have not met it yet. */
  readonly isSimple: boolean;
}

/** Draws a shared array, with one lock for the quorum disk and one for the other disks. */
export function SharedArray({ frame, isSimple }: SharedArrayProps): VNode {
  const { storage, nodes, backup, replay } = frame;
  const quorumDisk = storage.disks.find(({ holds }) => holds === 'quorum');
  const holder = nodes.find(({ id }) => id === storage.locks?.data?.holder);
  // A disk in another resource group can be on a different node from the lock that it is under.
  const isApart = ({ owner }: DiskView): boolean =>
    Boolean(holder && owner && owner !== holder.name);
  return (
    <div class="disk-array shared-array" data-tone={storage.tone}>
      <ArrayTitle storage={storage} isShared />
      {quorumDisk && (!isSimple || quorumDisk.tone === 'failed') && (
        <DiskBay holds="quorum" lock={storage.locks?.quorum} frame={frame}>
          <ArrayDisk disk={quorumDisk} note={<DiskPurpose disk={quorumDisk} />} />
        </DiskBay>
      )}
      <DiskBay holds="data" lock={storage.locks?.data} frame={frame}>
        {storage.disks
          .filter((disk) => disk !== quorumDisk)
          .map((disk) => (
            <ArrayDisk
              key={disk.id}
              disk={disk}
              job={backup?.job}
              note={isApart(disk) ? <DiskOwner disk={disk} /> : <DiskPurpose disk={disk} />}
            >
              {disk.holds === 'database' && replay && <ReplayedLogs {...replay} />}
            </ArrayDisk>
          ))}
      </DiskBay>
    </div>
  );
}
