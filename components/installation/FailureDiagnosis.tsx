import type { VNode } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Scenario, Try } from '#model';
import { configurationWarningsFor } from '#model/schema';
import {
  ALL_WIZARD_STEPS,
  getMistakeForSetting,
  INSTALL_CHOICES,
  describeTestResult,
  REVIEW_STEP,
  scenarioForConfiguration,
  settingsCausingAnyFailure,
  settingsCausingFailure,
  summarizeAnswer,
  summarizeStep,
} from '#widgets/installation/index.ts';
import type {
  InstallConfiguration,
  InstallSetting,
  WizardStep,
} from '#widgets/installation/index.ts';

interface FailureDiagnosisProps {
  readonly documented: Scenario;
  readonly answers: InstallConfiguration;
  /** The failover test to diagnose. */
  readonly failed: Try;
  readonly suspect: InstallSetting | null;
  readonly setSuspect: (question: InstallSetting) => void;
  readonly fix: (question: InstallSetting) => void;
}

function pageOf(question: InstallSetting): WizardStep {
  return (
    ALL_WIZARD_STEPS.find(({ questions }) => questions.some((one) => one.question === question)) ??
    REVIEW_STEP
  );
}

/** Scrolls a verdict's box into view and moves the focus to its heading. */
export function scrollToVerdict(
  box: Element | null | undefined,
  block: ScrollLogicalPosition,
): void {
  box?.scrollIntoView({ block });
  box?.querySelector<HTMLElement>('.heading')?.focus({ preventScroll: true });
}

interface CauseAndFixProps extends FailureDiagnosisProps {
  /** The installation settings that caused the failover test to fail. */
  readonly faultySettings: readonly InstallSetting[];
}

/** Explains the mistake and offers a button to fix it. */
function CauseAndFix({
  answers,
  failed,
  faultySettings,
  suspect,
  fix,
}: CauseAndFixProps): VNode | null {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => scrollToVerdict(box.current, 'nearest'), []);
  const found = suspect && getMistakeForSetting(suspect, answers);
  const questions = pageOf(suspect ?? 'disks').questions.find(
    ({ question }) => question === suspect,
  );
  if (!found || !questions) return null;
  const isUnasked = suspect === 'disks' && answers.disks === 'left';
  return (
    <div ref={box} class="which">
      <p class="heading" tabIndex={-1}>
        {isUnasked
          ? 'Cause: a required step was skipped after Setup'
          : `Cause: ${summarizeAnswer(questions, answers)}`}
      </p>
      <p>{INSTALL_CHOICES[found.choice].why}</p>
      {faultySettings.length > 1 && (
        <p>
          This is one of {faultySettings.length} mistakes that make the “{failed.label}” test fail,
          so this fix alone will not make the test pass. Apply the fix, and then run the test again
          to find the next mistake.
        </p>
      )}
      <button type="button" class="button right" onClick={() => fix(suspect)}>
        {found.fix}
      </button>
    </div>
  );
}

/** Asks the reader which installation step caused the failure, and then reveals the cause. */
export function FailureDiagnosis(props: FailureDiagnosisProps): VNode {
  const { documented, answers, failed, suspect, setSuspect } = props;
  // The feedback on each wrong guess, by step ID.
  const [feedback, setFeedback] = useState<Readonly<Record<string, string>>>({});
  const { faultySettings, results } = useMemo(
    () => ({
      faultySettings: settingsCausingFailure(documented, answers, failed.id),
      results: [scenarioForConfiguration(documented, answers), documented].map((cluster) =>
        describeTestResult(cluster, failed.id),
      ),
    }),
    [documented, answers, failed],
  );
  if (suspect) return <CauseAndFix {...props} faultySettings={faultySettings} />;
  const guess = (page: WizardStep): void => {
    const isOnPage = (question: InstallSetting): boolean => pageOf(question) === page;
    const found = faultySettings.find(isOnPage);
    if (found) return setSuspect(found);
    const text = settingsCausingAnyFailure(documented, answers).some(isOnPage)
      ? 'This step did not cause the failure that you are investigating. However, it contains a mistake that causes a different test to fail.'
      : 'This step did not cause the failure. You can pass this test without changing it.';
    setFeedback({ ...feedback, [page.id]: text });
  };
  return (
    <div class="which">
      <p class="heading" tabIndex={-1}>
        Which installation step caused the problem?
      </p>
      <p>
        The “{failed.label}” test failed. Downtime in your cluster: {results[0]}. Downtime in a
        correctly configured cluster: {results[1]}.
      </p>
      <ol>
        {ALL_WIZARD_STEPS.map((page) => (
          <li key={page.id}>
            <button
              type="button"
              class="small"
              aria-disabled={page.id in feedback}
              onClick={() => guess(page)}
            >
              <b>{page.title}</b> {summarizeStep(page, answers)}
            </button>
            {page.id in feedback && <span role="status">{feedback[page.id]}</span>}
          </li>
        ))}
      </ol>
    </div>
  );
}

interface RemainingRisksProps {
  readonly cluster: Scenario;
  readonly answers: InstallConfiguration;
}

/** Lists the failures that can still affect a cluster that has passed every failover test. */
export function RemainingRisksList({ cluster, answers }: RemainingRisksProps): VNode {
  const account = getMistakeForSetting('password', answers);
  const notes = [
    ...(account ? [INSTALL_CHOICES[account.choice].why] : []),
    ...configurationWarningsFor(cluster),
  ];
  return (
    <div class="which">
      <p class="heading" tabIndex={-1}>
        Your cluster passes every test
      </p>
      <p>
        You moved the disks to the mailbox server’s group and made the database depend on them.
        Setup does not perform these steps for you.
      </p>
      {notes.length > 0 && (
        <>
          <p>The tests do not cover the following risks:</p>
          <ul>
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
