import type { VNode } from 'preact';
import {
  describeUnknownNumbers,
  prepareSearchIndex,
  search,
  type PreparedSearchIndex,
  type SearchResult,
  type SearchIndex,
} from '#search';
import { renderTranslatable } from '../../shared/rendering/render-translatable.ts';

const RESULTS_SHOWN = 5;
const RESULTS_CONSIDERED = 10;
const MAX_LEADING_SYMPTOMS = 2;

let searchIndex: Promise<PreparedSearchIndex> | undefined;

async function load(indexUrl: URL): Promise<PreparedSearchIndex> {
  const response = await fetch(indexUrl);
  if (!response.ok) throw new Error(`The search index returned status ${response.status}`);
  return prepareSearchIndex((await response.json()) as SearchIndex);
}

function isSymptom({ address }: SearchResult): boolean {
  const [path, id = ''] = address.split('#');
  return path === 'symptoms/' && document.getElementById(id)?.matches('.symptom') === true;
}

/**
 * A search is no diagnosis, so it must not suggest a destructive procedure first. If the best match
 * has a warning, a symptom leads, or else any result without a warning. The best symptoms follow.
 */
function orderResults(results: readonly SearchResult[]): SearchResult[] {
  const best = results.slice(0, 1);
  const symptoms = results.filter(isSymptom).slice(0, MAX_LEADING_SYMPTOMS);
  const leading = [...best, ...symptoms, ...results].filter(({ hasWarning }) => !hasWarning);
  return [...new Set([...leading.slice(0, 1), ...best, ...symptoms, ...results])];
}

interface ResultsProps {
  readonly results: readonly SearchResult[];
  /** The URL of the search index, which is in the site's root folder. */
  readonly indexUrl: URL;
}

function Results({ results, indexUrl }: ResultsProps): VNode {
  return (
    <ol>
      {results.map(({ address, heading, page, question, excerpt, hasWarning }) => (
        <li key={address} dir="auto">
          <a href={new URL(address, indexUrl).href}>{heading}</a> <small>{page}</small>
          {hasWarning && (
            <p>
              <b>Caution:</b> read this section’s warning before you follow its steps.
            </p>
          )}
          {question !== undefined && <p>Answers: {question}</p>}
          <p>{excerpt.map(({ text }) => text).join('')}</p>
        </li>
      ))}
    </ol>
  );
}

/** Searches the site in the browser for the element's `data-query`, and renders results into it. */
export async function searchSite(element: HTMLElement): Promise<void> {
  const indexUrl = new URL(element.dataset['index'] ?? '', document.baseURI);
  const loadedIndex = await (searchIndex ??= load(indexUrl)).catch(() => (searchIndex = undefined));
  // The query is read after the index has loaded, because the reader may have kept typing.
  const query = element.dataset['query'] ?? '';
  const response = loadedIndex ? search(loadedIndex, query, RESULTS_CONSIDERED) : undefined;
  const results = orderResults(response?.results ?? []).slice(0, RESULTS_SHOWN);
  const unknownNumbersNote = response && describeUnknownNumbers(response);
  renderTranslatable(
    <>
      <h2>Site search results for “{response?.correctedQuery ?? query}”</h2>
      {unknownNumbersNote && results.length > 0 && (
        <p>{unknownNumbersNote} These results are for your other search terms.</p>
      )}
      {results.length > 0 ? (
        <Results results={results} indexUrl={indexUrl} />
      ) : (
        <p>
          {response
            ? 'No pages match. Try different words, or select “All symptoms”.'
            : 'The search index could not be loaded. Check your connection and try again.'}
        </p>
      )}
    </>,
    element,
  );
}
