import type { VNode } from 'preact';
import type { DisplayStatus, Fraction } from '#presentation';
import type { DraftJourney, DraftStep } from '#widgets/replication-loss/index.ts';
import { Canvas } from '../../simulation/diagram/parts/Canvas.tsx';
import { Disk } from '../../simulation/diagram/parts/Disk.tsx';

export const toneOf = ({ fate }: DraftStep): DisplayStatus =>
  fate === 'safe' ? 'online' : 'pending';

export const describeStep = (step: DraftStep, showsQueues: boolean): string =>
  showsQueues
    ? `${step.sentence} Copy queue ${step.copyQueue}, replay queue ${step.replayQueue}.`
    : step.sentence;

const COPIED_LOG_LABELS: Readonly<Record<DraftStep['fate'], string>> = {
  lost: '',
  unchecked: 'not yet inspected',
  safe: '✓ inspected',
};

const Draft = (): VNode => <b class="draft">Your draft</b>;

function Log({ step, label }: { readonly step: DraftStep; readonly label: string }): VNode {
  return (
    <span class="draft-log" data-tone={toneOf(step)}>
      <span class="later-changes" />
      <Draft />
      <i>{label}</i>
    </span>
  );
}

interface DraftPictureProps {
  readonly journey: DraftJourney;
  /** The last step that is complete. */
  readonly step: DraftStep;
  /** The progress of the next step. The stylesheet turns it into movement. */
  readonly progress: Fraction;
  readonly showsQueues: boolean;
}

/** Draws the four disks, with the draft in each place that it has reached. */
export function DraftPicture({ journey, step, progress, showsQueues }: DraftPictureProps): VNode {
  const { active, passive, steps } = journey;
  const hasBegun = (id: DraftStep['id']): boolean =>
    steps.indexOf(step) + Math.ceil(progress) >= steps.findIndex((one) => one.id === id);
  return (
    <Canvas mode="still" description={describeStep(step, showsQueues)}>
      <div
        class="draft-picture"
        data-after={step.id}
        // The built page shows a whole step, because its policy forbids a style attribute.
        style={progress > 0 ? { '--progress': progress } : undefined}
      >
        <div class="draft-source">
          <b>Active copy</b>
          <Disk disk={active.logs}>
            <Log step={step} label={step.id === 'write' ? 'current log' : 'closed log'} />
          </Disk>
          <i>written later</i>
          <Disk disk={active.database}>{hasBegun('replay') && <Draft />}</Disk>
        </div>
        <span class="draft-arrow">
          <i>copy</i>
          {showsQueues && <b data-queue="copy">Copy queue&nbsp;{step.copyQueue}</b>}
        </span>
        <div class="draft-target">
          <b>Passive copy</b>
          <Disk disk={passive.logs}>
            {hasBegun('copy') && <Log step={step} label={COPIED_LOG_LABELS[step.fate]} />}
          </Disk>
          <span class="draft-arrow">
            <i>replay</i>
            {showsQueues && <b data-queue="replay">Replay queue {step.replayQueue}</b>}
          </span>
          <Disk disk={passive.database}>{hasBegun('replay') && <Draft />}</Disk>
        </div>
      </div>
    </Canvas>
  );
}
