import { posix } from 'node:path';
import { findPathIgnoringUnicodeForm, type ContentFolder } from '../../content-files.ts';
import type { Problem } from '../../problems.ts';
import { readSiteSettings } from '../../site-settings.ts';
import { canEmbed, DIRECTIVE_BY_TAG, isArticleRelative } from './embedded-media.ts';
import { findOpeningTags } from '../html.ts';
import { explainInvalidImageFile } from './image-files.ts';
import { locationOfNode, referencedLabelsIn, walk, type MdxNode } from '../mdx.ts';
import { scriptCautionFor } from '../links/site-files.ts';
import type { ArticleFile } from '../types.ts';

type ProblemMessage = Pick<Problem, 'message' | 'isWarning'>;

/** Escapes the percent signs in a URL if they are not valid percent-encoding. */
export function escapeInvalidPercentSigns(url: string): string {
  try {
    decodeURI(url);
    return url;
  } catch {
    return url.replaceAll('%', '%25');
  }
}

/** Converts a URL to a file path, without its query, fragment and percent-encoding. */
export const filePathOf = (url: string): string =>
  decodeURI(escapeInvalidPercentSigns(url.replace(/[?#].*$/, ''))).replaceAll('\\', '/');

/** Explains why an element such as `<video>` or `<iframe>` will not show its file. */
function explainFailedEmbed(
  name: string,
  url: string | undefined,
  content: ContentFolder,
): string | undefined {
  const directive = DIRECTIVE_BY_TAG.get(name);
  if (directive === undefined)
    return `<${name}> is not supported and is shown as a link; replace it with a link that has descriptive text`;
  if (url === undefined) return undefined;
  if (isArticleRelative(url))
    return `<${name}> cannot load "${url}" and is shown as a link; put the file in the "public" folder${scriptCautionFor(url)}, and start its path with a slash`;
  const isLocal = /^\/(?!\/)/.test(url);
  if (!canEmbed(name, url, readSiteSettings(content).settings.allowedSources))
    return `<${name}> is blocked by the security policy and is shown as a link; to load it, add ${isLocal ? 'self' : 'its site'} to "${directive}" under "allowedSources" in content/site.yaml`;
  const path = `public${filePathOf(url)}`;
  return isLocal && name !== 'iframe' && !findPathIgnoringUnicodeForm(content.root, path)
    ? `cannot find "${url}"; save the file as ${path}${scriptCautionFor(path)}`
    : undefined;
}

/** Explains why the local image at a URL cannot be shown or linked to. */
export function explainInvalidImage(
  url: string,
  file: ArticleFile,
  { root }: ContentFolder,
): string | undefined {
  const path = filePathOf(url);
  const folder = path.startsWith('/') ? 'public' : posix.dirname(file.path);
  return explainInvalidImageFile(root, posix.join(folder, path), url, `the ${file.kind}`);
}

function imageMessages(url: string, file: ArticleFile, { root }: ContentFolder): ProblemMessage[] {
  if (/^data:/i.test(url)) return [];
  if (/^(?:[a-z]+:)?\/\//i.test(url)) {
    if (canEmbed('img', url, readSiteSettings({ root }).settings.allowedSources)) return [];
    const message = `the site does not load external images, so "${url}" is shown as a link; save the image in the same folder as the ${file.kind}${scriptCautionFor(url)}`;
    return [{ message, isWarning: true }];
  }
  const message = explainInvalidImage(url, file, { root });
  return message === undefined ? [] : [{ message }];
}

/** Checks the `src` of an image, and warns about embedded media and `style` attributes. */
function elementMessages(
  name: string,
  attributes: ReadonlyMap<string, string>,
  file: ArticleFile,
  content: ContentFolder,
): ProblemMessage[] {
  const messages: ProblemMessage[] = [];
  const src = attributes.get('src') ?? attributes.get('data');
  if (name === 'img' && src !== undefined) messages.push(...imageMessages(src, file, content));
  if (/^(?:iframe|video|audio|source|embed|object|script)$/.test(name)) {
    const message = explainFailedEmbed(name, src, content);
    if (message) messages.push({ message, isWarning: true });
  }
  if (attributes.has('style') && !/^[A-Z]/.test(name)) {
    const message = 'the site removes "style" attributes from the text; use a class instead';
    messages.push({ message, isWarning: true });
  }
  return messages;
}

function nodeMediaProblems(node: MdxNode, file: ArticleFile, content: ContentFolder) {
  const location = locationOfNode(file, node);
  if (node.type === 'image' && node.url !== undefined) {
    return imageMessages(node.url, file, content).map((message) => ({ ...location, ...message }));
  }
  return findOpeningTags(node).flatMap(({ name, attributes, position }) =>
    elementMessages(name, attributes, file, content).map((message) => ({
      ...locationOfNode(file, { position }),
      ...message,
    })),
  );
}

/** Reports missing images, and HTML that the built site would not display as written. */
export function mediaProblems(tree: MdxNode, file: ArticleFile, content: ContentFolder): Problem[] {
  const imageLabels = referencedLabelsIn(tree, 'imageReference');
  return [...walk(tree)].flatMap((node): Problem[] => {
    if (node.type !== 'definition' || !imageLabels.has(node.identifier))
      return nodeMediaProblems(node, file, content);
    const problems = nodeMediaProblems({ ...node, type: 'image' }, file, content);
    // The build reads only images with a relative path, so the others cannot stop it.
    return isArticleRelative(node.url ?? '')
      ? problems
      : problems.map((problem) => ({ ...problem, isWarning: true }));
  });
}
