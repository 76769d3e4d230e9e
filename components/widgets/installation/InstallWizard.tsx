import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Scenario } from '#model';
import {
  configurationOf,
  completeRemainingSteps,
  INITIAL_WIZARD_STATE,
  scenarioForConfiguration,
  INSTALL_STAGES,
  initialDiagramFrame,
  partialInstallDiagramFrame,
  describeInstalledComponents,
  currentStepOf,
  WIZARD_STEPS,
  summarizeStep,
  changeWizardPage,
  type WizardState,
  type InstallStage,
} from '#widgets/installation/index.ts';
import { stickyHeaderHeight } from '../../article/index.ts';
import { adoptStyles } from '../../shared/styles/adopt-styles.ts';
import { StateIcon } from '../../shared/controls/StateIcon.tsx';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { Diagram } from '../../shared/diagram/Diagram.tsx';
import { usePlaybackClock } from '../../shared/controls/use-playback-clock.ts';
import { WidgetControls } from '../../shared/controls/WidgetControls.tsx';
import styles from './WizardPage.css?inline';
import { WizardPage, type WizardNavigationProps } from './WizardPage.tsx';

/** The delay between installation stages in the diagram's animation. */
const STAGE_DELAY_MS = 250;

/** Returns the installation stage to draw, which advances towards `targetStage` one step at a time. */
function useAnimatedStage(targetStage: InstallStage): InstallStage {
  const [stage, setStage] = useState(targetStage);
  const index = INSTALL_STAGES.indexOf(stage);
  const isBehind = index < INSTALL_STAGES.indexOf(targetStage);
  useEffect(() => {
    if (!isBehind || prefersReducedMotion()) setStage(targetStage);
  }, [isBehind, targetStage]);
  usePlaybackClock(isBehind, STAGE_DELAY_MS, () =>
    setStage(INSTALL_STAGES[index + 1] ?? targetStage),
  );
  return stage;
}

const isSecondNodePostponed = ({ answers }: WizardState): boolean => answers['second'] === 'later';

const lastInstalledNode = (wizardState: WizardState): string =>
  isSecondNodePostponed(wizardState) ? 'NODE1' : 'NODE2';

/** The last page of Exchange Setup, which reports success even for a misconfigured cluster. */
function CompletionPage({ wizardState, navigate, goLive }: WizardNavigationProps): VNode {
  return (
    <div class="set-up-page">
      <p class="logon-bar">
        Logged on to <b>{lastInstalledNode(wizardState)}</b>
      </p>
      <div class="set-up-text">
        <p class="heading" tabIndex={-1}>
          Setup is complete
        </p>
        <p class="about">
          Setup reports 0 errors and 0 warnings. If you go live, 240 users will connect.
        </p>
        <div class="finish">
          <button type="button" class="button main-action" onClick={goLive}>
            Go live
          </button>
          <button
            type="button"
            class="button"
            onClick={() => navigate(changeWizardPage(wizardState, 1))}
          >
            Review the cluster first
          </button>
        </div>
      </div>
      <p class="wizard-buttons">
        <button
          type="button"
          class="button"
          onClick={() => navigate(changeWizardPage(wizardState, -1))}
        >
          ‹ Back
        </button>
      </p>
    </div>
  );
}

/** Shows the progress bar and the answers given in each completed step. */
function WizardProgress({ wizardState }: { readonly wizardState: WizardState }): VNode {
  const { page, answers } = wizardState;
  const progress = Math.min(page, WIZARD_STEPS.length) / WIZARD_STEPS.length;
  return (
    <div class="set-up-steps">
      <svg class="blocks" height="10" aria-hidden="true">
        <rect width={`${progress * 100}%`} height="10" />
      </svg>
      <ol>
        {WIZARD_STEPS.map((step, index) => (
          <li key={step.id} aria-current={index === page ? 'step' : undefined}>
            <b>
              <StateIcon tone={index < page ? 'done' : index === page ? 'pending' : 'offline'} />
              {step.title}
            </b>
            {index < page && <span>{summarizeStep(step, answers)}</span>}
          </li>
        ))}
      </ol>
    </div>
  );
}

/** The installation stage that the diagram shows, indexed by wizard page. */
const STAGE_BY_PAGE: readonly InstallStage[] = [
  'servers',
  'array',
  'disks',
  'member',
  'database',
  'passive role',
];

interface InstallWizardProps extends WizardNavigationProps {
  readonly referenceScenario: Scenario;
  /** The error message for an invalid cluster configuration in the URL. Empty if there is none. */
  readonly error: string;
}

function installStageOf(wizardState: WizardState): InstallStage {
  const stage = STAGE_BY_PAGE[Math.min(wizardState.page, WIZARD_STEPS.length)] ?? 'servers';
  return stage === 'passive role' && isSecondNodePostponed(wizardState) ? 'database' : stage;
}

/** Lists the components that the previous step added to the diagram. Empty if there are none. */
function describeAddedComponents(wizardState: WizardState): string {
  const { page } = wizardState;
  if (page === 0 || page > WIZARD_STEPS.length) return '';
  const added = describeInstalledComponents(installStageOf(wizardState), STAGE_BY_PAGE[page - 1]);
  return added && `Added: ${added}.`;
}

function useInstallFrame(referenceScenario: Scenario, wizardState: WizardState) {
  const { answers } = wizardState;
  const stage = useAnimatedStage(installStageOf(wizardState));
  const finishedFrame = useMemo(
    () =>
      initialDiagramFrame(
        scenarioForConfiguration(referenceScenario, configurationOf(wizardState)),
      ),
    [referenceScenario, wizardState],
  );
  return partialInstallDiagramFrame(finishedFrame, {
    stage,
    loggedOnNode: currentStepOf(wizardState)?.loggedOnNode ?? lastInstalledNode(wizardState),
    isSecondNodeOff: answers['power'] === 'one',
    showsPlaceholders: currentStepOf(wizardState)?.id === 'mailbox-server',
  });
}

function WizardStatus({ page, refused }: WizardState): VNode {
  const isInstalling = page < WIZARD_STEPS.length;
  return (
    <div class="status" data-tone="pending" data-has-detail="true">
      <StateIcon tone="pending" />
      <p>
        <b>{isInstalling ? 'Installing' : 'Installed'}</b>
        <span>
          {isInstalling
            ? `Step ${page + 1} of ${WIZARD_STEPS.length}: ${WIZARD_STEPS[page]?.title}`
            : 'No users are connected yet'}
        </span>
      </p>
      <p class="counts">
        <b>{refused.length}</b> rejected {refused.length === 1 ? 'choice' : 'choices'}
        <span>
          {', '}
          <b>0</b> warnings
        </span>
      </p>
    </div>
  );
}

/** Aligns the wizard with the site header, so that nothing sticky covers the page's first lines. */
function showStartOfPage(panel: HTMLElement): void {
  const figure = panel.closest('figure') ?? panel;
  figure.scrollTo({ top: 0 });
  window.scrollBy({
    top: figure.getBoundingClientRect().top - stickyHeaderHeight(),
    behavior: 'instant',
  });
  const heading = panel.querySelector<HTMLElement>('.heading');
  heading?.focus({ preventScroll: true });
  // In a short viewport, the diagram pushes the heading off the screen.
  heading?.scrollIntoView({ block: 'nearest' });
}

/** The installation wizard, beside a diagram that grows with each step. */
export function InstallWizard({ referenceScenario, error, ...props }: InstallWizardProps): VNode {
  const { wizardState, navigate } = props;
  const frame = useInstallFrame(referenceScenario, wizardState);
  const root = useRef<HTMLDivElement>(null);
  const { page } = wizardState;
  const previousPage = useRef(page);
  const step = currentStepOf(wizardState);
  useEffect(() => adoptStyles(styles), []);
  useLayoutEffect(() => {
    if (previousPage.current === page) return;
    previousPage.current = page;
    if (root.current) showStartOfPage(root.current);
  }, [page]);
  return (
    <>
      <WizardStatus {...wizardState} />
      <div class="diagram-area">
        <Diagram frame={frame} description={frame.narratedEvent?.text} />
      </div>
      <span data-first-frame-end hidden />
      <div ref={root} class="set-up-panel">
        {error && (
          <p class="error" role="alert">
            The cluster settings in this link could not be loaded. {error}
          </p>
        )}
        {step ? <WizardPage key={step.id} step={step} {...props} /> : <CompletionPage {...props} />}
      </div>
      <p class="visually-hidden" role="status">
        {describeAddedComponents(wizardState)}
      </p>
      <WizardProgress wizardState={wizardState} />
      <WidgetControls reset={() => navigate(INITIAL_WIZARD_STATE)}>
        {page < WIZARD_STEPS.length && (
          <button
            type="button"
            class="tool"
            onClick={() => navigate(completeRemainingSteps(wizardState))}
          >
            Complete the remaining steps
          </button>
        )}
      </WidgetControls>
    </>
  );
}
