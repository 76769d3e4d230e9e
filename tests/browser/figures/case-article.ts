// Writes the fixture articles for the cases in `cases.ts`.
import { WIDGETS } from '#widgets';
import type { Widget } from '#widgets/widget.ts';
import { FIGURE_CASES, STATIC_FIGURES, type FigureCase } from './cases.ts';

export const STATIC_FIGURES_SLUG = 'static-figures';
export const slugOfCase = (id: string): string => `figure-${id}`;

export const componentOf = (tag: string): string => tag.split(' ')[0] ?? '';
export const definitionOf = (tag: string): Widget =>
  WIDGETS[componentOf(tag) as keyof typeof WIDGETS];

function figureSource(tag: string, id?: string): string {
  const { required, optional } = definitionOf(tag);
  const idAttribute = id && 'id' in optional ? ` id="${id}"` : '';
  return `<${tag}${idAttribute}${'caption' in required ? ' caption="The figure."' : ''} />`;
}

/** Each paragraph begins with its number, by which the tests find it. */
function paragraphsOf(
  id: string,
  { cue = `Adjust figure="${id}"`, states = [] }: FigureCase,
): string[] {
  const name = componentOf(cue);
  return states.map(([attributes], index) => {
    const start = `Paragraph ${index} describes a state of the figure, and is long enough to wrap.`;
    if (name === 'Show') return `<${cue} ${attributes} />\n${start}`;
    if (name === 'Step') return `${start}\n\n<${cue} ${attributes} />`;
    return `${start} You can <${cue} ${attributes}>select state ${index}</${name}>.`;
  });
}

/** Lets the last paragraph about a figure scroll to the top of the window. */
const CLOSING_TEXT = Array.from({ length: 8 }, () => 'This text follows the figure. '.repeat(4));

export function article(slug: string, blocks: readonly string[]): [path: string, source: string] {
  const frontMatter = `---\ntitle: ${slug}\ndescription: A case for ${slug}.\ndate: 2000-01-01\n---`;
  const source = [frontMatter, 'An introduction.', '## The case', ...blocks, ...CLOSING_TEXT];
  return [`content/articles/${slug}.mdx`, source.join('\n\n')];
}

/** A figure follows its first paragraph, so that its static version shows the first state. */
function blocksOf(id: string, figure: FigureCase): string[] {
  // A step needs its walkthrough above it.
  const position = figure.cue?.startsWith('Step') ? 0 : 1;
  const blocks = paragraphsOf(id, figure).toSpliced(position, 0, figureSource(figure.tag, id));
  return [...blocks, figure.text ?? ''];
}

export const caseArticles = (): [path: string, source: string][] => [
  ...Object.entries(FIGURE_CASES).map(([id, figure]) =>
    article(slugOfCase(id), blocksOf(id, figure)),
  ),
  article(
    STATIC_FIGURES_SLUG,
    STATIC_FIGURES.map((tag) => figureSource(tag)),
  ),
];
