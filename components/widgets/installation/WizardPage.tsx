import type { VNode } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
  ipAddressError,
  configurationOf,
  selectOption,
  INSTALL_CHOICES,
  installCommandsFor,
  isPageComplete,
  missingAnswerMessage,
  networkNameError,
  rejectionOf,
  availableOptionsOf,
  changeWizardPage,
  setTextField,
  type WizardQuestion,
  type WizardState,
  type WizardOption,
  type WizardStep,
} from '#widgets/installation/index.ts';
import { CopyButton } from '../../shared/controls/CopyButton.tsx';

const FIELDS = [
  { field: 'name', label: 'Network name', validate: networkNameError },
  { field: 'address', label: 'IP address', validate: ipAddressError },
] as const;

export interface WizardNavigationProps {
  readonly wizardState: WizardState;
  readonly navigate: (wizardState: WizardState) => void;
  /** Closes the wizard and starts the simulation of the installed cluster. */
  readonly goLive: () => void;
}

function NameAndAddressFields({ wizardState, navigate }: WizardNavigationProps): VNode {
  return (
    <div class="names">
      {FIELDS.map(({ field, label, validate }) => {
        const text = wizardState.answers[field] ?? '';
        const error = validate(text);
        return (
          <label key={field}>
            <b>{label}</b>
            <input
              class="form-control"
              name={field}
              value={text}
              required
              autocomplete="off"
              spellcheck={false}
              aria-invalid={error !== ''}
              onInput={({ currentTarget }) =>
                navigate(setTextField(wizardState, field, currentTarget.value))
              }
            />
            {error && <span class="error">{error}</span>}
          </label>
        );
      })}
    </div>
  );
}

/** Returns a note for a rejected option that is possible but inadvisable. Empty for any other. */
function inadvisableNoteOf({ error }: WizardOption): string {
  return error && INSTALL_CHOICES[error].verdict !== 'refused'
    ? 'Microsoft advises against this option, although a real Windows server does not prevent it.'
    : '';
}

interface QuestionFieldProps extends WizardNavigationProps {
  readonly wizardQuestion: WizardQuestion;
  /** True if the reader has tried to leave the page before completing it. */
  readonly showsErrors: boolean;
}

/**
 * A question with its options. A rejected option is not selected. Messages appear below the last
 * option, so that no option moves while the reader is choosing.
 */
function QuestionField({
  wizardQuestion,
  showsErrors,
  wizardState,
  navigate,
}: QuestionFieldProps): VNode {
  const { question, prompt } = wizardQuestion;
  const { answers } = wizardState;
  const isMissing = showsErrors && answers[question] === undefined;
  const messagesId = useId();
  const rejection = rejectionOf(wizardState, wizardQuestion);
  const rejectedValue = rejection?.option.value;
  return (
    <fieldset class="question" data-invalid={isMissing}>
      <legend>{prompt}</legend>
      {availableOptionsOf(wizardQuestion, answers).map((option) => (
        <label key={option.value} class="answer" data-refused={option.value === rejectedValue}>
          <input
            type="radio"
            name={question}
            value={option.value}
            required
            aria-describedby={isMissing || option.value === rejectedValue ? messagesId : undefined}
            checked={answers[question] === option.value}
            // Choosing the current answer again dismisses a rejection, but fires no change event.
            onClick={() => navigate(selectOption(wizardState, wizardQuestion, option))}
          />
          <span>
            <b>{option.label}</b> ({option.detail})
          </span>
        </label>
      ))}
      <div id={messagesId} aria-live="polite">
        {isMissing && (
          <p class="error" role="alert">
            <b>{missingAnswerMessage(wizardState, wizardQuestion)}</b>
          </p>
        )}
        {rejection && (
          <p key={rejectedValue} class="error">
            <b>
              You cannot continue with “{rejection.option.label} ({rejection.option.detail})”.
            </b>{' '}
            {rejection.reason} {inadvisableNoteOf(rejection.option)}
          </p>
        )}
      </div>
    </fieldset>
  );
}

/** The commands for a step. They cannot be copied until the step's answers are complete and valid. */
function EquivalentCommands({
  step: { id },
  wizardState,
}: Pick<WizardPageProps, 'step' | 'wizardState'>): VNode | null {
  const answers = id === 'review' ? configurationOf(wizardState) : wizardState.answers;
  const blocks = installCommandsFor(id, answers);
  if (blocks.length === 0) return null;
  const canCopy = isPageComplete(wizardState);
  return (
    <details class="commands">
      <summary>Equivalent commands</summary>
      {!canCopy && (
        <p>To copy these commands, answer each question above and correct any errors.</p>
      )}
      <ol>
        {blocks.map(({ shell, instruction, commands }) => (
          <li key={instruction}>
            {instruction}
            <div role="group" aria-label={`${shell}: ${instruction}`}>
              <b>{shell}</b>
              <CopyButton label="Copy" text={canCopy ? () => commands.join('\n') : null} />
              <pre>{commands.join('\n')}</pre>
            </div>
          </li>
        ))}
      </ol>
    </details>
  );
}

interface WizardButtonsProps extends Pick<WizardNavigationProps, 'wizardState' | 'navigate'> {
  readonly isReviewStep: boolean;
}

function WizardButtons({ wizardState, navigate, isReviewStep }: WizardButtonsProps): VNode {
  return (
    <p class="wizard-buttons">
      <button
        type="button"
        class="button"
        data-key="KeyB"
        disabled={wizardState.page === 0}
        onClick={() => navigate(changeWizardPage(wizardState, -1))}
      >
        <span>
          ‹ <u>B</u>ack
        </span>
      </button>
      <button type="submit" class="button main-action" data-key="KeyN">
        {isReviewStep ? (
          'Go live'
        ) : (
          <span>
            <u>N</u>ext ›
          </span>
        )}
      </button>
    </p>
  );
}

/** Scrolls to the first invalid field or unanswered question, and moves the focus to it. */
function showFirstError(form: HTMLFormElement): void {
  const input = form.querySelector<HTMLElement>(
    '[aria-invalid="true"], [data-invalid="true"] input',
  );
  input?.focus({ preventScroll: true });
  input?.closest('fieldset, .names')?.scrollIntoView({ block: 'nearest' });
}

interface WizardPageProps extends WizardNavigationProps {
  readonly step: WizardStep;
}

export function WizardPage({ step, ...props }: WizardPageProps): VNode {
  const { wizardState, navigate, goLive } = props;
  const isReviewStep = step.id === 'review';
  const [failedAttempts, setFailedAttempts] = useState(0);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (!isPageComplete(wizardState)) setFailedAttempts(failedAttempts + 1);
    else if (isReviewStep) goLive();
    else navigate(changeWizardPage(wizardState, 1));
  };
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    if (failedAttempts > 0 && form.current) showFirstError(form.current);
  }, [failedAttempts]);
  // Alt plus the underlined letter clicks a button, as in Windows wizards, but only while the form
  // has the focus.
  useEffect(() => {
    const { current } = form;
    const onKeyDown = (event: KeyboardEvent): void => {
      const button =
        event.altKey && current?.querySelector<HTMLElement>(`[data-key=${event.code}]`);
      if (!button) return;
      event.preventDefault();
      button.click();
    };
    current?.addEventListener('keydown', onKeyDown);
    return () => current?.removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <form ref={form} class="set-up-page" noValidate onSubmit={submit}>
      <p class="logon-bar">
        Logged on to <b>{step.loggedOnNode}</b>
      </p>
      <div class="set-up-text">
        <p class="heading" tabIndex={-1}>
          {step.heading}
        </p>
        <p class="about">{step.description}</p>
        {step.id === 'mailbox-server' && <NameAndAddressFields {...props} />}
        {step.questions.map((wizardQuestion) => (
          <QuestionField
            key={wizardQuestion.question}
            wizardQuestion={wizardQuestion}
            showsErrors={failedAttempts > 0}
            {...props}
          />
        ))}
        <EquivalentCommands step={step} wizardState={wizardState} />
        <p class="on-2008">
          <b>On Windows Server 2008:</b> {step.windows2008Note}
        </p>
      </div>
      <WizardButtons wizardState={wizardState} navigate={navigate} isReviewStep={isReviewStep} />
    </form>
  );
}
