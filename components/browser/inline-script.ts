import { minifySync } from 'rolldown/utils';

/** Minifies the source of an inline script, which Astro would otherwise leave as it is. */
export function minifyInlineScript(source: string): string {
  const { code, errors } = minifySync('inline.js', source);
  if (errors[0]) throw new Error(`An inline script is invalid: ${errors[0].message}`);
  return code;
}
