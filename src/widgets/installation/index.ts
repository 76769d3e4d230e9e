/** The installation wizard's questions, their validation and the resulting scenario. */
export {
  INSTALL_SETTING_VALUES,
  DOCUMENTED_CONFIGURATION,
  withSettingFixed,
  findMisconfiguredSettings,
  INSTALL_SETTINGS,
} from './configuration.ts';
export type { InstallConfiguration, InstallSetting } from './configuration.ts';
export { INSTALL_CHOICES, VERDICT_LABELS } from './choices.ts';
export { SOURCES } from './sources.ts';
export { scenarioForConfiguration } from './cluster.ts';
export { installCommandsFor } from './commands.ts';
export {
  configurationOf,
  completeRemainingSteps,
  INITIAL_WIZARD_STATE,
  selectOption,
  isPageComplete,
  missingAnswerMessage,
  rejectionOf,
  restoreWizardState,
  currentStepOf,
  changeWizardPage,
  setTextField,
} from './wizard-state.ts';
export type { WizardState } from './wizard-state.ts';
export { parseConfiguration, encodeConfiguration } from './url-encoding.ts';
export { ipAddressError, heartbeatNetworkError, networkNameError } from './validation.ts';
export {
  INSTALL_STAGES,
  initialDiagramFrame,
  partialInstallDiagramFrame,
  describeInstalledComponents,
} from './install-frame.ts';
export type { InstallStage } from './install-frame.ts';
export { availableOptionsOf, summarizeAnswer, summarizeStep } from './questions.ts';
export type { WizardQuestion, WizardOption, WizardStep } from './questions.ts';
export { ALL_WIZARD_STEPS, REVIEW_STEP, WIZARD_STEPS } from './steps.ts';
export {
  getMistakeForSetting,
  singleMistakeConfigurations,
  settingsCausingAnyFailure,
  settingsCausingFailure,
  isWorseTestResult,
  describeTestResult,
  testResultsTable,
  runFailoverTest,
  testFailureOf,
} from './failover-tests.ts';
export type { TestFailure } from './failover-tests.ts';
export { INSTALLATION_STAGES } from './walkthrough/stages.ts';
