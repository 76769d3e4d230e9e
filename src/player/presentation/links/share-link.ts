import { formatAction, formatDuration, formatSize, type Instant, type Run } from '#model';
import {
  PARAMETER_NAMES,
  PARAMETER_REGISTRY,
  parameterDefaultOf,
  type ParameterName,
} from '#model/parameters';

function formatParameterValue(name: ParameterName, value: number): string {
  switch (PARAMETER_REGISTRY[name].unit) {
    case 'ms':
      return formatDuration(value);
    case 'bytes':
      return formatSize(value);
    case 'switch':
      return value === 1 ? 'on' : 'off';
    case 'count':
      return String(value);
  }
}

/**
 * Returns the shell command that reproduces a run: scenario, seed, profile, non-default parameters
 * and timed actions.
 */
export function buildSimulateShellCommand({ plan, actions }: Run): string {
  const { id, seed, profile, parameters } = plan.scenario;
  const changed = PARAMETER_NAMES.filter(
    (name) => name in parameters && parameters[name] !== parameterDefaultOf(name, profile).default,
  );
  return [
    `npm run --silent simulate -- ${id} --seed ${seed} --profile ${profile}`,
    ...changed.map((name) => `--set ${name}=${formatParameterValue(name, parameters[name])}`),
    ...actions.map(({ at, action }) => `--do "${formatDuration(at)} ${formatAction(action)}"`),
  ].join(' ');
}

/**
 * Returns the URL fragment for a run at an instant, such as
 * `#run=scc-two-nodes@3;at=97200;do=60200:power-off+NODE1,…`.
 * Times are scenario milliseconds. In an action, a space becomes `+`, a comma `%2C` and a percent
 * sign `%25`. The seed and parameters come from the scenario. `name` is a simulation's id, or `run`
 * for the first simulation of that scenario on the page. `partStarts` are the time of the action from
 * which the timeline counts, and the times at which the reader continued it. The link lists them in
 * `from`, unless the timeline is one part that starts with the first action.
 */
export function buildShareLinkFragment(
  { plan, actions }: Run,
  at: Instant,
  name = 'run',
  partStarts: readonly Instant[] = [],
): string {
  const { id, version } = plan.scenario;
  const encodedActions = actions.map(
    ({ at: when, action }) =>
      `${when}:${formatAction(action).replaceAll('%', '%25').replaceAll(' ', '+').replaceAll(',', '%2C')}`,
  );
  const actionsField = encodedActions.length > 0 ? `;do=${encodedActions.join(',')}` : '';
  const isDefault = partStarts.every((start) => start === actions[0]?.at);
  const fromField = isDefault ? '' : `;from=${partStarts.join()}`;
  return `#${name}=${id}@${version};at=${at}${fromField}${actionsField}`;
}

/** Returns the part of a `#run=…` fragment that `parseShareLink` reads. */
export const encodedRunOf = (fragment: string): string => fragment.replace(/^#run=/, '');

/** Adds the flag that starts playback when the link is opened. */
export function withAutoplay(link: string): string {
  return link.replace(';at=', ';play;at=');
}
