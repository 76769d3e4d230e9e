/**
 * Validates scenario files with a strict schema for keys and values, followed by consistency
 * checks. This module is independent of YAML and the file system; locations are key paths.
 */
import type { Scenario } from '../core/scenario/types.ts';
import { withOverrides, type ScenarioOverrides } from './overrides.ts';
import { resolveServerNames, withAuthorNames } from './author-names.ts';
import { convertScenarioFile } from './convert.ts';
import { storageGroupCopyChecks, replicaChecks } from './replication-checks.ts';
import { groupChecks } from './group-checks.ts';
import { hardwareChecks, checkSites } from './hardware-checks.ts';
import { scenarioSchema } from './keys/scenario.ts';
import { checkParameterValues, checkParameterConflicts } from './parameters.ts';
import { checkUniqueIds } from './declared-components.ts';
import { quorumChecks } from './quorum-checks.ts';
import { validateAgainstSchema } from './validate-schema.ts';
import { resourceChecks } from './resource-checks.ts';
import { parseContextOf, scriptedRunChecks } from './scripted-run-checks.ts';
import type { ScenarioConsistencyCheck, ScenarioProblem } from './types.ts';
import { checkScenarioVersionIsDescribed } from './version-checks.ts';

export { idOfHardwareNamed } from './part-names.ts';
export { CLUSTER_PROPERTIES } from '../cluster/properties/definitions.ts';
export type { PropertyName, PropertyRange } from '../cluster/properties/definitions.ts';
export { withAuthorNames };
export { configurationWarningsFor, type ConfigurationWarning } from './configuration-warnings.ts';
export type { ScenarioOverrides } from './overrides.ts';
export {
  findParameterConflicts,
  formatParameter,
  ParameterError,
  parseParameter,
} from './parameters.ts';
export { unknownParameterMessage } from './parameter-hints.ts';
export { readExpectation } from './scripted-run-checks.ts';
export type { ParameterConflict } from './parameters.ts';
export {
  strictMappingSchema,
  isWindowsVersionProfile,
  nonEmptyListSchema,
  optional,
  invalidProfileMessage,
  nonEmptyTextSchema,
  wholeNumberSchema,
  booleanSchema,
  durationSchema,
  durationInRangeSchema,
  sizeSchema,
  oneOf,
} from './value-schemas.ts';
export { describeSchemaKeys, SCENARIO_KEYS, scenarioSchema } from './keys/scenario.ts';
export { expectationSchema } from './keys/scripted-runs.ts';
export { validateAgainstSchema } from './validate-schema.ts';
export { definedItemsWithIndex } from './types.ts';
export type { PartiallyValid, KeyPath, ScenarioProblem } from './types.ts';
export { parseActionWithHints, parseTimedActionWithHints } from './action-hints.ts';
export { parseDurationWithHints } from './duration-hints.ts';
export {
  didYouMean,
  didYouMeanIfClose,
  didYouMeanOrSee,
  unknownNameProblems,
  describeValue,
  quoteNames,
  suggestOneOf,
} from './suggestions.ts';

const CHECKS: readonly ScenarioConsistencyCheck[] = [
  checkScenarioVersionIsDescribed,
  checkParameterValues,
  checkParameterConflicts,
  ...hardwareChecks,
  ...quorumChecks,
  checkSites,
  resourceChecks,
  ...groupChecks,
  storageGroupCopyChecks,
  ...replicaChecks,
  ...scriptedRunChecks,
];

/** Either a runnable scenario or all the problems in its data. */
export type CheckedScenario =
  | { readonly scenario: Scenario; readonly problems: readonly [] }
  | { readonly scenario: null; readonly problems: readonly ScenarioProblem[] };

/**
 * Validates the data of a scenario file, after its base is merged in and `overrides` are applied.
 * Reports all problems at once, so that one problem does not hide another.
 */
export function checkScenario(
  id: string,
  data: unknown,
  overrides: ScenarioOverrides = {},
): CheckedScenario {
  const given = withOverrides(data, overrides);
  const names = parseContextOf(validateAgainstSchema(scenarioSchema, given).partial);
  const { partial, file, problems } = validateAgainstSchema(
    scenarioSchema,
    resolveServerNames(names, given),
  );
  const allProblems = [
    ...problems,
    ...checkUniqueIds(partial),
    ...CHECKS.flatMap((check) => check(partial)).map((problem) => ({
      ...problem,
      message: withAuthorNames(names, problem.message),
    })),
  ];
  if (file === null || allProblems.length > 0) return { scenario: null, problems: allProblems };
  return { scenario: convertScenarioFile(id, file), problems: [] };
}
