import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { packScenario, unpackScenario, type Scenario } from '#model';
import {
  configurationOf,
  INITIAL_WIZARD_STATE,
  scenarioForConfiguration,
  DOCUMENTED_CONFIGURATION,
  withSettingFixed,
  parseConfiguration,
  restoreWizardState,
  encodeConfiguration,
  type InstallConfiguration,
  type WizardState,
} from '#widgets/installation/index.ts';
import { adoptStyles } from '../../shared/styles/adopt-styles.ts';
import { ErrorBoundary } from '../../simulation/player/ErrorBoundary.tsx';
import { SimulationPlayer } from '../../simulation/player/SimulationPlayer.tsx';
import type { SuggestedAction } from '../../simulation/player/panel/narration-props.ts';
import {
  installationAnswersInUrl,
  markFigureUnavailable,
  runFromUrlFragment,
  scrollToPlayer,
} from '../../article/index.ts';
import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';
import { InstallWizard } from './InstallWizard.tsx';
import styles from './FailoverTestPanel.css?inline';
import { FailoverTestPanel, type OriginalAndFixedConfigurations } from './FailoverTestPanel.tsx';
import { TestRunView } from './TestRunView.tsx';
import { followFragment, replaceUrlFragment } from '../../browser/url-fragment.ts';

const NO_CLUSTER: { built: OriginalAndFixedConfigurations | null; error: string } = {
  built: null,
  error: '',
};

/**
 * Reads the cluster configuration from the URL. A link that has a run but no configuration gets a
 * correctly installed cluster. With neither, `built` is null.
 */
function clusterFromUrl(id: string): {
  built: OriginalAndFixedConfigurations | null;
  error: string;
} {
  const text = installationAnswersInUrl();
  const linked = text === undefined ? null : parseConfiguration(text);
  if (linked && linked.answers === null) return { built: null, error: linked.error };
  const answers =
    linked?.answers ?? (runFromUrlFragment(id) === undefined ? null : DOCUMENTED_CONFIGURATION);
  return { built: answers && { original: answers, current: answers, isFromUrl: true }, error: '' };
}

function useInstalledCluster(id: string) {
  const [{ built, error }, setState] = useState(NO_CLUSTER);
  const [ready, setReady] = useState(false);
  useEffect(() => {
    const loadFromUrl = (): void => {
      if (installationAnswersInUrl() === undefined && runFromUrlFragment(id) === undefined) return;
      const linked = clusterFromUrl(id);
      // The URL holds only the current configuration, so reloading it would lose the original one.
      setState((shown) =>
        shown.built &&
        linked.built &&
        encodeConfiguration(shown.built.current) === encodeConfiguration(linked.built.current)
          ? shown
          : linked,
      );
    };
    setReady(true);
    return followFragment(loadFromUrl);
  }, [id]);
  // Until a cluster is installed, action links in the article open the static summaries.
  useEffect(() => {
    if (!built && !clusterFromUrl(id).built) markFigureUnavailable(id);
  }, [id, built]);
  useEffect(() => {
    if (error) document.getElementById(id)?.scrollIntoView();
  }, [id, error]);
  const build = (next: OriginalAndFixedConfigurations | null): void => {
    saveInHistory('setUp', undefined);
    replaceUrlFragment(next ? `#built=${encodeConfiguration(next.current)}` : '');
    setState({ built: next, error: '' });
  };
  const dismissError = (): void => setState(NO_CLUSTER);
  return { built, build, error, dismissError, ready };
}

interface InstalledClusterPlayerProps {
  readonly id: string;
  readonly referenceScenario: Scenario;
  readonly configurations: OriginalAndFixedConfigurations;
  readonly onChange: (answers: InstallConfiguration) => void;
  readonly startOver: () => void;
}

/** Shows the installed cluster in the simulation player, with the failover tests. */
function InstalledClusterPlayer({
  id,
  referenceScenario,
  configurations,
  onChange,
  startOver,
}: InstalledClusterPlayerProps): VNode {
  const { current, isFromUrl = false } = configurations;
  const [suggestedAction, setSuggestedAction] = useState<SuggestedAction | null>(null);
  const encodedConfiguration = encodeConfiguration(current);
  const scenario = useMemo(
    () => packScenario(scenarioForConfiguration(referenceScenario, current)),
    [referenceScenario, current],
  );
  useEffect(() => {
    adoptStyles(styles);
    const player = document.querySelector(`[data-simulation="${CSS.escape(id)}"]`);
    if (!player) return;
    scrollToPlayer(player);
    // The clicked button has been removed, so the keyboard focus moves to the tests.
    if (!isFromUrl && document.activeElement === document.body)
      player.querySelector<HTMLElement>('.tests .heading')?.focus({ preventScroll: true });
  }, [id, encodedConfiguration, isFromUrl]);
  return (
    <SimulationPlayer
      key={encodedConfiguration}
      id={id}
      scenario={scenario}
      linkName={`built=${encodedConfiguration};run`}
      suggestedAction={suggestedAction}
      renderRun={(run) => <TestRunView {...run} referenceScenario={referenceScenario} />}
      renderBelow={(simulation, commands) => (
        <FailoverTestPanel
          referenceScenario={referenceScenario}
          configurations={configurations}
          simulation={simulation}
          commands={commands}
          fix={(setting) => onChange(withSettingFixed(current, setting))}
          startOver={startOver}
          setSuggestedAction={setSuggestedAction}
        />
      )}
    />
  );
}

interface SetUpProps {
  /** The simulation's ID, unique on the page. `<Do>` and `<Reading>` refer to it. */
  readonly id: string;
  /** The scenario of a correctly installed cluster, serialised by `packScenario`. */
  readonly scenario: string;
}

/** Holds the wizard's state and restores it when the reader returns to the page. */
function useWizardState(): [WizardState, (wizardState: WizardState) => void] {
  const [wizardState, setWizardState] = useState(INITIAL_WIZARD_STATE);
  useEffect(() => {
    const savedState = readFromHistory('setUp');
    if (savedState) setWizardState(restoreWizardState(savedState));
  }, []);
  const navigate = (next: WizardState): void => {
    saveInHistory('setUp', next);
    setWizardState(next);
  };
  return [wizardState, navigate];
}

/** Shows the wizard until a cluster is installed, and then the simulation player. */
function SetUp({ id, scenario }: SetUpProps): VNode {
  const referenceScenario = useMemo(() => unpackScenario(scenario), [scenario]);
  const [wizardState, navigate] = useWizardState();
  const { built, build, error, dismissError, ready } = useInstalledCluster(id);
  if (built)
    return (
      <InstalledClusterPlayer
        id={id}
        referenceScenario={referenceScenario}
        configurations={built}
        onChange={(current) => build({ original: built.original, current })}
        startOver={() => {
          navigate(INITIAL_WIZARD_STATE);
          build(null);
        }}
      />
    );
  return (
    <section
      class="simulation set-up"
      aria-label="Simulated cluster installation"
      data-simulation={id}
      data-scenario={referenceScenario.id}
      data-service="down"
      data-owner="none"
      data-phase="rest"
      data-instant={referenceScenario.start}
      data-playing="false"
      data-ready={String(ready)}
    >
      <InstallWizard
        referenceScenario={referenceScenario}
        wizardState={wizardState}
        navigate={(next) => {
          // Within a page, removing the message would move the options.
          if (next.page !== wizardState.page) dismissError();
          navigate(next);
        }}
        goLive={() => {
          const answers = configurationOf(wizardState);
          build({ original: answers, current: answers });
        }}
        error={error}
      />
    </section>
  );
}

export function SetUpIsland(props: SetUpProps): VNode {
  return (
    <ErrorBoundary id={props.id}>
      <SetUp {...props} />
    </ErrorBoundary>
  );
}
