import { h } from 'preact';
import { pushUrlFragment, replaceUrlFragment, urlFragment } from '../../browser/url-fragment.ts';
import { renderLive } from '../../shared/rendering/render-live.ts';
import { readScenarioFromPage, requireElement } from './page-content.ts';

const GROUPS_FRAGMENT = '#all-symptoms';
const RESULTS_FRAGMENT = '#results';
const LOAD_ERROR =
  'The simulation could not be loaded. Check your connection, and reload the page.';

export const isGroupsUrl = (): boolean => ['', GROUPS_FRAGMENT].includes(urlFragment());

/** Gives new input a history entry after the groups, or in place of an earlier lookup or answer. */
export function goToResults(): void {
  if (isGroupsUrl()) pushUrlFragment(RESULTS_FRAGMENT);
  else if (urlFragment() !== RESULTS_FRAGMENT) replaceUrlFragment(RESULTS_FRAGMENT);
}

/** Returns the symptom that the URL names, alone or in a link to its run. */
function symptomInUrl(): HTMLElement | undefined {
  const [slug = ''] = urlFragment().slice(1).split(/=|%3D/i);
  return [...document.querySelectorAll<HTMLElement>('.symptom')].find(
    ({ id }) => encodeURI(id) === slug,
  );
}

/** Shows the groups, the results for the input, or one symptom's answer with its example. */
export class PageViews {
  readonly #view = requireElement('.views');
  readonly #backLink = requireElement<HTMLAnchorElement>('.back-link');
  readonly #player = requireElement('.example-player');
  /** On a phone, the example is below the answer, and must not play before the reader gets there. */
  readonly #observer = new IntersectionObserver(
    (entries) => entries.at(-1)?.isIntersecting && void this.#loadExample(),
    { rootMargin: '0px 0px -25%' },
  );
  #chosen: HTMLElement | undefined;
  #listView: 'groups' | 'results' = 'groups';

  /** Shows the view that the URL and the input call for. */
  update(hasInput: boolean): void {
    const previous = this.#chosen;
    const chosen = symptomInUrl();
    if (!chosen) this.#listView = hasInput && !isGroupsUrl() ? 'results' : 'groups';
    this.#view.dataset['view'] = chosen ? 'answer' : this.#listView;
    // Empty results stay in the page, so that a screen reader announces the first ones.
    requireElement('.log-results').hidden =
      chosen !== undefined || (hasInput && this.#listView === 'groups');
    const returnsToResults = chosen && this.#listView === 'results';
    this.#backLink.href = returnsToResults ? RESULTS_FRAGMENT : GROUPS_FRAGMENT;
    this.#backLink.textContent = returnsToResults ? 'Back to the results' : 'All symptoms';
    const isLinkToRun = chosen && urlFragment() !== `#${encodeURI(chosen.id)}`;
    if (isLinkToRun) void this.#loadExample();
    if (chosen === previous) return;
    this.#chosen = chosen;
    previous?.removeAttribute('data-chosen');
    this.#observer.disconnect();
    renderLive(null, this.#player);
    if (chosen) this.#open(chosen);
    else if (previous && !document.activeElement?.closest('.log-input'))
      this.#focusLinkTo(previous);
  }

  #open(symptom: HTMLElement): void {
    symptom.setAttribute('data-chosen', '');
    symptom.querySelector('h2')?.focus({ preventScroll: true });
    window.scrollTo({ top: 0 });
    this.#view.scrollIntoView({ block: 'nearest' });
    this.#observer.observe(this.#player);
  }

  #focusLinkTo({ id }: HTMLElement): void {
    const links = this.#view.querySelectorAll<HTMLElement>(`a[href$="#${CSS.escape(id)}"]`);
    [...links].find((link) => link.checkVisibility())?.focus();
  }

  async #loadExample(): Promise<void> {
    this.#observer.disconnect();
    const module = await import('./SymptomExample.tsx').catch(() => undefined);
    // The reader may have moved on in the meantime.
    if (!this.#chosen) return;
    const { id: slug, dataset } = this.#chosen;
    const props = {
      slug,
      link: dataset['run'] ?? '',
      scenario: readScenarioFromPage(dataset['example'] ?? ''),
    };
    renderLive(
      module ? h(module.SymptomExample, props) : h('p', { role: 'alert' }, LOAD_ERROR),
      this.#player,
    );
  }
}
