import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Scenario, ScriptedRun } from '#model';
import { configurationWarningsFor, type ConfigurationWarning } from '#model/schema';
import {
  ALL_WIZARD_STEPS,
  getMistakeForSetting,
  INSTALL_CHOICES,
  describeTestResult,
  REVIEW_STEP,
  runFailoverTest,
  scenarioForConfiguration,
  settingsCausingAnyFailure,
  settingsCausingFailure,
  summarizeAnswer,
  summarizeStep,
  type InstallConfiguration,
  type InstallSetting,
  type WizardStep,
} from '#widgets/installation/index.ts';

interface FailureDiagnosisProps {
  readonly referenceScenario: Scenario;
  readonly answers: InstallConfiguration;
  /** The failover test to diagnose. */
  readonly failedTest: ScriptedRun;
  readonly suspect: InstallSetting | null;
  readonly setSuspect: (setting: InstallSetting) => void;
  readonly fix: (setting: InstallSetting) => void;
}

function stepOf(setting: InstallSetting): WizardStep {
  return (
    ALL_WIZARD_STEPS.find(({ questions }) =>
      questions.some((question) => question.question === setting),
    ) ?? REVIEW_STEP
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
  failedTest,
  faultySettings,
  suspect,
  fix,
}: CauseAndFixProps): VNode | null {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => scrollToVerdict(box.current, 'nearest'), []);
  const mistake = suspect && getMistakeForSetting(suspect, answers);
  const wizardQuestion = stepOf(suspect ?? 'disks').questions.find(
    ({ question }) => question === suspect,
  );
  if (!mistake || !wizardQuestion) return null;
  const isSkippedStep = suspect === 'disks' && answers.disks === 'left';
  return (
    <div ref={box} class="diagnosis">
      <p class="heading" tabIndex={-1}>
        {isSkippedStep
          ? 'Cause: a required step was skipped after Setup'
          : `Cause: ${summarizeAnswer(wizardQuestion, answers)}`}
      </p>
      <p>{INSTALL_CHOICES[mistake.choice].why}</p>
      {faultySettings.length > 1 && (
        <p>
          This is one of {faultySettings.length} mistakes that make the “{failedTest.label}” test
          fail, so this fix alone will not make the test pass. Apply the fix, and then run the test
          again to find the next mistake.
        </p>
      )}
      <button type="button" class="button main-action" onClick={() => fix(suspect)}>
        {mistake.fixLabel}
      </button>
    </div>
  );
}

/** Describes the result of a test as a clause, such as `mail is unavailable for 45 s`. */
function describeOutcome(cluster: Scenario, { id }: ScriptedRun): string {
  const { refusal, downtime } = runFailoverTest(cluster, id);
  if (refusal) return 'the mailbox server cannot be moved';
  if (downtime === null) return 'mail stays unavailable until an administrator fixes the problem';
  return downtime === 0
    ? 'mail stays available'
    : `mail is unavailable for ${describeTestResult(cluster, id)}`;
}

/** Asks the reader which installation step caused the failure, and then reveals the cause. */
export function FailureDiagnosis(props: FailureDiagnosisProps): VNode {
  const { referenceScenario, answers, failedTest, suspect, setSuspect } = props;
  // The feedback on each wrong guess, by step ID.
  const [feedback, setFeedback] = useState<Readonly<Record<string, string>>>({});
  const { faultySettings, result, referenceResult } = useMemo(
    () => ({
      faultySettings: settingsCausingFailure(referenceScenario, answers, failedTest.id),
      result: describeOutcome(scenarioForConfiguration(referenceScenario, answers), failedTest),
      referenceResult: describeOutcome(referenceScenario, failedTest),
    }),
    [referenceScenario, answers, failedTest],
  );
  if (suspect) return <CauseAndFix {...props} faultySettings={faultySettings} />;
  const guessStep = (step: WizardStep): void => {
    const isInStep = (setting: InstallSetting): boolean => stepOf(setting) === step;
    const faultySetting = faultySettings.find(isInStep);
    if (faultySetting) return setSuspect(faultySetting);
    const text = settingsCausingAnyFailure(referenceScenario, answers).some(isInStep)
      ? 'This step did not cause the current failure. However, your choice in this step makes another test fail.'
      : 'This step did not cause the failure. You can pass this test without changing it.';
    setFeedback({ ...feedback, [step.id]: text });
  };
  return (
    <div class="diagnosis">
      <p class="heading" tabIndex={-1}>
        Which installation step caused the problem?
      </p>
      <p>
        This test failed: “{failedTest.label}”. In your cluster, {result}. When the same test runs
        on a correctly configured cluster, {referenceResult}.
      </p>
      <ol>
        {ALL_WIZARD_STEPS.map((step) => (
          <li key={step.id}>
            <button
              type="button"
              class="small"
              aria-disabled={step.id in feedback}
              onClick={() => guessStep(step)}
            >
              <b>{step.title}:</b> {summarizeStep(step, answers)}
            </button>
            {step.id in feedback && <span role="status">{feedback[step.id]}</span>}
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
  const passwordMistake = getMistakeForSetting('password', answers);
  const notes: readonly ConfigurationWarning[] = [
    ...(passwordMistake ? [{ text: INSTALL_CHOICES[passwordMistake.choice].why }] : []),
    ...configurationWarningsFor(cluster),
  ];
  return (
    <div class="diagnosis">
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
            {notes.map(({ text, source }) => (
              <li key={text}>
                {text}
                {source && (
                  <>
                    {' '}
                    Source: <a href={source.address}>{source.title}</a>.
                  </>
                )}
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
