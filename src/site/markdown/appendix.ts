// An appendix is the reference text that follows the link to the next article, in folded sections.
import type { HastNode } from 'satteri';
import { hastElement, type HastContent, type HastElement } from './html.ts';

/** True for `<hr class="appendix" />`, with which an author starts the appendix. */
export const isAppendixRule = (node: HastNode): boolean =>
  node.type === 'element' &&
  node.tagName === 'hr' &&
  String(node.properties['className'] ?? node.properties['class']) === 'appendix';

/** A `<summary>` is a button, so its heading cannot also be a link to itself. */
function withoutSelfLink(heading: HastElement): HastElement {
  const href = `#${String(heading.properties['id'])}`;
  const children = heading.children.flatMap((child) =>
    child.type === 'element' && child.properties['href'] === href ? child.children : child,
  );
  return { ...heading, children };
}

/** Returns a row that shows only its heading until the reader opens it. */
export function fold(heading: HastContent, contents: readonly HastContent[]): HastElement {
  const title = heading.type === 'element' ? withoutSelfLink(heading) : heading;
  return hastElement('details', { class: 'fold' }, [
    hastElement('summary', {}, [title]),
    ...contents,
  ]);
}

/** Folds a chapter, which is a heading with the blocks below it. */
export function foldChapter([heading, ...blocks]: readonly HastContent[]): HastElement[] {
  const text = hastElement('section', { class: 'prose with-code' }, blocks);
  return heading ? [fold(heading, [text])] : [];
}
