import type { ComponentChildren, VNode } from 'preact';
import type { BackupView, DiskView, QuorumView, StorageView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';
import { memo } from '../../../rendering/memo.ts';
import { Disk } from './Disk.tsx';
import { Label, Part } from '../Part.tsx';
import { Vote } from '../quorum/Vote.tsx';

/** The purpose of a disk, in full and in short. */
const DISK_NOTES: Readonly<Record<DiskView['holds'], readonly [string, string]>> = {
  quorum: ['tie-breaker', 'tie-breaker'],
  logs: ['recent changes', 'changes'],
  database: ['the only copy', 'only copy'],
  data: ['the only copy', 'only copy'],
};

export function DiskPurpose({
  disk: { letter, holds },
}: {
  readonly disk: DiskView;
}): VNode | null {
  const [full, short] = DISK_NOTES[holds];
  return letter ? (
    <span class="disk-purpose">
      <Label full={full} short={short} />
    </span>
  ) : null;
}

export function DiskOwner({ disk }: { readonly disk: DiskView }): VNode {
  return <span class="disk-owner">{disk.owner ?? 'no owner'}</span>;
}

interface ArrayDiskProps {
  readonly disk: DiskView;
  readonly note: ComponentChildren;
  /** The running backup or restore. */
  readonly job?: BackupView['job'] | undefined;
  readonly children?: ComponentChildren;
}

/** Draws a disk of an array. A restore fills the database disk. */
export function ArrayDisk({ job, ...props }: ArrayDiskProps): VNode {
  const { disk } = props;
  return job?.kind === 'restore' && disk.holds === 'database' ? (
    <Disk disk={{ ...disk, tone: 'pending', statusText: 'restoring' }} filled={job.progress} />
  ) : (
    <Disk {...props} />
  );
}

function Controller({
  id,
  hasFailed,
}: {
  readonly id: string;
  readonly hasFailed: boolean;
}): VNode {
  const tone = hasFailed ? 'failed' : 'online';
  return (
    <Part
      id={id}
      class="array-controller"
      name={`Controller ${id}, ${hasFailed ? 'failed' : 'working'}`}
      data-tone={tone}
    >
      <StateIcon tone={tone} />
      <b>
        <bdi>{id}</bdi>
      </b>
    </Part>
  );
}

interface ArrayTitleProps {
  readonly storage: StorageView;
  readonly isShared: boolean;
  /** The name of the node that has reserved all the disks. */
  readonly owner?: string | null;
}

/** Draws the array's name and state, and its controllers. */
export function ArrayTitle({ storage, isShared, owner }: ArrayTitleProps): VNode {
  const { id, name, tone, caption, controllers = [] } = storage;
  const hasFailed = tone === 'failed';
  const kind = isShared ? <Label full="Shared disk array" short="Shared array" /> : 'Local disks';
  return (
    <>
      <Part id={id} class="array-title">
        <b>{name ?? kind}</b> {hasFailed && <i>✕ {caption[1]}</i>}
        {!hasFailed && owner && (
          <i>
            <Label full={`Reserved by ${owner}`} short={`Owner: ${owner}`} />
          </i>
        )}
      </Part>
      {controllers.length > 0 && (
        <span class="array-controllers">
          {controllers.map((controller) => (
            <Controller key={controller.id} {...controller} />
          ))}
        </span>
      )}
    </>
  );
}

interface DiskArrayProps {
  readonly storage: StorageView;
  readonly isShared: boolean;
  readonly job?: ArrayDiskProps['job'];
  /** The cluster's votes, if the quorum disk is a witness. */
  readonly votes?: QuorumView['votes'] | undefined;
}

/** Draws a disk array and names the node that has reserved it, or the owner of each disk. */
export const DiskArray = memo(({ storage, isShared, job, votes }: DiskArrayProps): VNode => {
  const owners = new Set(storage.disks.map(({ owner }) => (isShared ? owner : null)));
  const [owner = null] = owners;
  return (
    <div class="disk-array" data-tone={storage.tone}>
      <ArrayTitle storage={storage} isShared={isShared} owner={owners.size === 1 ? owner : null} />
      {storage.disks.map((disk) => {
        const isWitness = votes !== undefined && disk.holds === 'quorum';
        const purpose =
          isWitness && !votes[disk.id] ? 'dynamic witness' : <DiskPurpose disk={disk} />;
        return (
          <ArrayDisk
            key={disk.id}
            disk={disk}
            job={job}
            note={owners.size > 1 ? <DiskOwner disk={disk} /> : purpose}
          >
            {isWitness && <Vote state={votes[disk.id]} />}
          </ArrayDisk>
        );
      })}
    </div>
  );
});
