// Finds the parts of a post that the old site did not show to every reader.
import { maskCode } from '#authoring';
import type { ConversionResult, ImportWarning } from '../types.ts';

/** Matches a comment in Obsidian: `%% … %%`. One word could be a variable, so it stays and makes a draft. */
const OBSIDIAN_COMMENT = /(?<![\p{L}\p{N}%])%%(?!\w+%%)(?:[^%\n]+|\s[\s\S]*?)%%/gu;
/** Matches the start of a loop variable in a Windows batch file, such as `%%i` or `%%~ni`. */
const BATCH_VARIABLE = /^%%(?:~[a-z]|[a-z](?![\p{L}\p{N}'’]))/iu;

/** A nested block or an `else` does not match. It remains an unsupported tag, which makes a draft. */
const TEMPLATE_COMMENTS: readonly RegExp[] = [
  /\{%-?\s*comment\b(?:(?!\{%-?\s*comment\b)[\s\S])*?\{%-?\s*endcomment\s*-?%\}/g,
  /\{%-?\s*if\s+false\s*-?%\}(?:(?!\{%-?\s*(?:if|el))[\s\S])*?\{%-?\s*endif\s*-?%\}/g,
  /\{\{[<%]\s*comment\s*[>%]\}\}(?:(?!\{\{[<%]\s*comment\b)[\s\S])*?\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/g,
  // Liquid, Go templates, kramdown, and Nunjucks or Jinja.
  /\{%-?\s*#[\s\S]*?%\}|\{\{-?\s*\/\*[\s\S]*?\*\/\s*-?\}\}/g,
  /\{::comment\}[\s\S]*?\{:\/(?:comment)?\}|\{#(?:-?\s[\s\S]*?|[^{}]*)#\}/g,
];

/** Replaces each private comment. The text between two batch variables is not a comment. */
export function replaceAuthorComments(text: string, replace: (comment: string) => string): string {
  const rest = TEMPLATE_COMMENTS.reduce((each, comment) => each.replace(comment, replace), text);
  const isVariableAt = (index: number): boolean =>
    BATCH_VARIABLE.test(rest.slice(index, index + 4));
  return rest.replace(OBSIDIAN_COMMENT, (match, at: number) =>
    isVariableAt(at) && isVariableAt(at + match.length - 2) ? match : replace(match),
  );
}

/** The report quotes only the mark that opens a comment, because its text is private. */
export function removeAuthorComments(text: string): ConversionResult {
  const marks = new Set<string>();
  const changed = replaceAuthorComments(text, (comment) => {
    marks.add(/^[^\w\s]{2,3}(?:\s*(?:comment|if false))?/.exec(comment)?.[0] ?? '');
    return '';
  });
  const message = 'A private author comment was removed';
  return { text: changed, warnings: [...marks].map((detail) => ({ message, detail })) };
}

const HIDING_STYLE = String.raw`(?:display\s*:\s*['"]?none|visibility\s*:\s*['"]?hidden|line-through)`;
const HIDING_CLASS = String.raw`(?:is-hidden|hidden|hide|d-none|invisible)(?![\w-])`;

/** A script or a subscription can reveal such text, so only the author knows whether it is private. */
const HIDING_MARKUP = new RegExp(
  [
    String.raw`(?:<[a-z][^<>]*?|<style\b[^<]*?|\{:?\s*(?:[.#]|style=)[^{}]*?)${HIDING_STYLE}`,
    String.raw`(?:<[a-z][^<>]*?\sclass(?:Name)?=["'](?:[^"']*\s)?|\{:?(?:[^{}\n]*\s)?\.)${HIDING_CLASS}`,
    String.raw`<[a-z](?:"[^"]*"|[^<>"])*?\shidden(?=[\s=/>])|<template\b`,
    // The blocks that Ghost shows only to members, and those that WordPress hides.
    String.raw`<!--\s*kg-gated-block:begin nonMember:false|"blockVisibility":false`,
  ].join('|'),
  'gi',
);

/** Reports the markup that hid text, because the conversion keeps the text and drops the markup. */
export function hiddenTextWarnings(source: string): ImportWarning[] {
  // Indented HTML is not always code, so the indentation is removed.
  const { text } = maskCode(source.replaceAll(/^[ \t]+/gm, ''), false);
  const message =
    'The old site hid or struck out some text, which the article shows; delete it if it is private';
  return (text.match(HIDING_MARKUP) ?? []).map((detail) => ({ message, detail, makesDraft: true }));
}
