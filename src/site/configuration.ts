/** The default settings. `settings.ts` overrides them with those in content/site.yaml. */
export const siteConfiguration = {
  name: 'Pull the Plug',
  /** The text after the site name in the title of the home page. */
  tagline: 'Learn high availability with live simulations',
  description:
    'Learn high availability with interactive simulations: power off a server, disconnect a network or fail a disk, and see how the cluster responds.',
  /** The heading of the home page, which is also the title in the site's share image. */
  heading: 'Learn high availability by breaking a cluster',
  /** The text below the heading of the home page. */
  introduction:
    'Power off a server, disconnect a network or fail a disk in a live simulation, and see whether the service survives.',
  /** The heading of the page that lists all articles. */
  archiveHeading: 'Learn high availability',
  /** The text in the footer of every page. */
  footer:
    'The simulations run in your browser. They draw on product documentation, but most of their timings are estimates.',
  /** The line at the bottom of the site's share image. */
  shareImageFooter: 'Interactive failover simulations in your browser',
  language: 'en-GB',
  /** The default author for articles whose front matter has none. */
  author: 'The authors of Pull the Plug',
  /** The article that the home page recommends first. If it is missing: part 1 of the first series, or the newest. */
  firstArticle: 'high-availability-fundamentals',
  /**
   * The domain and year in the IDs of feed entries (`tag:` URIs, RFC 4151), if the site's URL is unknown.
   * Feed readers use the IDs to recognise new articles, so never change this once a feed is public.
   */
  feedAuthority: 'pull-the-plug.example,2026',
  /** The number of articles, with excerpts, on each page of a tag or category. */
  articlesPerPage: 10,
  /** The number of articles on each page of the archive. */
  titlesPerPage: 60,
  /** The number of most recent articles in a feed. */
  articlesPerFeed: 40,
} as const;
