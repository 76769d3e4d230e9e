import { configureGlobal } from 'fast-check';
import { beforeEach } from 'vitest';
import { CONTENT_TAG, OWN_CONTENT_ADVICE } from './support/supplied-content.ts';

// A fixed seed makes property test failures reproducible. To try another seed, set the
// environment variable PROPERTY_SEED.
configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 1) });

beforeEach(({ task, onTestFailed }) => {
  if (task.tags?.includes(CONTENT_TAG))
    onTestFailed(() => {
      const error = task.result?.errors?.at(-1);
      if (error) error.message += `\n${OWN_CONTENT_ADVICE}`;
    });
});
