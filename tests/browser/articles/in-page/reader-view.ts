// Readability is the library behind Firefox's Reader View.
import { Readability } from '@mozilla/readability';
import { all } from './page.ts';
import { quote } from './report.ts';

const TEXT_BLOCK =
  '.prose :is(h2, h3, h4, p, li, pre, td):not(figure *, .scene-caption, [aria-hidden] *, :has(p, div))';

const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

/** The page's security policy would report a copy of an inline style as an error. */
const parse = (html: string): Document =>
  new DOMParser().parseFromString(
    html.replaceAll(/<style.*?<\/style>| style="[^"]*"/gs, ''),
    'text/html',
  );

/** Lists the blocks of the served page that reader view leaves out of the hydrated one. */
export async function missingFromReaderView(): Promise<string[]> {
  const served = parse(await (await fetch(location.href)).text());
  const article = new Readability(parse(document.documentElement.outerHTML)).parse();
  const kept = withoutSpaces(article?.textContent ?? '');
  return all(TEXT_BLOCK, served)
    .filter(({ textContent }) => !kept.includes(withoutSpaces(textContent)))
    .map((block) => `${quote(block)} is missing`);
}
