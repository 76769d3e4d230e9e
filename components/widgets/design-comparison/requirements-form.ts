import {
  closestDesignsOf,
  decidingFaultOf,
  recommendDesigns,
  DESIGN_IDS,
  QUESTION_IDS,
  parseRequirementsFragment,
  describeExclusion,
  describeRecommendation,
  SOURCES,
  buildComparisonTable,
  findModernAlternatives,
  formatRequirementsFragment,
  REQUIREMENTS_FRAGMENT_PREFIX,
  type RequirementAnswers,
  type RecoveryType,
  type Recommendation,
  type DataLossLevel,
  type FaultResult,
  type ComparisonTable,
} from '#widgets/design-comparison/index.ts';
import { followFormInUrl } from '../../browser/form-in-url.ts';
import { replaceUrlFragment } from '../../browser/url-fragment.ts';
import { hasSavedFailure, selectFailure } from './failure-explorer.ts';

/** Reads the comparison results from the HTML table, so that the script needs no copy of them. */
function readTable(): ComparisonTable<FaultResult> {
  return buildComparisonTable((design) => (fault) => {
    const cell = document.querySelector<HTMLElement>(
      `[data-fault="${fault}"] [data-design="${design}"]`,
    );
    return {
      recovery: cell?.dataset['recovery'] as RecoveryType,
      lossLevel: cell?.dataset['lossLevel'] as DataLossLevel,
      text: cell?.querySelector('span')?.textContent ?? '',
      lossText: cell?.querySelector('small')?.textContent ?? '',
    };
  });
}

function answersIn(form: HTMLFormElement): RequirementAnswers {
  const formData = new FormData(form);
  return Object.fromEntries(
    QUESTION_IDS.flatMap((question) => {
      const answer = formData.get(question);
      return typeof answer === 'string' ? [[question, answer]] : [];
    }),
  );
}

function fillForm(form: HTMLFormElement, answers: RequirementAnswers): void {
  for (const input of form.querySelectorAll('input')) {
    const questionId = QUESTION_IDS.find((question) => question === input.name);
    input.checked = questionId !== undefined && answers[questionId] === input.value;
  }
}

/**
 * Marks each design that fails the requirements and highlights the table cell that shows why. If
 * all fail, the designs that the recommendation offers instead are emphasised.
 */
function markExcludedDesigns(recommendation: Recommendation): void {
  const closestDesigns = closestDesignsOf(recommendation);
  for (const design of DESIGN_IDS) {
    const isClosest = closestDesigns.includes(design);
    const isOffered = isClosest || recommendation.simplest.flat().includes(design);
    const exclusionReason = recommendation.exclusionReasons[design];
    for (const element of document.querySelectorAll(`[data-design="${design}"]`)) {
      element.toggleAttribute('data-excluded', exclusionReason !== undefined && !isOffered);
      element.toggleAttribute('data-closest', isClosest);
      const rowFault = element.closest('[data-fault]')?.getAttribute('data-fault');
      element.toggleAttribute(
        'data-decides',
        rowFault !== undefined && rowFault === exclusionReason?.fault,
      );
    }
    const reasonElement = document.querySelector(`#${design} .ruled-out`);
    if (reasonElement) reasonElement.textContent = describeExclusion(recommendation, design);
  }
}

/** Replaces an element's content. Skips unchanged text, which a screen reader would repeat. */
function updateContent(selector: string, ...content: readonly (string | Node)[]): void {
  const element = document.querySelector(selector);
  const updated = document.createDocumentFragment();
  updated.append(...content);
  if (element && element.textContent !== updated.textContent) element.replaceChildren(updated);
}

/** Shows the recommendation, its alternatives and the links to the recommended designs' articles. */
function showRecommendation(recommendation: Recommendation, answers: RequirementAnswers): void {
  const { headline, explanation, alternatives } = describeRecommendation(recommendation, answers);
  const modernLinks = findModernAlternatives(recommendation, answers).flatMap(
    ({ text: [before, product, after], source }) => {
      const link = document.createElement('a');
      link.href = SOURCES[source].address;
      link.textContent = product;
      return [before, link, `${after} `];
    },
  );
  updateContent('.answer .head', headline);
  updateContent('.answer .rest', explanation);
  updateContent('.alternatives', alternatives, ...modernLinks);
  const recommended: readonly string[] =
    Object.keys(answers).length > 0 ? recommendation.simplest.flat() : [];
  for (const link of document.querySelectorAll<HTMLElement>('.answer [data-article]'))
    link.hidden = !recommended.includes(link.dataset['article'] ?? '');
}

/** Gives the stylesheet the recommendation's height, so that it does not cover the focus. */
function trackHeightOf(recommendationPanel: HTMLElement): void {
  const layout = recommendationPanel.closest<HTMLElement>('.requirements');
  new ResizeObserver(() => {
    layout?.style.setProperty(
      '--answer-height',
      `${recommendationPanel.getBoundingClientRect().height}px`,
    );
  }).observe(recommendationPanel);
}

/** Keeps the requirements form, the comparison table and the URL fragment in sync. */
export function initRequirementsForm(): void {
  const form = document.querySelector<HTMLFormElement>('.requirements-form');
  const recommendationPanel = document.querySelector<HTMLElement>('.answer');
  const linkError = document.querySelector<HTMLElement>('.error');
  const toggle = document.querySelector('[aria-controls="requirements"]');
  const table = readTable();
  if (!form || !recommendationPanel || !linkError || !toggle) return;

  const setOpen = (isOpen: boolean): void => {
    toggle.ariaExpanded = String(isOpen);
    form.closest('.requirements')?.toggleAttribute('hidden', !isOpen);
  };
  const updateResults = ({ keepsFailure = hasSavedFailure() } = {}): void => {
    const answers = answersIn(form);
    const recommendation = recommendDesigns(answers, table);
    markExcludedDesigns(recommendation);
    showRecommendation(recommendation, answers);
    const fault = decidingFaultOf(recommendation, answers);
    if (fault && !keepsFailure) selectFailure(fault);
  };
  const toFragment = (): string => formatRequirementsFragment(answersIn(form));
  const restore = (fragment: string): void => {
    const linked = parseRequirementsFragment(fragment);
    if (linked?.answers) fillForm(form, linked.answers);
    linkError.hidden = linked?.answers !== null;
    if (linked?.answers === null)
      linkError.textContent = `The saved requirements could not be loaded from this link. ${linked.error}`;
    setOpen(true);
    updateResults();
  };
  const saveAnswers = (): void => {
    linkError.hidden = true;
    replaceUrlFragment(toFragment());
    updateResults({ keepsFailure: false });
  };
  toggle.addEventListener('click', () => setOpen(toggle.ariaExpanded !== 'true'));
  form.addEventListener('change', saveAnswers);
  // The browser clears the form only after the reset event has been handled.
  form.addEventListener('reset', () => setTimeout(saveAnswers));
  followFormInUrl({ prefix: REQUIREMENTS_FRAGMENT_PREFIX, toFragment, restore });
  updateResults();
  trackHeightOf(recommendationPanel);
}
