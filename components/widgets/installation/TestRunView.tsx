import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Scenario } from '#model';
import { endingOf } from '#stores';
import { runFailoverTest, testFailureOf, type TestFailure } from '#widgets/installation/index.ts';
import { useStore } from '../../shared/rendering/use-store.ts';
import { hasChangedParameters } from '../../simulation/player/current-run-queries.ts';
import { RunView, type RunViewProps } from '../../simulation/player/RunView.tsx';
import { finishedTestOf } from './finished-test.ts';

const VERDICTS: Readonly<Record<TestFailure, string>> = {
  refused: 'Test failed: the move was refused.',
  down: 'Failover failed.',
  slow: 'Test failed: the outage was too long.',
};

interface TestRunViewProps extends RunViewProps {
  readonly referenceScenario: Scenario;
}

/** Shows a run of the installed cluster. The result of a failed test begins by saying so. */
export function TestRunView({ referenceScenario, ...props }: TestRunViewProps): VNode {
  const { simulation } = props;
  const view = useStore(simulation.$view);
  const cluster = simulation.plan.scenario;
  const id = hasChangedParameters(simulation) ? undefined : finishedTestOf(simulation)?.id;
  const failure = useMemo(
    () =>
      id === undefined
        ? null
        : testFailureOf(runFailoverTest(cluster, id), runFailoverTest(referenceScenario, id)),
    [cluster, referenceScenario, id],
  );
  // A headline such as "Mail is back" would read as a pass.
  const reason = failure === 'down' ? `${endingOf(view)?.headline ?? ''} ` : '';
  const isAboutTest = failure === 'refused' || !view.notice;
  const answer = failure && isAboutTest && (
    <>
      <span role="alert" data-test-failure={failure}>{`${VERDICTS[failure]} `}</span>
      {reason}
    </>
  );
  return <RunView {...props} answer={answer} />;
}
