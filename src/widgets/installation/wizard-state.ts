import { DOCUMENTED_CONFIGURATION, type InstallConfiguration } from './configuration.ts';
import { INSTALL_CHOICES } from './choices.ts';
import {
  ipAddressError,
  databaseDriveError,
  heartbeatNetworkError,
  networkNameError,
} from './validation.ts';
import {
  availableOptionsOf,
  type WizardQuestion,
  type WizardOption,
  type WizardStep,
} from './questions.ts';
import { ALL_WIZARD_STEPS, REVIEW_STEP, WIZARD_STEPS } from './steps.ts';

export interface WizardState {
  /** The zero-based page index: five steps, then the completion page, then the optional review. */
  readonly page: number;
  readonly answers: Readonly<Record<string, string>>;
  /** The options that the reader tried and the wizard rejected, as `question/value` strings. */
  readonly refused: readonly string[];
  /** For each question on this page whose latest choice was rejected, the value of that choice. */
  readonly pendingRejections: Readonly<Record<string, string>>;
}

const COMPLETION_PAGE: number = WIZARD_STEPS.length;
const REVIEW_PAGE: number = COMPLETION_PAGE + 1;

export const INITIAL_WIZARD_STATE: WizardState = {
  page: 0,
  answers: { name: DOCUMENTED_CONFIGURATION.name, address: DOCUMENTED_CONFIGURATION.address },
  refused: [],
  pendingRejections: {},
};

/** Returns the current step, or undefined on the completion page. */
export function currentStepOf({ page }: WizardState): WizardStep | undefined {
  return page === REVIEW_PAGE ? REVIEW_STEP : WIZARD_STEPS[page];
}

/**
 * Returns the configuration so far. Unanswered settings have the values that Microsoft documents,
 * except that the disks stay in the default group, Cluster Group.
 */
export function configurationOf({ answers }: WizardState): InstallConfiguration {
  const settings = Object.entries(answers).filter(
    ([question]) => question in DOCUMENTED_CONFIGURATION,
  );
  return { ...DOCUMENTED_CONFIGURATION, disks: 'left', ...Object.fromEntries(settings) };
}

/** Returns the reason that an option is rejected, or an empty string if it is accepted. */
function rejectionReasonFor(
  { answers }: WizardState,
  { question }: WizardQuestion,
  option: WizardOption,
): string {
  if (option.error) return INSTALL_CHOICES[option.error].why;
  return question === 'networks' || question === 'public'
    ? heartbeatNetworkError({ ...answers, [question]: option.value })
    : '';
}

/** Returns the reader's latest choice for a question, if it was rejected and is still invalid. */
export function rejectionOf(
  wizard: WizardState,
  wizardQuestion: WizardQuestion,
): { readonly option: WizardOption; readonly reason: string } | undefined {
  const option = availableOptionsOf(wizardQuestion, wizard.answers).find(
    ({ value }) => value === wizard.pendingRejections[wizardQuestion.question],
  );
  const reason = option && rejectionReasonFor(wizard, wizardQuestion, option);
  return reason ? { option, reason } : undefined;
}

/** Returns the message for a question that is unanswered when the reader tries to continue. */
export function missingAnswerMessage(wizard: WizardState, wizardQuestion: WizardQuestion): string {
  return rejectionOf(wizard, wizardQuestion)
    ? 'Select a different option to continue.'
    : 'Select an option to continue.';
}

/** Selects an option. A rejected option is recorded, and the previous answer is kept. */
export function selectOption(
  wizard: WizardState,
  wizardQuestion: WizardQuestion,
  option: WizardOption,
): WizardState {
  const { answers, refused } = wizard;
  const { question } = wizardQuestion;
  const { value } = option;
  const { [question]: _, ...pendingRejections } = wizard.pendingRejections;
  if (rejectionReasonFor(wizard, wizardQuestion, option))
    return {
      ...wizard,
      refused: [...new Set([...refused, `${question}/${value}`])],
      pendingRejections: { ...pendingRejections, [question]: value },
    };
  const newAnswers: Record<string, string> = { ...answers, [question]: value };
  // Clears the database path if it is no longer valid, so that it is asked for again.
  if (databaseDriveError(newAnswers)) delete newAnswers['path'];
  return { ...wizard, answers: newAnswers, pendingRejections };
}

/** Sets the mailbox server's network name or IP address without validating it. */
export function setTextField(
  wizard: WizardState,
  field: 'name' | 'address',
  text: string,
): WizardState {
  return { ...wizard, answers: { ...wizard.answers, [field]: text.trim() } };
}

function hasValidNameAndAddress({ name = '', address = '' }: WizardState['answers']): boolean {
  return networkNameError(name) === '' && ipAddressError(address) === '';
}

/** True if every question on the current page has a valid answer. */
export function isPageComplete(wizard: WizardState): boolean {
  const { answers } = wizard;
  const { id, questions = [] } = currentStepOf(wizard) ?? {};
  return (
    questions.every(({ question }) => answers[question] !== undefined) &&
    (id !== 'mailbox-server' || hasValidNameAndAddress(answers))
  );
}

/** Moves one page forward or back. Going back from the review page discards its answer. */
export function changeWizardPage(wizard: WizardState, direction: 1 | -1): WizardState {
  const page = Math.max(0, wizard.page + direction);
  if (page !== COMPLETION_PAGE) return { ...wizard, page, pendingRejections: {} };
  const { disks: _, ...answers } = wizard.answers;
  return { ...wizard, page, answers, pendingRejections: {} };
}

/** Completes the five steps, using the documented value for each unanswered question. */
export function completeRemainingSteps(wizard: WizardState): WizardState {
  const { name, address } = DOCUMENTED_CONFIGURATION;
  const answers: Record<string, string> = {
    ...wizard.answers,
    ...(networkNameError(wizard.answers['name'] ?? '') !== '' && { name }),
    ...(ipAddressError(wizard.answers['address'] ?? '') !== '' && { address }),
  };
  for (const { question, options } of WIZARD_STEPS.flatMap(({ questions }) => questions)) {
    const documented = (DOCUMENTED_CONFIGURATION as Readonly<Record<string, string>>)[question];
    const acceptedOptions = availableOptionsOf({ question, prompt: '', options }, answers).filter(
      ({ error }) => error === undefined,
    );
    answers[question] ??= documented ?? acceptedOptions[0]?.value ?? '';
  }
  return { ...wizard, answers, page: COMPLETION_PAGE, pendingRejections: {} };
}

/** Restores a saved state, or returns the initial state if the saved one is invalid. */
export function restoreWizardState(saved: unknown): WizardState {
  const { page, answers, refused } = {
    ...INITIAL_WIZARD_STATE,
    ...(saved as Partial<WizardState> | null),
  };
  const isValidAnswer = ([question, answer]: readonly [string, string]): boolean =>
    question === 'name' ||
    question === 'address' ||
    ALL_WIZARD_STEPS.some(({ questions }) =>
      questions.some(
        (candidate) =>
          candidate.question === question &&
          candidate.options.some(({ value }) => value === answer),
      ),
    );
  return page <= REVIEW_PAGE && Object.entries(answers).every(isValidAnswer)
    ? { page, answers, refused, pendingRejections: {} }
    : INITIAL_WIZARD_STATE;
}
