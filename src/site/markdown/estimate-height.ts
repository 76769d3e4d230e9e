import type { HastNode } from 'satteri';

// Typical sizes in the text column beside the stage, in pixels.
const CHARACTERS_PER_LINE = 58;
const LINE = 31;
const HEADING = 90;
const PARAGRAPH_GAP = 20;
const TABLE_ROW = 60;
const CODE_BLOCK = 130;
const PICTURE = 300;

const childrenOf = (node: HastNode): readonly HastNode[] =>
  'children' in node ? node.children : [];

const lengthOf = (node: HastNode): number =>
  node.type === 'text'
    ? node.value.trim().length
    : childrenOf(node).reduce((sum, child) => sum + lengthOf(child), 0);

function heightOf(node: HastNode): number {
  const children = childrenOf(node);
  // A component without text, such as `<Still>`, draws a picture or a table.
  if (node.type === 'mdxJsxFlowElement' && children.length === 0) return PICTURE;
  const tagName = node.type === 'element' ? node.tagName : '';
  if (/^h\d$/.test(tagName)) return HEADING;
  if (tagName === 'tr') return TABLE_ROW;
  if (tagName === 'pre') return CODE_BLOCK;
  if (tagName === 'img') return PICTURE;
  const text = Math.ceil(lengthOf(node) / CHARACTERS_PER_LINE) * LINE;
  const gap = tagName === 'p' ? PARAGRAPH_GAP : 0;
  const contents = children.filter(({ type }) => type !== 'text');
  return /^(?:p|li)$/.test(tagName)
    ? gap + Math.max(text, estimateHeight(contents))
    : estimateHeight(contents);
}

/** Estimates how tall blocks are on a laptop screen, in pixels. The build has no browser to ask. */
export function estimateHeight(blocks: readonly HastNode[]): number {
  return blocks.reduce((sum, block) => sum + heightOf(block), 0);
}
