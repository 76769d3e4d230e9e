import { memoise } from '#helpers';
import { readGlossary, type GlossaryTerm } from '#authoring';

/**
 * Reads the glossary once for each page, however many terms the page links to. The dev server makes
 * a new request for every reload, so it still shows edits.
 */
export const glossaryTermsForPage = memoise(
  (_request: Request): readonly GlossaryTerm[] => readGlossary().terms,
);
