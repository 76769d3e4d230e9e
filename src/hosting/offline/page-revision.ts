import { hash } from 'node:crypto';

/**
 * Adds a content hash that identifies the page even if a host injects markup into it. Call it after
 * all other changes to the page.
 */
export function addRevision(html: string): string {
  const revision = hash('sha256', html, 'base64url').slice(0, 12);
  return html.replace(/<html/i, (tag) => `${tag} data-revision="${revision}"`);
}

export function revisionOf(html: string): string | undefined {
  return /<html data-revision="([^"]+)"/i.exec(html)?.[1];
}
