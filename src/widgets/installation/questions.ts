import type { InstallConfiguration, InstallSetting } from './configuration.ts';
import type { InstallChoiceId } from './choices.ts';

/** An installation mistake and its fix button. `choice` is its key in `INSTALL_CHOICES`. */
export interface InstallMistake {
  readonly choice: InstallChoiceId;
  readonly fixLabel: string;
  /** The results table heading for the fixed cluster, such as "With two networks". */
  readonly fixedHeading: string;
}

export interface WizardOption extends Partial<InstallMistake> {
  /** The value that this option assigns to the installation setting. */
  readonly value: string;
  readonly label: string;
  readonly detail: string;
  /** A short phrase for this option in the summary of answers, such as "two networks". */
  readonly summary?: string;
  /** If the wizard rejects this option, the `INSTALL_CHOICES` entry that explains why. */
  readonly error?: InstallChoiceId;
}

export interface WizardQuestion {
  /** The setting that this question asks about. `power` and `roles` are asked but not stored. */
  readonly question: InstallSetting | 'power' | 'roles';
  readonly prompt: string;
  readonly options: readonly WizardOption[];
}

export type StepId =
  | 'networks'
  | 'disks'
  | 'cluster'
  | 'mailbox-server'
  | 'second-server'
  | 'review';

export interface WizardStep {
  readonly id: StepId;
  readonly title: string;
  readonly heading: string;
  readonly description: string;
  /** The server that the reader is logged on to. */
  readonly loggedOnNode: 'NODE1' | 'NODE2';
  readonly questions: readonly WizardQuestion[];
  /** A note on how the step differs on Windows Server 2008. */
  readonly windows2008Note: string;
}

/** True if the databases are on the quorum disk, which cannot move with the mailbox server. */
const isDatabaseOnQuorumDisk = ({ quorum, path }: Partial<InstallConfiguration>): boolean =>
  quorum === 'shared' || path === 'Q';

/** Returns the options that are still possible given the earlier answers. */
export function availableOptionsOf(
  { question, options }: WizardQuestion,
  answers: Partial<InstallConfiguration>,
): readonly WizardOption[] {
  if (question === 'path')
    return options.filter(({ value }) => value !== 'Q' || answers.quorum !== 'shared');
  if (question !== 'disks' || !isDatabaseOnQuorumDisk(answers)) return options;
  return options.flatMap((option) => {
    if (option.value === 'E') return [];
    const detail =
      'the database disk must stay in Cluster Group because it is also the quorum disk';
    return [
      option.value === 'both'
        ? {
            ...option,
            label: 'Move the log disk to the mailbox server’s group',
            detail,
            summary: 'log disk moved',
          }
        : option,
    ];
  });
}

type AnswerValues = Readonly<Record<string, string>>;

/** Summarises the answer to a question. Empty if it is unanswered. */
export function summarizeAnswer(wizardQuestion: WizardQuestion, answers: AnswerValues): string {
  const { question, options } = wizardQuestion;
  // A share link can hold an answer that the wizard does not offer with the other answers.
  const candidates = [...availableOptionsOf(wizardQuestion, answers), ...options];
  return candidates.find(({ value }) => value === answers[question])?.summary ?? '';
}

export function summarizeStep({ questions }: WizardStep, answers: AnswerValues): string {
  return questions
    .map((question) => summarizeAnswer(question, answers))
    .filter((summary) => summary !== '')
    .join('; ');
}
