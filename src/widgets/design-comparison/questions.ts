/** An answer to a requirements question. */
export interface RequirementOption {
  readonly label: string;

  /** The key of the answer that is one step less strict than this one, if there is one. */
  readonly relaxesTo?: string;
  /** The compromise that this answer involves, as a phrase displayed after the words “If you”. */
  readonly concession?: string;
  /** A modern product that can satisfy this answer. */
  readonly modernAlternative?: {
    /** The middle part links to the source. */
    readonly text: readonly [before: string, product: string, after: string];
    readonly source: 'availabilityGroup' | 'databaseGroup';
  };
}

interface RequirementQuestion {
  readonly question: string;
  readonly answers: Readonly<Record<string, RequirementOption>>;
}

/** The requirements questions. Their keys appear in URLs and must not change. */
export const REQUIREMENT_QUESTIONS = {
  alone: {
    question: 'Which failures need automatic recovery?',
    answers: {
      nothing: {
        label: 'None (manual recovery is acceptable)',
        concession: 'can accept manual recovery from every failure',
      },
      server: {
        label: 'Server failures',
        relaxesTo: 'nothing',
        concession: 'can accept manual recovery from disk failures',
      },
      disks: {
        label: 'Server and disk failures',
        relaxesTo: 'server',
        modernAlternative: {
          text: [
            'In current versions of Exchange, a ',
            'database availability group (DAG)',
            ' recovers automatically from a disk failure by activating another copy of the database.',
          ],
          source: 'databaseGroup',
        },
      },
    },
  },
  lost: {
    question: 'How much data loss is acceptable?',
    answers: {
      backup: {
        label: 'Everything since the last backup',
        concession: 'can afford to lose everything since the last backup',
      },
      newest: {
        label: 'Only the most recent changes',
        relaxesTo: 'backup',
        concession: 'can afford to lose the most recent changes',
      },
      nothing: {
        label: 'No data loss',
        relaxesTo: 'newest',
        modernAlternative: {
          text: [
            'For comparison, a ',
            'SQL Server availability group',
            ' (2017 or later) can guarantee no data loss. To achieve this, use synchronous commit and set REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT to at least 1. Writes then stop if too few secondary replicas are available.',
          ],
          source: 'availabilityGroup',
        },
      },
    },
  },
  site: {
    question: 'Must the service survive the loss of a site?',
    answers: {
      no: { label: 'No', concession: 'do not need site resilience' },
      yes: {
        label: 'Yes, by moving to a second site',
        relaxesTo: 'no',
      },
    },
  },
  storage: {
    question: 'Do you have shared storage, such as a SAN?',
    answers: {
      no: { label: 'No', relaxesTo: 'yes' },
      yes: { label: 'Yes', concession: 'add shared storage' },
    },
  },
  cluster: {
    question: 'Who will manage the servers?',
    answers: {
      no: {
        label: 'An IT generalist',
        relaxesTo: 'yes',
      },
      yes: {
        label: 'A Windows cluster administrator',
        concession: 'bring in a Windows cluster administrator',
      },
    },
  },
} as const satisfies Record<string, RequirementQuestion>;

export type QuestionId = keyof typeof REQUIREMENT_QUESTIONS;

export type RequirementAnswers = {
  readonly [Id in QuestionId]?: keyof (typeof REQUIREMENT_QUESTIONS)[Id]['answers'];
};

export const QUESTION_IDS = Object.keys(REQUIREMENT_QUESTIONS) as readonly QuestionId[];

/** Returns the possible answers to a question, keyed by their value in URLs. */
export function answerOptionsOf(question: QuestionId): Readonly<Record<string, RequirementOption>> {
  return REQUIREMENT_QUESTIONS[question].answers;
}

/** Returns the option that the reader selected for a question, if any. */
export function getSelectedAnswer(
  question: QuestionId,
  answers: RequirementAnswers,
): RequirementOption | undefined {
  return answerOptionsOf(question)[answers[question] ?? ''];
}
