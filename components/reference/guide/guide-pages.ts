// The pages of the author guide, in the order of its navigation.
import { MDX_COMPONENT_NAMES, componentGuidePath, type MdxComponentName } from '#authoring';

export interface GuidePage {
  readonly title: string;
  readonly path: string;
}

/** The title of each MDX file in src/pages/authors, by chapter. */
const TOPICS = {
  Writing: {
    index: 'Author guide',
    'front-matter': 'Front matter',
    text: 'Files, images and notes',
    links: 'Links and sources',
    import: 'Import existing posts',
    checks: 'Check your content',
  },
  Components: { components: 'All components' },
  Reference: { actions: 'Actions', readings: 'Readings', units: 'Durations and sizes' },
  'File formats': {
    scenarios: 'Scenario files',
    terms: 'Glossary terms',
    symptoms: 'Symptoms',
    exercises: 'Exercises',
    products: 'Products',
  },
  'Your site': { settings: 'Site settings and pages', hosting: 'Hosting' },
};

const NON_FIGURES: Readonly<Record<string, readonly MdxComponentName[]>> = {
  Simulations: ['Simulation', 'Do', 'Show', 'Focus', 'Predict', 'Still', 'Waterfall'],
  'Values and terms': ['Reading', 'Parameter', 'Term', 'Outcomes'],
  'Exercises and steps': ['Exercise', 'Walkthrough', 'Step', 'SetUp', 'Choices', 'Trials'],
};
const grouped = new Set(Object.values(NON_FIGURES).flat());

export const COMPONENT_GROUPS = Object.entries({
  ...NON_FIGURES,
  Figures: MDX_COMPONENT_NAMES.filter((name) => !grouped.has(name)).toSorted(),
}).map(([heading, names]) => ({
  heading,
  pages: names.map((title) => ({ title, path: componentGuidePath(title) })),
}));

export const GUIDE_CHAPTERS = Object.entries(TOPICS).map(([heading, titles]) => ({
  heading,
  pages: Object.entries(titles).map(([name, title]) => ({
    name,
    title,
    path: name === 'index' ? '/authors/' : `/authors/${name}/`,
  })),
  groups: titles === TOPICS.Components ? COMPONENT_GROUPS : [],
}));

export const GUIDE_TOPICS = GUIDE_CHAPTERS.flatMap(({ pages }) => pages);
