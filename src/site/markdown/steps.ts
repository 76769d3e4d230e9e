import { defineHastPlugin, type HastNode } from 'satteri';
import { walk } from '#authoring';
import { DEFAULT_WALKTHROUGH_ID } from '#widgets/walkthrough/widget.ts';
import { hastElement, type HastContent, type HastElement } from './html.ts';

type Tag = Extract<HastContent, { type: 'mdxJsxFlowElement' }>;

const isTag = (node: HastNode, name: string): boolean =>
  node.type === 'mdxJsxFlowElement' && node.name === name;

const isCodeBlock = (node: HastContent | undefined): node is HastElement =>
  node?.type === 'element' &&
  node.tagName === 'div' &&
  node.children.some((child) => child.type === 'element' && child.tagName === 'pre');

const attribute = (name: string, value: string): Tag['attributes'][number] => ({
  type: 'mdxJsxAttribute',
  name,
  value,
});

const slot = (name: string, children: readonly HastContent[]): Tag => ({
  type: 'mdxJsxFlowElement',
  name: 'Fragment',
  attributes: [attribute('slot', name)],
  children: [...children],
});

/** Returns the attributes that tell a step which walkthrough it belongs to. */
function inheritedFrom({ attributes }: Tag): Tag['attributes'] {
  const named = (...names: string[]): Tag['attributes'] =>
    attributes.filter(
      (candidate) => candidate.type === 'mdxJsxAttribute' && names.includes(candidate.name),
    );
  const [id = attribute('id', DEFAULT_WALKTHROUGH_ID)] = named('id');
  return [id, ...named('scenario', 'stages')];
}

/** Removes a step's command and paragraph from the end of `blocks`, and returns them as its children. */
function takeContent(blocks: HastContent[]): HastContent[] {
  const takeIf = (matches: (node: HastContent) => boolean): HastContent[] => {
    const index = blocks.findLastIndex(({ type }) => type !== 'text');
    return blocks[index] && matches(blocks[index]) ? blocks.splice(index, 1) : [];
  };
  const [code] = takeIf(isCodeBlock);
  const text = takeIf((node) => node.type === 'element' && node.tagName === 'p');
  const [bar, ...command] = isCodeBlock(code) ? code.children : [];
  return bar?.type === 'element'
    ? [...text, slot('label', [hastElement('span', {}, bar.children)]), slot('command', command)]
    : text;
}

/** Returns the number that each item of a numbered list displays. */
function numbersOfItems(root: HastNode): ReadonlyMap<HastNode, number> {
  const entries = [...walk<HastNode>(root)].flatMap((list) => {
    if (list.type !== 'element' || list.tagName !== 'ol') return [];
    const items = list.children.filter(({ type }) => type === 'element');
    return items.map(
      (item, index) => [item, Number(list.properties['start'] ?? 1) + index] as const,
    );
  });
  return new Map(entries);
}

/** Moves each step's paragraph and command into its `<Step>`, which adds a button or output to them. */
export const stepsPlugin = defineHastPlugin({
  name: 'steps',
  after(root, context) {
    const blocks = root.children as readonly HastContent[];
    if (![...walk<HastNode>(root)].some((node) => isTag(node, 'Walkthrough'))) return;
    const numbers = numbersOfItems(root);
    let inherited: Tag['attributes'] = [];
    const rewrite = (
      parent: { children: readonly HastContent[] },
      step?: number,
    ): HastContent[] => {
      const result: HastContent[] = [];
      for (const node of parent.children) {
        if (node.type === 'element')
          result.push({ ...node, children: rewrite(node, numbers.get(node) ?? step) });
        else if (node.type === 'mdxJsxFlowElement' && node.name === 'Step') {
          const children = takeContent(result);
          const number = step === undefined ? [] : [attribute('number', String(step))];
          const attributes = [...node.attributes, ...inherited, ...number];
          result.push({ ...node, attributes, children });
        } else {
          if (isTag(node, 'Walkthrough')) inherited = inheritedFrom(node as Tag);
          result.push(node);
        }
      }
      return result;
    };
    context.replaceNode(root, { ...root, children: rewrite({ children: blocks }) });
  },
});
