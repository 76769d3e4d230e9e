// Some quick tests need the content that comes with the project, which an owner may delete.

/** The tag of those tests. A browser test has it in its title, as `@content`. */
export const CONTENT_TAG = 'content';

const remedy = process.env['GITHUB_ACTIONS']
  ? 'set the repository variable OWN_CONTENT to true.'
  : 'run: npm run test:own-content';

export const OWN_CONTENT_ADVICE: string = `If you have changed, deleted or unpublished the supplied content, ${remedy}`;
