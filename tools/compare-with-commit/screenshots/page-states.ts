// The pages and states that the screenshot comparison covers.
import type { Page } from '@playwright/test';

type Step = (page: Page) => Promise<void>;

export interface PageStates {
  readonly name: string;
  readonly path: string;
  /** The states after the page has loaded. Each step starts from the previous state. */
  readonly steps?: Readonly<Record<string, Step>>;
  /** Whether to show the last state in the dark theme and in print too. */
  readonly hasVariants?: true;
}

/** Uses the keyboard, because a player ignores clicks just after scrolling. */
const select =
  (selector: string): Step =>
  (page) =>
    page.locator(selector).filter({ visible: true }).first().press('Enter');

const scrollTo =
  (selector: string): Step =>
  (page) =>
    page
      .locator(selector)
      .first()
      .evaluate((element) => element.scrollIntoView());

const article = (slug: string, steps: PageStates['steps'] = {}): PageStates => ({
  name: slug,
  path: `articles/${slug}/`,
  steps,
});

/** A pinned figure has no timeline, so a phone stays at the result. */
const rewind: Step = async (page) => {
  if (await page.locator('[data-pinning]').count()) return;
  await page.getByRole('slider', { name: 'Timeline' }).first().press('Home');
};

export const pageStates: readonly PageStates[] = [
  {
    name: 'home',
    path: '',
    steps: { answered: select('.guess:not([href])'), series: scrollTo('.overview') },
    hasVariants: true,
  },
  {
    ...article('single-copy-clusters', {
      answered: select('.guess:not([href])'),
      failing: rewind,
      actions: select('[data-opens=actions]'),
    }),
    hasVariants: true,
  },
  article('cluster-continuous-replication', { end: scrollTo('.article-end') }),
  article('local-continuous-replication', {
    brief: scrollTo('[data-exercise]'),
    exercise: select('[data-exercise] button'),
    checked: select('[data-exercise] [data-step]'),
    review: select('.exercise-finish button'),
  }),
  article('database-availability-groups', { contents: select('.open-contents') }),
  article('high-availability-fundamentals', { calculator: scrollTo('#calculator') }),
  article('votes', { figure: scrollTo('.scene-figure') }),
  article('two-masters', { figure: scrollTo('.scene-figure') }),
  article('why-did-my-availability-group-fail-over', { figure: scrollTo('.scene-figure') }),
  article('setting-up-a-single-copy-cluster', { figure: scrollTo('.scene-figure') }),
  {
    ...article('recovering-etcd-patroni-and-redis-sentinel', { code: scrollTo('.code') }),
    hasVariants: true,
  },
  {
    name: 'playground',
    path: 'playground/',
    steps: { actions: select('[data-opens=actions]'), started: select('[data-start]') },
    hasVariants: true,
  },
  {
    name: 'compare',
    path: 'which-one/',
    steps: {
      questions: select('[aria-controls="requirements"]'),
      answered: (page) => page.getByRole('radio').first().press('Space'),
    },
    hasVariants: true,
  },
  {
    name: 'troubleshoot',
    path: 'symptoms/',
    steps: {
      causes: async (page) => {
        await page.locator('textarea').fill('1135');
        await page.locator('.possible-causes .cause').first().waitFor();
      },
    },
  },
  { name: 'products', path: 'products/' },
  { name: 'product', path: 'products/etcd/' },
  { name: 'articles', path: 'articles/', steps: { search: select('.site-header .search') } },
  { name: 'series', path: 'series/exchange-2007-high-availability/' },
  { name: 'glossary', path: 'glossary/' },
  { name: 'parameters', path: 'parameters/' },
  { name: 'authors', path: 'authors/' },
  { name: 'not-found', path: '404.html' },
  {
    name: 'embed',
    path: 'embed/ccr/',
    steps: { started: select('[data-start]'), actions: select('[data-opens=actions]') },
  },
];
