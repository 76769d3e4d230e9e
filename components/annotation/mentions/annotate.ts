// Marks, in an article's HTML, the diagram parts that each paragraph is about.
import { HTMLElement, TextNode, parse, type Node } from 'node-html-parser';
import type { Mentions } from '#authoring';
import type { PartName } from '#presentation';
import { highlightedNamesOf } from '../../article/stage/highlighted-names.ts';
import { findFigure } from '../find-figure.ts';
import { markParts } from '../../shared/diagram/mark-parts.ts';
import { figureOfScene, selectsState, type Marker } from '../markers.ts';
import type { Mention, MentionFinder } from './phrases.ts';

/** A paragraph with more names than this is not about any of them in particular. */
const MAX_NAMES = 5;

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
  const chosen = link.querySelector('[data-mention]')?.getAttribute('data-mention');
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

/** Marks the words for a name: the author's, or else its first mention. An inline action has its own colour. */
function highlightWords(block: HTMLElement, finder: MentionFinder, name: string): void {
  const mentions = block.querySelectorAll('[data-mention]').filter((words) => {
    const isSamePart = finder.count([name, words.getAttribute('data-mention') ?? '']) === 1;
    return isSamePart && words.closest('p, li') === block && !words.closest('.do');
  });
  const words = mentions.find((mention) => mention.matches('span[data-cue]')) ?? mentions[0];
  words?.setAttribute('data-highlight', '');
}

const valuesAmong = (names: readonly string[]): string[] =>
  VALUES.filter((value) => names.includes(value));

function annotateBlock(
  block: HTMLElement,
  finder: MentionFinder,
  chosen: readonly string[] | undefined,
): Mentions {
  const mentioned = markMentions(block, finder);
  const names = finder.count(mentioned) > MAX_NAMES ? [] : mentioned;
  const mentions = chosen ? { focus: chosen } : { names };
  for (const name of highlightedNamesOf(mentions)) highlightWords(block, finder, name);
  return { ...mentions, values: valuesAmong([...mentioned, ...(chosen ?? [])]) };
}

/**
 * Marks the names in each paragraph beside a cluster diagram, and returns the parts that it is about.
 * @param finders a finder for each simulation, by ID
 */
export function annotateMentions(
  root: HTMLElement,
  markers: readonly Marker[],
  finders: ReadonlyMap<string, MentionFinder>,
): ReadonlyMap<HTMLElement, Mentions> {
  // A figure such as the sequence view runs a simulation but does not draw the cluster.
  const drawn = new Map(
    [...finders].filter(([id]) =>
      findFigure(root, id)?.querySelector('.diagram-area > .cluster-diagram'),
    ),
  );
  const mentions = new Map<HTMLElement, Mentions>();
  // A quiz highlights nothing, because that could give away its answer.
  for (const { cue, block } of markers.filter((marker) => marker.cue.kind === 'quiz')) {
    const found = drawn.get(cue.figure)?.find(block.text) ?? [];
    mentions.set(block, { values: valuesAmong(found.map(({ name }) => name)) });
  }
  const markersByBlock = Map.groupBy(markers, ({ element }) => element.closest('p, li'));
  let figure: string | undefined;
  for (const block of root.querySelectorAll('.scene, .scene :is(h2, h3, p, li)')) {
    if (!block.matches('p, li')) figure = figureOfScene(block.closest('.scene'))?.id;
    if (!block.matches('p, li') || block.closest(NO_FOCUS)) continue;
    const own = markersByBlock.get(block) ?? [];
    // A tag inside a waterfall's step has the last word over the step.
    const states = own.filter(selectsState);
    figure = (states.find(({ element }) => element !== block) ?? states[0])?.cue.figure ?? figure;
    const finder = drawn.get(figure ?? '');
    const chosen = own.find(({ cue }) => cue.focus)?.cue.focus;
    if (finder) mentions.set(block, annotateBlock(block, finder, chosen));
  }
  return mentions;
}

/** Applies the focus of static diagrams. */
export function markStaticDiagrams(root: HTMLElement): void {
  for (const diagram of root.querySelectorAll('.cluster-diagram[data-focus]')) {
    const focus = diagram.getAttribute('data-focus')?.split(',') ?? [];
    // A step of a procedure names exactly the parts to highlight.
    markParts(diagram, focus, diagram.closest('.step-still') ? focus : undefined);
  }
}
