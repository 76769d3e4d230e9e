// Prepares the product comparison for its pages.
import type { Product, ProductTopic } from '#authoring';

export const PRODUCTS_PATH = '/products/';

/** Returns the path of a product's page, or of one topic on it, without the base path. */
export function productPath(slug: string, topicId?: string): string {
  return `${PRODUCTS_PATH}${slug}/${topicId === undefined ? '' : `#${topicId}`}`;
}

export type ProductTopicAnswerData = Product['answers'][string];

/** The label and explanation of each kind of evidence. */
export const EVIDENCE_LEVEL_LABELS: Readonly<
  Record<ProductTopicAnswerData['evidence'], { readonly label: string; readonly meaning: string }>
> = {
  documented: { label: 'Documented', meaning: 'Taken from the product’s documentation.' },
  measured: {
    label: 'Measured',
    meaning:
      'Measured in a test cluster whose nodes all ran on one computer. The test may have used an earlier product version. Times will differ on a real network. Only the time until writes resume has a published script.',
  },
  'source-code': { label: 'From source code', meaning: 'Based on the product’s source code.' },
  reported: {
    label: 'Unofficial source',
    meaning:
      'Users or third-party articles report this behaviour, but the documentation does not confirm it.',
  },
  inferred: {
    label: 'Inferred',
    meaning:
      'This behaviour follows from how the product works, but the cited source does not state it directly.',
  },
};

/** One product in the chart of failure detection times. Times are in milliseconds. */
export interface DetectionChartRow extends NonNullable<ProductTopicAnswerData['timing']> {
  readonly name: string;
  /** The path of the answer that explains the times. */
  readonly path: string;
  readonly evidence: ProductTopicAnswerData['evidence'];
}

/** Returns the products that state a detection time, fastest first. */
export function detectionChartRows(products: readonly Product[]): DetectionChartRow[] {
  return products
    .flatMap(({ slug, name, answers }) =>
      Object.entries(answers).flatMap(([id, { timing, evidence }]) =>
        timing ? [{ ...timing, name, evidence, path: productPath(slug, id) }] : [],
      ),
    )
    .sort((a, b) => a.detection - b.detection);
}

/** True if a link leads to one of the articles. Authors may delete or unpublish any article. */
export function isLinkToListedArticle(
  articles: readonly { readonly path: string }[],
  link: string,
): boolean {
  return articles.some(({ path }) => path === link.split('#')[0]);
}

/** Returns the topics without the simulations whose articles are not published. */
export function withoutUnpublishedSimulations(
  topics: readonly ProductTopic[],
  articles: readonly { readonly path: string }[],
): ProductTopic[] {
  return topics.map((topic) => ({
    ...topic,
    simulations: topic.simulations.filter(({ link }) => isLinkToListedArticle(articles, link)),
  }));
}

/** Chooses the product's own simulation of a topic or else the first, and says what it shows. */
export function simulationForProduct(
  { simulations }: ProductTopic,
  { slug, name }: Pick<Product, 'slug' | 'name'>,
): { readonly title: string; readonly link: string; readonly note: string } | undefined {
  const own = simulations.find(({ product }) => product === slug);
  const chosen = own ?? simulations[0];
  if (!chosen) return undefined;
  const note = own
    ? `This simulation shows ${own.subject}.`
    : `This simulation shows ${chosen.subject}, not ${name}, so the details differ.`;
  return { title: chosen.title, link: chosen.link, note };
}

/** Returns a short name for a source: its host name, with the repository for GitHub. */
export function sourceLabelOf(url: string): string {
  const [host = '', ...path] = url.replace(/^https:\/\/(?:www\.)?/, '').split(/[/?#]/);
  return host === 'github.com' ? [host, ...path.slice(0, 2)].join('/') : host;
}
