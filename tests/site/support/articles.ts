import { withTopicUrls, type ArticleSummary, type Topic } from '#site';

const topicDefinition = (id: string) => ({
  id,
  slug: id.toLowerCase().replaceAll(' ', '-'),
  title: id,
  description: `About ${id}.`,
});

export function tagFixture(id: string): Topic {
  const [topic] = withTopicUrls('tag', [topicDefinition(id)]);
  if (!topic) throw new Error(`could not create the tag ${id}`);
  return topic;
}

export function categoryFixture(id: string): Topic {
  const [topic] = withTopicUrls('category', [topicDefinition(id)]);
  if (!topic) throw new Error(`could not create the category ${id}`);
  return topic;
}

/** Creates a summary of an article dated 22 November 2026 that is not in a series. */
export function articleFixture(
  slug: string,
  overrides: Partial<ArticleSummary> = {},
): ArticleSummary {
  return {
    slug,
    path: `/articles/${slug}/`,
    href: `/articles/${slug}/`,
    title: slug,
    description: `About ${slug}.`,
    authors: ['The authors of Pull the Plug'],
    date: new Date('2026-11-22'),
    updated: undefined,
    series: undefined,
    part: undefined,
    order: 1,
    tags: [tagFixture('SCC')],
    category: categoryFixture('Exchange Server'),
    appliesTo: ['Exchange Server 2007'],
    searchTerms: [],
    aliases: [],
    direction: undefined,
    minutes: 1,
    simulations: 0,
    ...overrides,
  };
}

/** Creates a summary of an article in the "availability" series. */
export function seriesArticleFixture(
  slug: string,
  partNumber: number,
  day = '2026-11-22',
  order = 1,
): ArticleSummary {
  return articleFixture(slug, {
    series: 'availability',
    part: partNumber,
    order,
    date: new Date(day),
  });
}
