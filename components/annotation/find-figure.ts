import type { HTMLElement } from 'node-html-parser';

/** Finds a figure by its ID, which a heading can also have. */
export const findFigure = (article: HTMLElement, id: string): HTMLElement | undefined =>
  article.querySelectorAll('figure').find((figure) => figure.id === id);
