import { createHash } from 'node:crypto';

const REVISION_ATTRIBUTE = 'data-revision';

/**
 * Adds a content hash that identifies the page even if a host injects markup into it. Must be
 * called after all other changes to the page.
 */
export function addContentHashToPage(html: string): string {
  const revision = createHash('sha256').update(html).digest('base64url').slice(0, 12);
  return html.replace(/<html/i, (tag) => `${tag} ${REVISION_ATTRIBUTE}="${revision}"`);
}

/** Returns a page's revision, or undefined if it has none. */
export function readContentHashFromPage(html: string): string | undefined {
  return new RegExp(`<html ${REVISION_ATTRIBUTE}="([^"]+)"`, 'i').exec(html)?.[1];
}
