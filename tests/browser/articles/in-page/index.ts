export { pressActions } from './press-actions.ts';
export { readArticle } from './read-article.ts';
