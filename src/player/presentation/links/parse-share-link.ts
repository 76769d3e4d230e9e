import { describeCount } from '#helpers';
import {
  ActionError,
  LIMITS,
  parseAction,
  type Instant,
  type Plan,
  type TimedAction,
} from '#model';
import { cleanUrlFragment } from './clean-url-fragment.ts';
import { MAX_LINK_LENGTH } from './share-link-limit.ts';

/** The run that a share link describes, or the reason why the link is invalid. */
export type ParsedShareLink =
  | {
      readonly actions: readonly TimedAction[];
      readonly at: Instant;
      /** The start of each part of the timeline. Without any, it is one part from the first action. */
      readonly partStarts?: readonly Instant[];
      /** The changes to the scenario since the link was created. Empty if there are none. */
      readonly scenarioChanges: string;
      /** True if the link uses a newer scenario version than the page. */
      readonly isNewerVersion: boolean;
      /** True if playback starts automatically. */
      readonly autoplay: boolean;
    }
  | { readonly actions: null; readonly error: string };

const LINK_PATTERN =
  /^([^@;]{1,100})@(\d{1,6})(;play)?;at=(\d{1,15})(?:;from=(\d{1,15}(?:,\d{1,15})*))?(?:;do=(.+))?$/s;
const TIMED_ACTION_PATTERN = /^(\d{1,15}):(.+)$/s;
/** Matches a comma between two actions, but not a comma inside an action. */
const ACTION_SEPARATOR = /,(?=\d+:)/;

const invalidLink = (reason: string): ParsedShareLink => ({ actions: null, error: reason });

const INCOMPLETE_LINK_MESSAGE = 'This link is incomplete. Copy the whole link and try again.';

/** Returns the actions of a link, or an error message. The usual cause is a truncated link. */
function parseLinkActions(plan: Plan, text: string): readonly TimedAction[] | string {
  const entries = text === '' ? [] : text.split(ACTION_SEPARATOR);
  const actions: TimedAction[] = [];
  for (const entry of entries) {
    const [, at = '', encodedAction = ''] = TIMED_ACTION_PATTERN.exec(entry) ?? [];
    const actionText = encodedAction.replaceAll('+', ' ');
    try {
      actions.push({ at: Number(at), action: parseAction(plan, actionText) });
    } catch (error) {
      if (!(error instanceof ActionError)) throw error;
      return entry === entries.at(-1)
        ? INCOMPLETE_LINK_MESSAGE
        : `This link contains the action "${actionText}", which this simulation does not support.`;
    }
  }
  return actions;
}

/** Returns the delay to add to an old link's actions if the scenario now starts later. */
function delayForOlderLink(
  { scenario }: Plan,
  version: number,
  actions: readonly TimedAction[],
): number {
  const first = actions[0]?.at ?? scenario.start;
  return version < scenario.version && first < scenario.start ? scenario.start + 1 - first : 0;
}

/** Returns an error message if the actions cannot run at their scheduled times, or null. */
function schedulingProblemOf({ scenario }: Plan, actions: readonly TimedAction[]): string | null {
  if (actions.some(({ at }) => at > LIMITS.longestRun))
    return 'This link contains an action that is scheduled after the simulation’s time limit.';
  if (actions.some(({ at }) => at < scenario.start))
    return 'This link contains an action that is scheduled before the simulation starts.';
  if (actions.some(({ at }, index) => at < (actions[index - 1]?.at ?? at)))
    return 'This link is not valid, because its actions are not in time order.';
  return null;
}

/** Returns the times in a link's `from`, or none unless they begin with an action and are in order. */
function parsePartStarts(
  text: string,
  delay: number,
  actions: readonly TimedAction[],
): readonly Instant[] {
  const starts = text ? text.split(',').map((start) => Number(start) + delay) : [];
  const isValid =
    actions.some(({ at }) => at === starts[0]) &&
    starts.every((at, index) => at > (starts[index - 1] ?? -1) && at <= LIMITS.longestRun);
  return isValid ? starts : [];
}

/**
 * Parses a fragment written by `buildShareLinkFragment`, without its `name=` prefix. The text is
 * untrusted, so its length is limited to `maxLength`.
 */
export function parseShareLink(
  plan: Plan,
  text: string,
  maxLength = MAX_LINK_LENGTH,
): ParsedShareLink {
  if (text.length > maxLength)
    return invalidLink(
      `This link is too long: it has ${describeCount(text.length, 'character')}, and the limit is 2,000.`,
    );
  const [, id, version = '', play, at = '', from = '', actionsText = ''] =
    LINK_PATTERN.exec(cleanUrlFragment(text)) ?? [];
  if (id === undefined) return invalidLink(INCOMPLETE_LINK_MESSAGE);
  const { scenario } = plan;
  if (id !== scenario.id)
    return invalidLink(
      `This link is for a different simulation, "${id}", which is not on this page.`,
    );
  const parsedActions = parseLinkActions(plan, actionsText);
  if (typeof parsedActions === 'string') return invalidLink(parsedActions);
  const delay = delayForOlderLink(plan, Number(version), parsedActions);
  const actions = parsedActions.map(({ at: when, action }) => ({ at: when + delay, action }));
  const problem = schedulingProblemOf(plan, actions);
  if (problem !== null) return invalidLink(problem);
  const changeNotes = Object.entries(scenario.changes)
    .filter(([changeVersion, note]) => Number(changeVersion) > Number(version) && note !== '')
    .map(([, note]) => note);
  return {
    actions,
    at: Math.min(Number(at) + delay, LIMITS.longestRun),
    partStarts: parsePartStarts(from, delay, actions),
    scenarioChanges: changeNotes.join(' '),
    isNewerVersion: Number(version) > scenario.version,
    autoplay: play !== undefined,
  };
}
