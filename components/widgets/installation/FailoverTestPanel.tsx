import type { VNode } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Scenario, ScriptedRun } from '#model';
import type { SimulationStore } from '#stores';
import {
  getMistakeForSetting,
  scenarioForConfiguration,
  isWorseTestResult,
  withSettingFixed,
  describeTestResult,
  runFailoverTest,
  encodeConfiguration,
  type InstallConfiguration,
  type InstallSetting,
} from '#widgets/installation/index.ts';
import { replaceUrlFragment } from '../../browser/url-fragment.ts';
import { CopyButton } from '../../shared/controls/CopyButton.tsx';
import { StateIcon } from '../../shared/controls/StateIcon.tsx';
import type { SuggestedAction } from '../../simulation/player/panel/narration-props.ts';
import type { PlayerCommands } from '../../simulation/player/commands.ts';
import { scrollToPlayer } from '../../article/index.ts';
import { RemainingRisksList, FailureDiagnosis, scrollToVerdict } from './FailureDiagnosis.tsx';
import { finishedTestOf } from './finished-test.ts';

/** Returns the IDs of the failover tests that the reader has watched to the end, latest last. */
function useWatchedTests(simulation: SimulationStore): readonly string[] {
  const [watchedIds, setWatchedIds] = useState<readonly string[]>([]);
  useEffect(
    () =>
      simulation.$view.listen(() => {
        const finishedTest = finishedTestOf(simulation);
        if (!finishedTest) return;
        setWatchedIds((previousIds) =>
          previousIds.at(-1) === finishedTest.id
            ? previousIds
            : [...previousIds.filter((id) => id !== finishedTest.id), finishedTest.id],
        );
      }),
    [simulation],
  );
  return watchedIds;
}

/** The cluster's configuration as installed (`original`) and after any fixes (`current`). */
export interface OriginalAndFixedConfigurations {
  readonly original: InstallConfiguration;
  readonly current: InstallConfiguration;
  /** True if the cluster came from the URL instead of the wizard. */
  readonly isFromUrl?: boolean;
}

interface TestPanelProps {
  readonly referenceScenario: Scenario;
  readonly configurations: OriginalAndFixedConfigurations;
  readonly simulation: SimulationStore;
  readonly commands: PlayerCommands;
  readonly fix: (setting: InstallSetting) => void;
  readonly startOver: () => void;
  /** Sets the button that the simulation player shows when playback ends. */
  readonly setSuggestedAction: (button: SuggestedAction | null) => void;
}

/** Shows `button` in the player. A ref holds its click handler, which changes on every frame. */
function useSuggestedAction(
  button: SuggestedAction | null,
  setSuggestedAction: TestPanelProps['setSuggestedAction'],
): void {
  const latest = useRef(button);
  latest.current = button;
  const label = button?.label;
  useEffect(() => {
    setSuggestedAction(
      label === undefined ? null : { label, onClick: () => latest.current?.onClick?.() },
    );
  }, [label, setSuggestedAction]);
}

interface TestsProps extends Pick<TestPanelProps, 'configurations' | 'simulation' | 'startOver'> {
  readonly playScriptedRun: (id: string) => void;
}

/** Buttons to run each test, copy a link to the cluster or install another cluster. */
function Tests({ configurations, simulation, playScriptedRun, startOver }: TestsProps): VNode {
  return (
    <div>
      <p class="heading" tabIndex={-1}>
        {configurations.original !== configurations.current
          ? 'Test the cluster again'
          : 'Test the cluster'}
      </p>
      <p class="about">
        These tests reproduce everyday events: a power failure, planned maintenance and a
        disconnected cable. Run each test to check your installation. Test a real cluster before it
        goes live.
      </p>
      <ul class="action-buttons">
        {simulation.plan.scenario.tries.map(({ id, label }) => (
          <li key={id}>
            <button type="button" class="small" onClick={() => playScriptedRun(id)}>
              {label}
            </button>
          </li>
        ))}
      </ul>
      <p class="tests-end">
        <CopyButton
          label="Copy a link to your cluster"
          text={() => replaceUrlFragment(`#built=${encodeConfiguration(configurations.current)}`)}
        />
        <button type="button" class="small" onClick={startOver}>
          Install another cluster
        </button>
      </p>
    </div>
  );
}

/** A test does not apply to a cluster that lacks the network that it disconnects. */
type TestVerdict = 'passed' | 'failed' | 'inapplicable';

const VERDICT_TONES = { passed: 'online', failed: 'failed', inapplicable: 'offline' } as const;

function verdictOf(cluster: Scenario, reference: Scenario, id: string): TestVerdict {
  if (!cluster.tries.some((scriptedRun) => scriptedRun.id === id)) return 'inapplicable';
  return isWorseTestResult(runFailoverTest(cluster, id), runFailoverTest(reference, id))
    ? 'failed'
    : 'passed';
}

/** The test results of one cluster, by test ID. */
interface ResultColumn {
  readonly title: string;
  readonly cells: Readonly<
    Record<string, { readonly text: string; readonly verdict: TestVerdict }>
  >;
}

interface ResultsProps {
  readonly tests: readonly ScriptedRun[];
  readonly columns: readonly ResultColumn[];
}

function Results({ tests, columns }: ResultsProps): VNode {
  return (
    <table class="results">
      <thead>
        <tr>
          <th scope="col">Downtime in each test</th>
          {columns.map(({ title }) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {tests.map(({ id, label }) => (
          <tr key={id}>
            <th scope="row">{label}</th>
            {columns.map(({ title, cells }) => {
              const { text = '', verdict = 'inapplicable' } = cells[id] ?? {};
              const tone = VERDICT_TONES[verdict];
              return (
                <td key={title} data-tone={tone}>
                  {verdict !== 'inapplicable' && <StateIcon tone={tone} />} {text}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Finds the failed test that the reader watched last. */
function useDiagnosis(
  referenceScenario: Scenario,
  { current }: OriginalAndFixedConfigurations,
  watchedIds: readonly string[],
) {
  return useMemo(() => {
    const cluster = scenarioForConfiguration(referenceScenario, current);
    const failsIn = (id: string): boolean => verdictOf(cluster, referenceScenario, id) === 'failed';
    const failedId = watchedIds.findLast(failsIn);
    return {
      cluster,
      lastFailed: cluster.tries.find(({ id }) => id === failedId),
      allTestsPass: watchedIds.length > 0 && !cluster.tries.some(({ id }) => failsIn(id)),
    };
  }, [referenceScenario, current, watchedIds]);
}

/** Returns the results table's columns: the test results before and after fixing a mistake. */
function useColumns(
  referenceScenario: Scenario,
  { original, current }: OriginalAndFixedConfigurations,
  faultySetting: InstallSetting | null,
): readonly ResultColumn[] {
  return useMemo(() => {
    const withFix = faultySetting && withSettingFixed(current, faultySetting);
    const fixedConfiguration = original === current ? withFix : current;
    const fixedTitle =
      faultySetting && original === current
        ? getMistakeForSetting(faultySetting, current)?.fixedHeading
        : 'After your fixes';
    const columnOf = (title: string, configuration: typeof original): ResultColumn => {
      const cluster = scenarioForConfiguration(referenceScenario, configuration);
      const cellOf = ({ id }: ScriptedRun): readonly [string, ResultColumn['cells'][string]] => {
        const verdict = verdictOf(cluster, referenceScenario, id);
        return [id, { text: describeTestResult(cluster, id), verdict }];
      };
      return { title, cells: Object.fromEntries(referenceScenario.tries.map(cellOf)) };
    };
    return [
      columnOf('As installed', original),
      ...(fixedConfiguration ? [columnOf(fixedTitle ?? '', fixedConfiguration)] : []),
    ];
  }, [referenceScenario, original, current, faultySetting]);
}

/** Shows the failover tests, their results and the cause of any failure. */
export function FailoverTestPanel(props: TestPanelProps): VNode {
  const { referenceScenario, configurations, simulation, commands, fix, startOver } = props;
  const { tries } = simulation.plan.scenario;
  const isFixed = configurations.original !== configurations.current;
  const watchedIds = useWatchedTests(simulation);
  const { cluster, lastFailed, allTestsPass } = useDiagnosis(
    referenceScenario,
    configurations,
    watchedIds,
  );
  // A cause stays with the test that it explains, even if the reader then runs another test.
  const [cause, setCause] = useState<{ failed: ScriptedRun; suspect: InstallSetting } | null>(null);
  const { failed, suspect } = cause ?? { failed: lastFailed, suspect: null };
  const columns = useColumns(referenceScenario, configurations, suspect);
  // After a fix, only the tests that failed before need to be repeated.
  const needsRunning = ({ id }: ScriptedRun): boolean =>
    !watchedIds.includes(id) && (!isFixed || columns[0]?.cells[id]?.verdict === 'failed');
  const isPassed = allTestsPass && !tries.some(needsRunning);
  const root = useRef<HTMLDivElement>(null);
  const playScriptedRun = (id: string): void => {
    commands.playScriptedRun(id);
    const player = root.current?.closest('.simulation');
    if (player) scrollToPlayer(player);
  };
  const showVerdict = (): void =>
    scrollToVerdict(root.current?.querySelector('.diagnosis'), 'start');
  const nextTest = tries.find(needsRunning);
  let suggestedAction: SuggestedAction | null = nextTest
    ? { label: 'Run next test', onClick: () => playScriptedRun(nextTest.id) }
    : null;
  if (isPassed) suggestedAction = { label: 'Show results', onClick: showVerdict };
  if (failed !== undefined) suggestedAction = { label: 'Find the cause', onClick: showVerdict };
  if (suspect) suggestedAction = { label: 'Apply the fix', onClick: () => fix(suspect) };
  useSuggestedAction(suggestedAction, props.setSuggestedAction);
  const shownTests = tries.filter(
    ({ id }) => isFixed || suspect !== null || watchedIds.includes(id),
  );
  return (
    <div ref={root} class="tests">
      <Tests
        configurations={configurations}
        simulation={simulation}
        playScriptedRun={playScriptedRun}
        startOver={startOver}
      />
      <div class="verdict">
        {failed !== undefined && (
          <FailureDiagnosis
            key={failed.id}
            referenceScenario={referenceScenario}
            answers={configurations.current}
            failedTest={failed}
            suspect={suspect}
            setSuspect={(setting) => setCause({ failed, suspect: setting })}
            fix={fix}
          />
        )}
        {isPassed && <RemainingRisksList cluster={cluster} answers={configurations.current} />}
        {shownTests.length > 0 && <Results tests={shownTests} columns={columns} />}
      </div>
    </div>
  );
}
