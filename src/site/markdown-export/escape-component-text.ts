import { escapeText, transformOutsideCodeFences } from '#authoring';
import type { WidgetUsage } from '#widgets/widget.ts';

/** The attributes that a page shows as plain text. */
const TEXT_ATTRIBUTES = new Set([
  'caption',
  'title',
  'says',
  'question',
  'right',
  'wrong',
  'because',
]);
/** Matches an escape or a code span, or else captures the start of an HTML tag. */
const TAG_START = /\\.|`[^`\n]*`|(<)(?=[a-z/!?])/gi;
/** A noncharacter that stands for "<" in a component's children, where the author may use HTML. */
const AUTHORS_BRACKET = '\uFDD0';

/** Converts a component so that its attributes, and the names from its scenario, do not become markup. */
export function withTextEscaped(
  usage: WidgetUsage,
  toMarkdown: (usage: WidgetUsage) => string,
): string {
  const attributes = Object.entries(usage.attributes).map(
    ([name, value]) =>
      [name, value && TEXT_ATTRIBUTES.has(name) ? escapeText(value) : value] as const,
  );
  const markdown = toMarkdown({
    ...usage,
    attributes: Object.fromEntries(attributes),
    childrenMarkdown: usage.childrenMarkdown.replaceAll('<', AUTHORS_BRACKET),
  });
  return transformOutsideCodeFences(markdown, (prose) =>
    prose.replaceAll(TAG_START, (match, bracket?: string) => (bracket ? '\\<' : match)),
  ).replaceAll(AUTHORS_BRACKET, '<');
}
