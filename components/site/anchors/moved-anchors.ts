import { parse } from 'node-html-parser';

/** Maps each old anchor to its replacement: `#anchor` on the same page, or a link to another page. */
type MovedAnchors = Readonly<Record<string, string>>;

const OPENING_TAG = /<[a-z][\w-]*\s(?:"[^"]*"|[^">])*>/g;

const emptySpan = (id: string): string =>
  `<span class="moved-anchor" id="${id.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"></span>`;

/** Adds each old anchor to the element that replaces it, so that old links scroll there without JavaScript. */
export function addOldAnchorsToHtml(html: string, anchors: MovedAnchors): string {
  const entries = Object.entries(anchors);
  if (entries.length === 0) return html;
  return html.replace(OPENING_TAG, (tag) => {
    const id = tag.includes(' id=') ? parse(tag).firstElementChild?.id : undefined;
    if (!id) return tag;
    const moved = entries.filter(([, to]) => to === `#${id}` || to === `#${encodeURI(id)}`);
    return tag + moved.map(([from]) => emptySpan(from)).join('');
  });
}

/** Lists the old anchors whose section is now on another page. */
export function anchorsMovedToOtherPages(anchors: MovedAnchors): [from: string, to: string][] {
  return Object.entries(anchors).filter(([, to]) => !to.startsWith('#'));
}
