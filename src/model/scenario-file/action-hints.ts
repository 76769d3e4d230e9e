import type { Milliseconds } from '../kernel/instant.ts';
import type { ClusterComponent, ClusterComponentKind } from '../scenario/components.ts';
import type { Action } from '../subsystem.ts';
import { parseAction, parseTimedAction } from '../actions/parse.ts';
import type { UnknownNameHintBuilder, ActionParseContext } from '../actions/parse.ts';
import { ActionError } from '../actions/error.ts';
import { actionVerbs, targetKindsForVerb } from '../actions/action-registry.ts';
import { parameterForProperty } from './windows-property-names.ts';
import { hintListingValidNames } from './suggestions.ts';

/** Action verbs, grouped into faults and repairs. A suggested verb comes from the same group. */
const VERB_FAMILIES: readonly (readonly string[])[] = [
  [
    'power-off',
    'shut-down',
    'restart',
    'cut',
    'fail',
    'hang',
    'crash',
    'hang-service',
    'stop-service',
    'stop-cluster-service',
    'take-offline',
    'pause-node',
  ],
  [
    'power-on',
    'wake',
    'mend',
    'repair',
    'start-service',
    'start-cluster-service',
    'bring-online',
    'resume-node',
    'restore-backup',
  ],
];

const wordsOf = (verb: string): readonly string[] => verb.split('-');

/** Returns related action verbs that apply to a kind of component, most similar first. */
function alternativeVerbs(verb: string, kind: ClusterComponentKind): readonly string[] {
  const family = VERB_FAMILIES.find((verbs) => verbs.some((one) => one === verb)) ?? [];
  const sharedWordCount = (other: string): number =>
    wordsOf(other).filter((word) => wordsOf(verb).includes(word)).length;
  return family
    .filter((one) => targetKindsForVerb(one).includes(kind))
    .toSorted((one, other) => sharedWordCount(other) - sharedWordCount(one));
}

function verbIn(text: string): string {
  const words = text.trim().split(/\s+/);
  return words.find((word) => !/^\d/.test(word)) ?? '';
}

/** The keywords that stand for the value 0 of a property in the Failover Cluster API. */
const FIRST_API_KEYWORDS = ['leave', 'prevent'];

/**
 * Builds the hint for an unknown name in an action. Depending on the mistake, it suggests:
 *
 * - a suitable verb, if the component is of the wrong kind
 * - the keyword, if an API number was given
 * - the parameter, if the property cannot change during a run
 * - otherwise, the closest valid name
 */
function hintFor(
  parts: Readonly<Record<string, ClusterComponent>>,
  text: string,
): UnknownNameHintBuilder {
  return (given, names) => {
    const part = Object.values(parts).find(({ id }) => id.toLowerCase() === given.toLowerCase());
    const verbs = part ? alternativeVerbs(verbIn(text), part.kind) : [];
    if (part && verbs.length > 0)
      return `for ${part.id}, use ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(verbs.map((verb) => `\`${verb}\``))} instead`;
    const keyword = FIRST_API_KEYWORDS.includes(names[0] ?? '') ? names[Number(given)] : undefined;
    if (keyword !== undefined)
      return `this property takes a name instead of a number, so use "${keyword}"`;
    const parameter = names.includes('SameSubnetDelay') ? parameterForProperty(given) : undefined;
    if (parameter !== undefined)
      return `change the equivalent simulation parameter instead, with --set ${parameter}=VALUE or the "parameters" key in a scenario file`;
    return hintListingValidNames(given, names);
  };
}

const isVerb = (word: string): boolean => actionVerbs().some((verb) => verb === word);

/** Parses an action, with detailed suggestions in its error messages. */
export function parseActionWithHints(plan: ActionParseContext, text: string): Action {
  const [, time, action] = /^\s*(\d[\d.]*(?:ms|[smhd])?)\s+(\S.*)$/.exec(text) ?? [];
  if (action !== undefined)
    throw new ActionError(
      `a start time is not allowed here; remove "${time}" and write "${action}"`,
    );
  return parseAction(plan, text, hintFor(plan.parts, text));
}

/** Parses a timed action such as `0s power-off NODE1`, with detailed suggestions in errors. */
export function parseTimedActionWithHints(
  plan: ActionParseContext,
  text: string,
): { readonly after: Milliseconds; readonly action: Action } {
  const [first = '', second = ''] = text.trim().split(/\s+/);
  // A word before a verb is an invalid time, which the parser explains.
  if (isVerb(first) || (/^[a-z]/i.test(first) && second !== '' && !isVerb(second)))
    throw new ActionError(`put a time before the action, such as "0s ${text.trim()}"`);
  return parseTimedAction(plan, text, hintFor(plan.parts, text));
}
