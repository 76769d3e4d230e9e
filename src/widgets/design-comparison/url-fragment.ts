import { describeList } from '#helpers';
import {
  answerOptionsOf,
  QUESTION_IDS,
  type RequirementAnswers,
  type QuestionId,
} from './questions.ts';

const MAX_CHARACTERS = 200;
export const REQUIREMENTS_FRAGMENT_PREFIX = '#needs=';

/** Encodes answers as `#needs=alone:server,lost:newest`. Empty if there are none. */
export function formatRequirementsFragment(answers: RequirementAnswers): string {
  const pairs = QUESTION_IDS.flatMap((question) => {
    const answer = answers[question];
    return answer === undefined ? [] : [`${question}:${answer}`];
  });
  return pairs.length === 0 ? '' : REQUIREMENTS_FRAGMENT_PREFIX + pairs.join(',');
}

/** The answers in a URL fragment, or the reason that the fragment is invalid. */
export type ParsedRequirements =
  | { readonly answers: RequirementAnswers }
  | { readonly answers: null; readonly error: string };

/** Decodes the text and drops trailing punctuation or trackers. Undefined if malformed. */
function decodeAnswers(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
      .replace(/[^\w:,-].*$/s, '')
      .replace(/,+$/, '');
  } catch {
    return undefined;
  }
}

const parseFailure = (error: string): ParsedRequirements => ({ answers: null, error });

const quoteAll = (names: readonly string[]): string =>
  describeList(names.map((name) => `“${name}”`));

const isQuestion = (text: string): text is QuestionId =>
  (QUESTION_IDS as readonly string[]).includes(text);

/** Parses an untrusted URL fragment. Returns undefined if it is not a `#needs=` fragment. */
export function parseRequirementsFragment(fragment: string): ParsedRequirements | undefined {
  if (!fragment.startsWith(REQUIREMENTS_FRAGMENT_PREFIX)) return undefined;
  const text = fragment.slice(REQUIREMENTS_FRAGMENT_PREFIX.length);
  if (text.length > MAX_CHARACTERS)
    return parseFailure(
      `The list of answers is too long (${text.length} characters). The maximum is ${MAX_CHARACTERS} characters.`,
    );
  const answers = new Map<QuestionId, string>();
  for (const pair of (decodeAnswers(text) ?? '').split(',')) {
    const [, question = '', answer = ''] = /^([^:]+):(.+)$/.exec(pair) ?? [];
    if (question === '')
      return parseFailure('The link is incomplete. Make sure that you copied all of it.');
    if (!isQuestion(question))
      return parseFailure(
        `The link has an unknown parameter, “${question}”. The valid parameters are ${quoteAll(QUESTION_IDS)}.`,
      );
    if (answers.has(question))
      return parseFailure(
        `The link sets the “${question}” parameter twice. Remove one of the values.`,
      );
    const validAnswers = Object.keys(answerOptionsOf(question));
    if (!validAnswers.includes(answer))
      return parseFailure(
        `“${answer}” is not a valid value for the “${question}” parameter. The valid values are ${quoteAll(validAnswers)}.`,
      );
    answers.set(question, answer);
  }
  return { answers: Object.fromEntries(answers) };
}
