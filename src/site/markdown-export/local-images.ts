import { htmlToHast } from 'satteri';
import { isJsxElement, walk, type MdxNode } from '#authoring';
import { COMMENT_OR_TAG } from './html-urls.ts';

const isLocalUrl = (url: unknown): boolean =>
  typeof url === 'string' && !/^(?:\/|[a-z]+:)/i.test(url);

function descriptionOf(alt: unknown, title: unknown): string {
  const description = [typeof alt === 'string' && alt.replace(/\.$/, ''), title]
    .filter((part) => typeof part === 'string' && part !== '')
    .join('. ')
    .replaceAll(/\s+/g, ' ');
  return description === '' ? 'Image' : `Image: ${description}`;
}

/**
 * Describes a local `<img>` in HTML, because Markdown is not parsed inside an HTML block. Character
 * references are the only escapes that work both there and in a paragraph.
 */
function describeImageElement(
  { src, alt, title }: Readonly<Record<string, unknown>>,
  isInLink: boolean,
): string | undefined {
  if (!isLocalUrl(src)) return undefined;
  const text = descriptionOf(alt, title).replaceAll(
    /[&\\[\]<*_`|]/g,
    (character) => `&#${character.charCodeAt(0)};`,
  );
  return isInLink ? text : `<a href="./">${text}</a>`;
}

/** Returns a function that replaces local images in consecutive pieces of raw HTML. */
function createHtmlImageReplacer(): (html: string, isInMarkdownLink: boolean) => string {
  // In a paragraph, each tag is a separate piece, so a link can start in an earlier one.
  let isInHtmlLink = false;
  return (html, isInMarkdownLink) =>
    html.replace(COMMENT_OR_TAG, (tag, slash: string | undefined, name: string = '') => {
      if (/^a$/i.test(name)) isInHtmlLink = slash === '' && /\shref\s*=/i.test(tag);
      if (!/^img$/i.test(name)) return tag;
      const image = [...walk(htmlToHast(tag, { fragment: true }))].find(
        (node) => node.type === 'element',
      );
      return describeImageElement(image?.properties ?? {}, isInHtmlLink || isInMarkdownLink) ?? tag;
    });
}

/**
 * Returns the replacement for each local image, and for each raw HTML node that contains one. The
 * build publishes these images only under hashed names, so the export describes the image and links
 * to the page that shows it. Links cannot be nested, so a linked image becomes the link's text.
 */
export function describeLocalImages(tree: MdxNode): ReadonlyMap<MdxNode, string> {
  const nodes = [...walk(tree)];
  const links = nodes.filter(({ type, name }) => type.startsWith('link') || name === 'a');
  const linked = new Set(links.flatMap((link) => [...walk(link)]));
  const definitions = nodes.filter(({ type }) => type === 'definition');
  const replaceHtmlImages = createHtmlImageReplacer();
  const replacementOf = (node: MdxNode): string | undefined => {
    if (node.type === 'html') {
      const html = replaceHtmlImages(node.value ?? '', linked.has(node));
      return html === node.value ? undefined : html;
    }
    if (isJsxElement(node) && node.name === 'img') {
      const attributes = (node.attributes ?? []).map(
        ({ name = '', value }) => [name, value] as const,
      );
      return describeImageElement(Object.fromEntries(attributes), linked.has(node));
    }
    if (!node.type.startsWith('image')) return undefined;
    const { url, title } =
      definitions.find(({ identifier }) => identifier === node.identifier) ?? node;
    if (!isLocalUrl(url)) return undefined;
    const text = descriptionOf(node.alt, title).replaceAll(/[\\[\]<*_`|]/g, String.raw`\$&`);
    return linked.has(node) ? text : `[${text}](./)`;
  };
  return new Map(
    nodes.flatMap((node) => {
      const replacement = replacementOf(node);
      return replacement === undefined ? [] : [[node, replacement] as const];
    }),
  );
}
