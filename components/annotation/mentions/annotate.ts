// Marks, in an article's HTML, the diagram parts that each paragraph is about.
import { HTMLElement, TextNode, parse, type Node } from 'node-html-parser';
import type { PartName } from '#presentation';
import { markParts } from '../../simulation/diagram/mark-parts.ts';
import type { Mention, MentionFinder } from './phrases.ts';

/** A paragraph with more names than this is not about any of them in particular. */
const MAX_NAMES = 5;
const MAX_CHOSEN_SUBJECTS = 2;

/** The values that a live diagram leaves out while they are routine, such as a queue of 0. */
const VALUES: readonly PartName[] = [
  'copy queue',
  'replay queue',
  'copy status',
  'transport dumpster',
];

/** Matches the elements whose text does not belong to the paragraph around them. */
const NOT_PROSE = 'p, li, a, code, sup, svg, style, script, .static-diagram, [data-mention]';
const NO_FOCUS = 'figure, form, details, table, .predict';

/** Returns the name that a glossary term or an inline action stands for. */
function nameOfLink(link: HTMLElement, finder: MentionFinder): string | undefined {
  // A scripted run can be about another part than the target of its first action.
  const chosen = link.querySelector('[data-chosen-focus]')?.getAttribute('data-mention');
  const target = chosen ?? link.getAttribute('data-do')?.split(' ')[1];
  if (target) return target;
  if (!link.classList.contains('term')) return undefined;
  const term = link.getAttribute('href')?.split('#')[1]?.replaceAll('-', ' ') ?? '';
  return finder.find(term).find(({ length }) => length === term.length)?.name;
}

function wrapMentions(node: TextNode, mentions: readonly Mention[]): void {
  const parent = node.parentNode;
  if (!parent || mentions.length === 0) return;
  let html = node.rawText;
  for (const { name, index, length } of mentions.toReversed()) {
    const end = index + length;
    html = `${html.slice(0, index)}<span data-mention="${name}">${html.slice(index, end)}</span>${html.slice(end)}`;
  }
  const pieces = parse(html).childNodes;
  for (const piece of pieces) piece.parentNode = parent;
  parent.childNodes = parent.childNodes.flatMap((child) => (child === node ? pieces : child));
}

/** Marks the first mention of each name in an element's text, and returns the names. */
function markMentions(block: HTMLElement, finder: MentionFinder): readonly string[] {
  const names = new Set<string>();
  const visit = (node: Node): void => {
    if (node instanceof TextNode) {
      const firsts = finder
        .find(node.rawText)
        .filter(({ name }) => !names.has(name) && names.add(name));
      wrapMentions(node, firsts);
    } else if (node instanceof HTMLElement && !node.matches(NOT_PROSE)) {
      node.childNodes.forEach(visit);
    } else if (node instanceof HTMLElement && node.localName === 'a') {
      const name = nameOfLink(node, finder);
      if (name === undefined) return;
      node.setAttribute('data-mention', name);
      names.add(name);
    }
  };
  block.childNodes.forEach(visit);
  return [...names];
}

/** Marks the words for a subject: the author's, or else its first mention. An inline action has its own colour. */
function markSubject(block: HTMLElement, finder: MentionFinder, subject: string): void {
  const mentions = block.querySelectorAll('[data-mention]').filter((words) => {
    const isSamePart = finder.count([subject, words.getAttribute('data-mention') ?? '']) === 1;
    return isSamePart && words.closest('p, li') === block && !words.closest('.do');
  });
  const words =
    mentions.find((mention) => mention.hasAttribute('data-chosen-focus')) ?? mentions[0];
  words?.setAttribute('data-subject', '');
}

/** Returns an attribute of the block, or of a marker in its own text. */
function markerAttribute(block: HTMLElement, attribute: string): string | undefined {
  const markers = block.querySelectorAll(`[${attribute}]`);
  const marker = markers.find((candidate) => candidate.closest('p, li') === block) ?? block;
  return marker.getAttribute(attribute);
}

function noteValues(block: HTMLElement, names: readonly string[]): void {
  const values = VALUES.filter((value) => names.includes(value));
  if (values.length > 0) block.setAttribute('data-named-values', values.join());
}

/** A quiz highlights nothing, because that could give away its answer. */
function annotateQuiz(quiz: HTMLElement, finders: ReadonlyMap<string, MentionFinder>): void {
  const mentions =
    finders.get(quiz.getAttribute('data-selects-state') ?? '')?.find(quiz.text) ?? [];
  noteValues(
    quiz,
    mentions.map(({ name }) => name),
  );
}

function annotateBlock(block: HTMLElement, finder: MentionFinder): void {
  const mentioned = markMentions(block, finder);
  const chosen = markerAttribute(block, 'data-chosen-focus')?.split(',');
  noteValues(block, [...mentioned, ...(chosen ?? [])]);
  const names = chosen ?? (finder.count(mentioned) > MAX_NAMES ? [] : mentioned);
  if (names.length === 0) return;
  const subjects = names.slice(0, chosen ? MAX_CHOSEN_SUBJECTS : 1);
  block.setAttribute('data-about', names.join());
  block.setAttribute('data-subjects', subjects.join());
  for (const subject of subjects) markSubject(block, finder, subject);
}

function annotateScene(scene: HTMLElement, finders: ReadonlyMap<string, MentionFinder>): void {
  const sceneFigure = scene.querySelector('.scene-figure > figure')?.id;
  for (const quiz of scene.querySelectorAll('.predict')) annotateQuiz(quiz, finders);
  let figure = sceneFigure;
  for (const block of scene.querySelectorAll('h2, h3, p, li')) {
    if (block.matches('h2, h3')) figure = sceneFigure;
    if (block.matches('h2, h3') || block.closest(NO_FOCUS)) continue;
    figure = markerAttribute(block, 'data-selects-state') ?? figure;
    const finder = finders.get(figure ?? '');
    if (finder) annotateBlock(block, finder);
  }
}

/**
 * Gives each paragraph beside a cluster diagram the names that it mentions, and applies the focus
 * of static diagrams.
 * @param finders a finder for each simulation, by ID
 */
export function annotateMentions(
  root: HTMLElement,
  finders: ReadonlyMap<string, MentionFinder>,
): void {
  // A figure such as the sequence view runs a simulation but does not draw the cluster.
  const drawn = [...finders].filter(([id]) =>
    root.getElementById(id)?.querySelector('.diagram-area > .cluster-diagram'),
  );
  for (const scene of root.querySelectorAll('.scene')) annotateScene(scene, new Map(drawn));
  for (const diagram of root.querySelectorAll('.cluster-diagram[data-focus]')) {
    const focus = diagram.getAttribute('data-focus')?.split(',') ?? [];
    // A step of a procedure names exactly the parts to highlight.
    markParts(diagram, focus, diagram.closest('.step-still') ? focus : undefined);
  }
}
