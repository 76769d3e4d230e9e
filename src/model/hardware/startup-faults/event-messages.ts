import { byAdministrator, fault, result } from '../../core/wording/headlines.ts';
import { nameOf, withDefiniteArticle, plainResourceName } from '../../core/wording/names.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import type { StartFaultEvents } from './events.ts';
import { START_FAULT_DEFINITIONS, type StartFaultDefinition } from './definitions.ts';
import { sentenceCase } from '../../core/wording/sentences.ts';
import { you } from '../../core/wording/reader-actions.ts';

export const startFaultEventMessages = {
  'start-prevented': {
    isUndetectedFault: true,
    describe({ values: { part, reason, only } }, plan) {
      const { injectPhrase, latentExplanation } = START_FAULT_DEFINITIONS[reason];
      const where = only === null || only === part ? '' : ` (on ${only} only)`;
      return {
        ...you(`${injectPhrase(withDefiniteArticle(nameOf(plan, part)))}${where}`),
        headline: fault(START_FAULT_DEFINITIONS[reason].headline(plainResourceName(plan, part))),
        why: latentExplanation,
      };
    },
  },
  'start-repaired'({ values: { part, reason } }, plan) {
    const { repairPhrase, repairExplanation }: StartFaultDefinition =
      START_FAULT_DEFINITIONS[reason];
    return {
      ...you(repairPhrase(withDefiniteArticle(nameOf(plan, part)))),
      headline: byAdministrator(`fixes ${START_FAULT_DEFINITIONS[reason].faultyItem}`),
      why:
        repairExplanation ??
        'The fault has been cleared. If a resource has already failed, you still need to bring it online.',
    };
  },
  'start-refused': {
    windowsEventIds: ({ values: { reason } }) => START_FAULT_DEFINITIONS[reason].windowsEventIds,
    describe({ values: { part, node, reason } }, plan) {
      const { failureExplanation, blockedOperation = `start on ${node}` }: StartFaultDefinition =
        START_FAULT_DEFINITIONS[reason];
      return {
        text:
          reason === 'hangs'
            ? `${sentenceCase(plan, withDefiniteArticle(nameOf(plan, part)))} hangs while starting on ${node}`
            : `${sentenceCase(plan, withDefiniteArticle(nameOf(plan, part)))} cannot ${blockedOperation}`,
        headline: result(
          'failed',
          part === node
            ? `the cluster service cannot start on ${node}`
            : `${plainResourceName(plan, part)} cannot ${blockedOperation}`,
        ),
        why:
          failureExplanation ||
          'The service does not finish starting and does not report an error.',
      };
    },
  },
} satisfies EventMessagesByKind<keyof StartFaultEvents>;
