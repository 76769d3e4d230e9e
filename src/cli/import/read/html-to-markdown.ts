import { slug } from 'github-slugger';
import { defaultHandlers, toMdast, type Handle, type State } from 'hast-util-to-mdast';
import { gfmToMarkdown } from 'mdast-util-gfm';
import { toMarkdown } from 'mdast-util-to-markdown';
import { htmlToHast } from 'satteri';
import { safeDecodeUrl, walk } from '#authoring';
import { inlineMarkdownToHtml, replaceIframesWithLinks } from '../text/html-tags.ts';

type Element = Parameters<Handle>[1];
type Content = Element['children'][number];
type Nodes = Parameters<typeof toMarkdown>[0];
type Result = ReturnType<Handle>;

const serialiseMarkdown = (tree: Nodes): string =>
  toMarkdown(tree, { extensions: [gfmToMarkdown()], bullet: '-', rule: '-' });

const classesOf = ({ properties }: Element): string => [properties['className']].flat().join(' ');

const isElement = (node: Content): node is Element => node.type === 'element';

const isCaption = (node: Content): node is Element =>
  isElement(node) &&
  (node.tagName === 'figcaption' || /\bwp-caption-(?:text|dd)\b/.test(classesOf(node)));

function findDescendants(node: Element, isWanted: (child: Content) => child is Element): Element[] {
  return node.children.flatMap((child) => {
    if (isWanted(child)) return [child];
    return isElement(child) ? findDescendants(child, isWanted) : [];
  });
}

const isImage = (node: Content): node is Element => isElement(node) && node.tagName === 'img';

const html = (value: string): Nodes => ({ type: 'html', value });

/** Returns HTML that stays in the same paragraph as the text around it. */
const phrasingHtml = (value: string): Nodes =>
  ({ type: 'html', value, data: { hName: 'span' } }) as Nodes;

/** Returns an element's content as one line of HTML, for places where Markdown is not parsed. */
function inlineHtml(state: State, node: Element): string {
  const paragraph = { type: 'paragraph', children: state.all(node) } as Nodes;
  return inlineMarkdownToHtml(serialiseMarkdown(paragraph)).replaceAll(/\s*\n\s*/g, ' ');
}

/**
 * Converts an image with a caption. A plain caption becomes the image title, which the site shows
 * below the image. A caption with links or emphasis stays in a `<figcaption>`.
 */
const figure: Handle = (state, node) => {
  if (node.tagName !== 'figure' && !/\bwp-caption\b/.test(classesOf(node))) {
    return defaultHandlers[node.tagName === 'dl' ? 'dl' : 'div']?.(state, node) ?? state.all(node);
  }
  const captions = findDescendants(node, isCaption);
  const images = findDescendants(node, isImage);
  const caption = captions[0];
  const imageElement = images[0];
  if (!caption || !imageElement || captions.length + images.length > 2) return state.all(node);
  const imageNode = defaultHandlers['img']?.(state, imageElement) as Nodes | undefined;
  const captionHtml = inlineHtml(state, caption);
  if (!imageNode || captionHtml === '') return state.all(node);
  const isPlain = !/[<&]/.test(captionHtml);
  const image = { ...imageNode, ...(isPlain ? { title: captionHtml.replaceAll('"', '’') } : {}) };
  const paragraph = { type: 'paragraph', children: [image] } as Nodes;
  if (isPlain) return paragraph as Result;
  return [
    html('<figure>'),
    paragraph,
    html(`<figcaption>${captionHtml}</figcaption>\n</figure>`),
  ] as Result;
};

/** Converts a code block, taking its language from syntax highlighter markup if present. */
const pre: Handle = (state, node) => {
  const code = defaultHandlers['pre']?.(state, node);
  const languageCandidates = [
    node.properties['lang'],
    /\bbrush:\s*(\w+)/.exec(classesOf(node))?.[1],
  ];
  const lang = languageCandidates.find((value) => typeof value === 'string');
  return (lang === undefined ? code : { ...code, lang }) as Result;
};

/** Keeps tags that have no Markdown equivalent but affect the meaning, as in 10<sup>6</sup>. */
const keepAsHtml: Handle = (state, node) => {
  const { title } = node.properties;
  const titleAttribute =
    typeof title === 'string' ? ` title="${title.replaceAll('"', '&quot;')}"` : '';
  const openingTag = `<${node.tagName}${titleAttribute}>`;
  const closingTag = `</${node.tagName}>`;
  return [phrasingHtml(openingTag), ...state.all(node), phrasingHtml(closingTag)] as Result;
};

/** Converts a link. A link without an `href` becomes plain text. */
const a: Handle = (state, node) =>
  node.properties['href'] === undefined
    ? state.all(node)
    : (defaultHandlers['a']?.(state, node) as Result);

const textOf = (node: Content): string =>
  [...walk(node)].map((each) => (each.type === 'text' ? each.value : '')).join('');

/** Keeps a style sheet, so that `neutraliseCode` reports its removal. */
const style: Handle = (_state, node) => html(`<style>${textOf(node)}</style>`) as Result;

/** Keeps a script, so that `neutraliseCode` reports it and turns it into text. */
const script: Handle = (_state, node) => {
  const { src } = node.properties;
  const attribute = typeof src === 'string' ? ` src="${src.replaceAll('"', '&quot;')}"` : '';
  return html(`<script${attribute}>${textOf(node)}</script>`) as Result;
};

/** True if an element's anchor goes at the start of its text instead of before the element. */
const holdsAnchor = ({ tagName }: Element): boolean =>
  /^(?:h[1-6]|p|li|d[dt]|t[dhr]|thead|tbody|tfoot|figcaption|summary)$/.test(tagName);

function prependToText(node: Element, marker: Element): void {
  const first = node.children.find((child) => isElement(child) || textOf(child).trim() !== '');
  if (first && isElement(first) && holdsAnchor(first)) prependToText(first, marker);
  else node.children.unshift(marker);
}

/** Adds an `<anchor>` marker for each ID that the post links to, because Markdown has no IDs. */
function markLinkedAnchors(root: Element): void {
  const elements = [...walk<Content>(root)].filter(isElement);
  const linkedIds = new Set(
    elements.map(({ properties }) => safeDecodeUrl(String(properties['href']).split('#')[1] ?? '')),
  );
  for (const parent of [root, ...elements]) {
    parent.children = parent.children.flatMap((child) => {
      if (!isElement(child)) return child;
      const { tagName, properties } = child;
      const id = [properties['id'], tagName === 'a' && properties['name']].find(
        (name) => typeof name === 'string' && name !== '' && linkedIds.has(name),
      );
      const isGenerated = /^h[2-6]$/.test(tagName) && id === slug(textOf(child).trim());
      if (typeof id !== 'string' || isGenerated) return child;
      const marker: Element = {
        type: 'element',
        tagName: 'anchor',
        properties: { target: id },
        children: [],
      };
      if (!holdsAnchor(child)) return [marker, child];
      prependToText(child, marker);
      return child;
    });
  }
}

const anchor: Handle = (state, node) => {
  const { target } = node.properties;
  if (typeof target !== 'string') return state.all(node);
  return phrasingHtml(`<span id="${target.replaceAll('"', '&quot;')}"></span>`) as Result;
};

/** Converts a collapsible section. Its summary stays as one line of HTML. */
const details: Handle = (state, node) => {
  const isSummary = (child: Content): child is Element =>
    isElement(child) && child.tagName === 'summary';
  const summary = node.children.find(isSummary);
  const rest = { ...node, children: node.children.filter((child) => child !== summary) };
  const summaryHtml = summary ? `<summary>${inlineHtml(state, summary)}</summary>` : '';
  return [
    html(`<details>\n${summaryHtml}`.trimEnd()),
    ...state.toFlow(state.all(rest)),
    html('</details>'),
  ] as Result;
};

const inlineTagHandlers = Object.fromEntries(
  ['abbr', 'acronym', 'ins', 'kbd', 'mark', 'sub', 'sup', 'u'].map((name) => [name, keepAsHtml]),
);

/** Converts newlines in a text node to hard line breaks. */
function splitAtNewlines(node: Nodes): Nodes[] {
  if (node.type !== 'text') return [node];
  return node.value
    .split('\n')
    .flatMap((value, index): Nodes[] => [
      ...(index > 0 ? [{ type: 'break' } as const] : []),
      ...(value === '' ? [] : [{ type: 'text', value } as const]),
    ]);
}

/** Removes line breaks at the edges of paragraphs and replaces those in headings with spaces. */
function normaliseBreaks(node: Nodes, keepsNewlines: boolean): Nodes {
  if (!('children' in node)) return node;
  const children = (node.children as readonly Nodes[])
    .flatMap((child) => (keepsNewlines ? splitAtNewlines(child) : [child]))
    .map((child) => normaliseBreaks(child, keepsNewlines));
  if (node.type === 'paragraph' || node.type === 'heading') {
    const isEmpty = (child: Nodes | undefined): boolean =>
      child?.type === 'break' || (child?.type === 'text' && child.value.trim() === '');
    while (isEmpty(children.at(-1))) children.pop();
    while (isEmpty(children[0])) children.shift();
  }
  const space: Nodes = { type: 'text', value: ' ' };
  const isOneLine = node.type === 'heading';
  const normalisedChildren = children.map((child) =>
    isOneLine && child.type === 'break' ? space : child,
  );
  return { ...node, children: normalisedChildren } as Nodes;
}

/** Converts HTML to Markdown. With `hasBreaks`, newlines become line breaks, as in WordPress. */
export function htmlToMarkdown(text: string, hasBreaks = false): string {
  const root = htmlToHast(replaceIframesWithLinks(text), { fragment: true }) as unknown as Element;
  markLinkedAnchors(root);
  const tree = toMdast(root, {
    newlines: hasBreaks,
    // Text is escaped only inside a block, so wrap any bare text in a paragraph.
    nodeHandlers: {
      root: (state, node) => ({ type: 'root', children: state.toFlow(state.all(node)) }),
    },
    handlers: {
      ...inlineTagHandlers,
      a,
      anchor,
      figure,
      pre,
      script,
      style,
      details,
      div: figure,
      dl: figure,
    },
  });
  return serialiseMarkdown(normaliseBreaks(tree, hasBreaks));
}
