import type { VNode } from 'preact';
import { describeCount, formatCount } from '#helpers';
import type { DiskView, Frame, LogReplayView } from '#presentation';
import { Disk } from '../parts/storage/Disk.tsx';
import { ArrayDisk, ArrayTitle, DiskPurpose } from '../parts/storage/DiskArray.tsx';
import { LogFile } from '../parts/logs/LogFile.tsx';
import { Label } from '../parts/Part.tsx';
import { Track } from '../parts/network/Track.tsx';

function ReplayArrow({ logInTransit, progress }: LogReplayView): VNode {
  return (
    <>
      <b>replay</b>
      <Track class="steady" x={progress} y={0}>
        <g transform="translate(0 18)">
          <LogFile file={logInTransit} isNested />
        </g>
      </Track>
    </>
  );
}

function LogCount({ count, state }: { count: number; state: string }): VNode {
  return (
    <span class="log-count" data-count={count}>
      <Label
        full={`${describeCount(count, 'log')} ${state}`}
        short={`${formatCount(count)} ${state}`}
      />
    </span>
  );
}

function DatabaseDisk({ disk, frame }: { disk: DiskView; frame: Frame }): VNode {
  const { backup, replay } = frame;
  if (!replay && backup?.needsReplay && backup.job?.kind !== 'restore' && disk.tone === 'online')
    return <Disk disk={{ ...disk, tone: 'pending' }} note="restored" />;
  if (!replay)
    return <ArrayDisk disk={disk} job={backup?.job} note={<DiskPurpose disk={disk} />} />;
  return (
    <Disk
      disk={{ ...disk, tone: disk.tone === 'online' ? 'pending' : disk.tone }}
      note={<LogCount count={replay.replayed} state="replayed" />}
      filled={replay.replayed / replay.total}
    >
      {replay.isFromBackup && <span class="restored-backup">restored backup</span>}
    </Disk>
  );
}

interface LocalDisksProps {
  readonly frame: Frame;
  readonly logs: DiskView;
  readonly database: DiskView;
}

/** Draws a standalone server's two disks, and the logs that travel between them during replay. */
export function LocalDisks({ frame, logs, database }: LocalDisksProps): VNode {
  const { storage, replay } = frame;
  return (
    <div class="disk-array local-disks" data-tone={storage.tone}>
      <ArrayTitle storage={storage} isShared={false} />
      <Disk
        disk={logs}
        note={
          replay ? (
            <LogCount count={replay.total - replay.replayed} state="to replay" />
          ) : (
            <DiskPurpose disk={logs} />
          )
        }
      />
      <span class="replay-lane" data-term={replay ? 'log replay' : undefined}>
        {replay && <ReplayArrow {...replay} />}
      </span>
      <DatabaseDisk disk={database} frame={frame} />
    </div>
  );
}
