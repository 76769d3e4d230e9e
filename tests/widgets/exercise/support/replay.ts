import { describeCount } from '#helpers';
import { loadScenario } from '#authoring';
import { execute, planOf } from '#model';
import { PARAMETER_NAMES, PARAMETER_REGISTRY } from '#model/parameters';
import { finalOutcomeOfRun, NarratedRun, parseShareLink } from '#presentation';
import { replayFragmentOf, type ExerciseDefinition, type Review } from '#widgets/exercise/index.ts';
import { applyDesignSettings, parsePlaygroundLink } from '#cluster-builder';

const RANGES = Object.fromEntries(
  PARAMETER_NAMES.map((name) => [name, PARAMETER_REGISTRY[name].range]),
);

/** Opens an attempt's replay as the playground does, and measures it up to the end of the review. */
export function replayedResultOf(
  exercise: ExerciseDefinition,
  review: Review,
): Pick<Review, 'downtime' | 'lostData'> {
  const state = parsePlaygroundLink(replayFragmentOf(exercise, review)?.slice(1) ?? '');
  if (!state || !('design' in state)) throw new Error('the replay does not open a design');
  const plan = planOf(
    applyDesignSettings(loadScenario(state.design.scenario), state.design, RANGES),
  );
  const linked = parseShareLink(plan, state.run ?? '');
  if (!linked.actions) throw new Error(linked.error);
  const { end } = review.run;
  const replay = new NarratedRun(execute({ plan, actions: linked.actions }, end), end);
  const { downtimeMs, messagesLost } = finalOutcomeOfRun(replay);
  return {
    downtime: downtimeMs,
    lostData: messagesLost > 0 ? describeCount(messagesLost, 'message') : '',
  };
}
