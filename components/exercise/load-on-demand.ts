import type { ExerciseDefinition } from '#widgets/exercise/index.ts';
import { showLoadError } from '../article/load-error.ts';
import { readFromHistory } from '../article/history-state.ts';
import { urlFromArticle } from './url-from-article.ts';
import { followFragment, urlFragment } from '../article/url-fragment.ts';

async function fetchExercise(name: string): Promise<ExerciseDefinition> {
  const response = await fetch(urlFromArticle(`/exercises/${name}.json`));
  return (await response.json()) as ExerciseDefinition;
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
      showLoadError(body);
    }
  };
  const resume = (): void => {
    const isLinked = ['=', '%3D'].some((sign) =>
      urlFragment().startsWith(`#${encodeURI(root.id)}${sign}`),
    );
    if (isLinked || readFromHistory(`exercise:${name}`)) void start();
  };
  button.addEventListener('click', () => void start());
  followFragment(resume);
}

/** Loads an exercise when the reader starts it, opens a link to an attempt, or returns to one. */
export function loadExercisesOnDemand(): void {
  for (const root of document.querySelectorAll<HTMLElement>('[data-exercise]')) prepare(root);
}
