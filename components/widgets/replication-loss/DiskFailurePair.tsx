import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { LogFileView } from '#presentation';
import type {
  CopyState,
  DiskFailure,
  DiskFailureState,
  StepSettings,
} from '#widgets/replication-loss/index.ts';
import type { InitialSettings } from '#widgets/figure-settings.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Disk } from '../../shared/diagram/parts/storage/Disk.tsx';
import { LogFile } from '../../shared/diagram/parts/logs/LogFile.tsx';
import { CaseFrame } from '../../shared/controls/CaseFrame.tsx';
import { SegmentedControl } from '../../shared/controls/SegmentedControl.tsx';
import { useTextSettings } from '../../shared/controls/use-text-settings.ts';

const STEPS = [
  { id: 'before', label: '1. Before' },
  { id: 'failure', label: '2. Disk failure' },
  { id: 'activation', label: '3. Activation' },
] as const;

const LESSONS = {
  before: 'Only closed logs are copied.',
  failure: 'Mail is down until an administrator responds.',
  activation: 'Only a readable log can be recovered.',
} as const;

const NEWEST_LOG_LABELS: Readonly<Partial<Record<LogFileView['state'], string>>> = {
  current: 'current',
  safe: 'copied',
  lost: 'lost',
  missing: 'no copy',
};

function Copy({ role, logDisk, logs, databaseDisk, databaseState }: CopyState): VNode {
  return (
    <div class="failure-copy">
      <span>{role}</span>
      <Disk disk={logDisk}>
        <span class="failure-logs">
          {logs.map((file) => (
            <span key={file.log}>
              <LogFile file={file} />
              {file.state !== 'missing' && <span>#{file.log}</span>}
              {file === logs.at(-1) && NEWEST_LOG_LABELS[file.state]}
            </span>
          ))}
        </span>
      </Disk>
      <Disk disk={databaseDisk} note={databaseState} />
    </div>
  );
}

const describeCopy = ({ role, logDisk, databaseDisk, databaseState }: CopyState): string =>
  `${role}: log disk ${logDisk.statusText || 'working'}, database ${databaseDisk.statusText || databaseState}.`;

function ServerPicture({ copies, canCopyLogs }: DiskFailureState): VNode {
  return (
    <Canvas mode="still" description={copies.map(describeCopy).join(' ')}>
      <div class="server-box failure-server">
        <b>One server</b>
        {copies.map((copy) => (
          <Copy key={copy.logDisk.id} {...copy} />
        ))}
        <svg class="failure-link" viewBox="0 0 24 24" data-tone={canCopyLogs ? 'owner' : 'failed'}>
          <path d={canCopyLogs ? 'M3 12h18m-6-5 6 5-6 5' : 'M3 12h14m0-6v12'} />
        </svg>
      </div>
    </Canvas>
  );
}

interface DiskFailurePairProps {
  readonly id: string;
  readonly initial: InitialSettings<StepSettings>;
  /** Each `DiskFailure`, as JSON to keep the page small. */
  readonly results: string;
}

/** Steps through the failures of the database disk and the log disk together. */
export function DiskFailurePair({ id, initial, results }: DiskFailurePairProps): VNode {
  const failures = useMemo(() => JSON.parse(results) as readonly DiskFailure[], [results]);
  const [step, setStep] = useTextSettings(id, initial, (named) => named.step ?? 'activation');
  const cases = failures.map(({ disk, title, steps }) => ({
    id: disk,
    title,
    picture: <ServerPicture {...steps[step]} />,
    verdict: steps[step].verdict,
    possibleVerdicts: [steps.activation.verdict],
  }));
  return (
    <CaseFrame name="Two disk failures" setting={step} lesson={LESSONS[step]} id={id} cases={cases}>
      <SegmentedControl name="Step" hidesName choices={STEPS} selected={step} onSelect={setStep} />
    </CaseFrame>
  );
}
