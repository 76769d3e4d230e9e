import { all, hasStage, isVisible } from './page.ts';
import { failed, quote } from './report.ts';

export const scrollsSideways = ({ scrollWidth, clientWidth }: Element): boolean =>
  scrollWidth > clientWidth;

/** Lists the ways in which the text does not fit its column. */
export function textProblems(): string[] {
  const leftEdgeOf = (block: Element): number => Math.round(block.getBoundingClientRect().x);
  const blocks = all('h1, :is(.prose:not(.ending), .scene-text) > :is(h2, h3, p)').filter(
    isVisible,
  );
  const [column] = blocks.map(leftEdgeOf);
  return [
    ...failed({ 'the page scrolls sideways': !scrollsSideways(document.documentElement) }),
    ...all(hasStage() ? '.command pre' : '.table[data-narrow]')
      .filter(scrollsSideways)
      .map((block) => `${quote(block)} is cut off`),
    ...blocks
      .filter((block) => leftEdgeOf(block) !== column)
      .map((block) => `${quote(block)} is not in line with the title`),
  ];
}
