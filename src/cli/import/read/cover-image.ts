// Turns a post's cover image into the first image of its text.
import { scalarToString } from '../plain-text.ts';
import type { PostFrontMatter } from '../types.ts';
import { isPlainObject } from './front-matter.ts';
import { htmlToMarkdown } from './html-to-markdown.ts';

const COVER_KEYS = ['heroImage', 'coverImage', 'cover', 'image'];
/** The keys under which themes put the URL if the cover is a mapping. */
const URL_KEYS = ['src', 'image', 'path', 'url'];
/** A first heading is left out of the article if it repeats the title, so it has to stay first. */
const LEADING_HEADING = /^(?:\s*(?:#[ \t].*|.+\n=+[ \t]*)(?:\n|$))?/;

const escapeHtml = (value: unknown): string =>
  scalarToString(value).replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/** Returns an image with its caption as HTML. */
export const figureHtmlOf = (url: string, alt: unknown, captionHtml: string): string =>
  `<figure><img src="${escapeHtml(url)}" alt="${escapeHtml(alt)}"><figcaption>${captionHtml}</figcaption></figure>`;

/** Adds the cover image to a post's Markdown, and returns its front matter key and the details that it left out. */
export function withCoverImage(
  text: string,
  frontMatter: PostFrontMatter,
): { text: string; url?: string; coverKey?: string; droppedDetails?: readonly string[] } {
  for (const coverKey of COVER_KEYS) {
    const value = frontMatter[coverKey];
    const cover = isPlainObject(value) ? value : { src: value };
    const url = URL_KEYS.map((key) => cover[key]).find((each) => typeof each === 'string');
    if (!url) continue;
    const droppedDetails = Object.keys(cover)
      .filter((key) => ![...URL_KEYS, 'alt', 'caption'].includes(key))
      .map((key) => `${coverKey}.${key}`);
    const isInText = [`](${url}`, `src="${url}"`].some((image) => text.includes(image));
    if (isInText) return { text, coverKey, droppedDetails };
    const image = htmlToMarkdown(figureHtmlOf(url, cover['alt'], escapeHtml(cover['caption'])));
    return {
      text: text.replace(LEADING_HEADING, (heading) => `${heading}\n${image}\n\n`),
      url,
      coverKey,
      droppedDetails,
    };
  }
  return { text };
}
