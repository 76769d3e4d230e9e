import type { ExerciseDefinition } from '#widgets/exercise/index.ts';
import { showLoadError } from '../../article/index.ts';
import { readFromHistory } from '../../browser/history-state.ts';
import { holdScrollPosition } from '../../shared/controls/hold-scroll-position.ts';
import { urlFromArticle } from './url-from-article.ts';
import { followFragment, urlFragment } from '../../browser/url-fragment.ts';

async function fetchExercise(name: string): Promise<ExerciseDefinition> {
  const response = await fetch(urlFromArticle(`/exercises/${name}.json`));
  return (await response.json()) as ExerciseDefinition;
}

/** Gives a resumed exercise its earlier place and height, which the browser's restored scroll position assumes. */
function reserveHeight(root: HTMLElement, name: string): void {
  const height = readFromHistory(`exercise:${name}:height`);
  if (typeof height !== 'number') return;
  holdScrollPosition();
  root.toggleAttribute('data-started', true);
  root.style.minHeight = `${height}px`;
}

function prepare(root: HTMLElement): void {
  const { exercise: name = '' } = root.dataset;
  const body = root.querySelector('.exercise-body');
  const button = body?.querySelector('button');
  if (!body || !button) return;
  const start = async (): Promise<void> => {
    if (button.ariaDisabled) return;
    button.ariaDisabled = 'true';
    root.querySelector('.broken')?.remove();
    try {
      const [{ mountExercise }, exercise] = await Promise.all([
        import('./mount.tsx'),
        fetchExercise(name),
      ]);
      mountExercise(exercise, root, body);
    } catch {
      button.ariaDisabled = null;
      root.removeAttribute('data-started');
      showLoadError(body);
    }
    root.style.removeProperty('min-height');
  };
  const resume = (): void => {
    const isLinked = ['=', '%3D'].some((sign) =>
      urlFragment().startsWith(`#${encodeURI(root.id)}${sign}`),
    );
    if (isLinked || readFromHistory(`exercise:${name}`)) void start();
    else if (urlFragment() === `#${encodeURI(root.id)}`)
      void start().then(() => root.scrollIntoView());
  };
  button.addEventListener('click', () => {
    // Safari does not focus a clicked button, and only a focused exercise is scrolled into view.
    button.focus();
    void start();
  });
  reserveHeight(root, name);
  followFragment(resume);
}

/** Loads an exercise when the reader starts it, opens a link to it or to an attempt, or returns to one. */
export function loadExercisesOnDemand(): void {
  for (const root of document.querySelectorAll<HTMLElement>('[data-exercise]')) prepare(root);
}
