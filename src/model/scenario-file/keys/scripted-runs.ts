import {
  strictMappingSchema,
  durationSchema,
  idSchema,
  nonEmptyListSchema,
  optional,
  oneOf,
  nonEmptyTextSchema,
  wholeNumberSchema,
  booleanSchema,
} from '../value-schemas.ts';

const optionalCountSchema = optional(wholeNumberSchema(0, 1_000_000_000));

const outageEntries = {
  atLeast: [optional(durationSchema), 'The minimum expected downtime, such as 30s.'],
  atMost: [optional(durationSchema), 'The maximum expected downtime, such as 2m.'],
} as const;

const outageSchema = strictMappingSchema(
  'an expected outage',
  outageEntries,
  'outage: { atLeast: 30s, atMost: 1m }',
);

/** The scenario file keys that state the expected status of a passive copy at a given time. */
export const passiveCopyExpectationSchemaEntries = {
  copyStatus: [
    optional(
      oneOf([
        'Healthy',
        'Initializing',
        'Suspended',
        'Seeding',
        'Failed',
        'Service Down',
        'Disabled',
      ]),
    ),
    'The expected status of the passive copy, as reported by Get-StorageGroupCopyStatus: "Healthy", "Initializing", "Suspended", "Seeding", "Failed", "Service Down" or "Disabled".',
  ],
  copyQueue: [
    optionalCountSchema,
    'The copy queue length: the number of closed logs that the passive copy does not have yet.',
  ],
  changesAtRisk: [
    optionalCountSchema,
    'The number of messages and other changes that are not yet on the passive copy.',
  ],
  logsLost: [
    optionalCountSchema,
    'The number of closed log files that were lost when the passive copy was activated.',
  ],
  reseed: [
    optional(oneOf(['none', 'incremental', 'full'])),
    'The type of reseed that the passive copy needs before replication can resume: "none", "incremental" or "full".',
  ],
  mailSentAgain: [
    optionalCountSchema,
    'The number of missing messages that Hub Transport servers redelivered after the passive copy was activated.',
  ],
  mailLost: [
    optionalCountSchema,
    'The number of email messages that were permanently lost when the passive copy was activated.',
  ],
  editsLost: [
    optionalCountSchema,
    'The number of mailbox changes, such as saved drafts, that were lost when the passive copy was activated.',
  ],
  purgeInCopyDatabase: [
    optional(booleanSchema),
    'Whether the passive copy has replayed the log that records the mailbox deletion.',
  ],
} as const;

const expectationEntries = {
  at: [
    optional(durationSchema),
    'The time at which the result is checked, measured from the first action. This key is required if the expected result includes the service status, the owner node or the state of the passive copy.',
  ],
  service: [
    optional(
      oneOf(['online', 'degraded', 'coming-back', 'down'], { offline: 'down', up: 'online' }),
    ),
    'The expected service status: "online", "degraded", "coming-back" (recovering) or "down".',
  ],
  owner: [optional(nonEmptyTextSchema), 'The ID or name of the expected owner node, or "none".'],
  outage: [optional(outageSchema), 'The total downtime in the run.'],
  messagesLost: [
    optionalCountSchema,
    'The total number of messages lost in the run. An availability group or a DAG does not count messages, so there 0 means that no data is lost, and any other number fails.',
  ],
  ...passiveCopyExpectationSchemaEntries,
  refused: [
    optional(nonEmptyTextSchema),
    'An action of the run that the simulation must refuse, such as "move EXMBX NODE2". Any other refused action stops the build.',
  ],
  never: [
    optional(oneOf(['two-owners'])),
    'A condition that must not occur at any time during the run. The only supported condition is "two-owners": two nodes own the group at the same time.',
  ],
} as const;

export const expectationSchema = strictMappingSchema(
  'an expectation',
  expectationEntries,
  '{ at: 5m, owner: NODE1 }',
);

export const scriptedRunSchema = strictMappingSchema('a "try" entry', {
  id: [idSchema, 'The ID used for this run in articles and on the command line.'],
  label: [nonEmptyTextSchema, 'The text to show on the button that starts the run.'],
  do: [
    nonEmptyListSchema('timed actions', nonEmptyTextSchema),
    'A list of timed actions, such as "0s power-off NODE1". Each time is measured from the start of the run.',
  ],
  ending: [
    optional(nonEmptyTextSchema),
    'A sentence of about ten words that states the point of the run. It replaces the headline and the cause of the ending, unless the reader changes an action or a parameter.',
  ],
  expect: [
    optional(nonEmptyListSchema('expectations', expectationSchema)),
    'The expected results of the run. The build stops if a result differs.',
  ],
});
