import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test as base } from '../../support/test.ts';
import { handleStaticRequest } from '../../../../src/cli/serve/request-handler.ts';
import { buildSiteWith, BUILD_TIMEOUT_MS } from '../../support/build.ts';
import { typedContent } from './typed-content.ts';

export const siteUrl = 'https://example.org/blog';

/** The number of generated posts, in addition to the articles. */
export const POST_COUNT = 23;

/** The number of the post that is in Arabic but starts with a word in Latin script. */
export const ARABIC_POST_NUMBER = 8;
const arabicText = `
## أولًا

PIER1 انقطع الكابل في الساعة 10:30. ثم انتقل كل شيء إلى الخادم الثاني في الميناء.

- أولًا
`;

const post = (number: number): string => `---
title: Post ${number}
description: The excerpt of post ${number}.
date: 2001-${String(1 + (number % 12)).padStart(2, '0')}-${String(number).padStart(2, '0')}
tags: [${number % 2 === 0 ? 'SCC, Clustering' : 'SCC'}]
category: Exchange Server
appliesTo: [Windows Server 2003]
aliases: [/2001/post-${number}/]
---

The text of post ${number}.
${number === ARABIC_POST_NUMBER ? arabicText : ''}
\`\`\`yaml
title: Post ${number} # as in the file
\`\`\`
`;

/** The content of the first release (commit b43c02d), keyed by file path. */
const firstReleaseContent = JSON.parse(
  readFileSync(join(import.meta.dirname, 'content-b43c02d.json'), 'utf8'),
) as Record<string, string>;

/** An article with one custom scenario: two replicas and a file share witness. */
const oneClusterContent = {
  'content/scenarios/two-and-a-share.yaml': `title: Two replicas and a file share
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
try:
  - { id: unplug, label: Unplug SQL1, do: [0s power-off SQL1] }
`,
  'content/articles/one-cluster.mdx': `---
title: One cluster
description: It stands beside its text.
date: 2001-01-01
---

Two servers and a share.[^one]

<Simulation scenario="two-and-a-share" caption="Two replicas, one share." />

${'One of them may go. '.repeat(60)}

[^one]: This is the source.
`,
};

const yearsQuizArticle = `---
title: Yearly downtime
description: A quiz before its chart.
date: 2001-01-01
---

<Simulation scenario="scc-two-nodes" caption="Two nodes." />

## The average

${'The cluster fails now and then. '.repeat(20)}<Show />

<YearsQuiz scenario="scc-two-nodes" question="What is the average downtime per year?" />

${'The chart has the answer. '.repeat(60)}

<Years scenarios="scc-two-nodes" caption="Each dot is a year." />
`;

export const SITE_NAME = 'Notes on <b>clusters</b> & "storage" from York';

/** The owner's settings, procedure and plain page. `SITE_URL` must override the URL. */
const ownerContent = {
  'content/site.yaml': `name: ${SITE_NAME}
url: https://overridden.example/
author: Kim Akers
logo: logo.svg
headerLinks: [{ title: About the author, url: /about/ }]
hiddenLinks: [compare, troubleshoot]
footerLinks: [{ title: Contact, url: 'https://contact.example/' }]
`,
  'content/scenarios/york.yaml': `title: York
version: 1
extends: scc-base
nodes: [{ id: NODE1, name: YORK-A }, { id: NODE2, name: YORK-B }, { id: NODE3, name: LEEDS-MBX01 }]
try: [{ id: move, label: Move, do: [0s move EXMBX LEEDS-MBX01] }]
`,
  'content/articles/york.mdx': `---
title: York
description: A procedure.
date: 2001-01-01
---

<Walkthrough scenario="york" title="Moving" says="Before." />

1. Move the mailbox server.

   <Step run="move" from="0s" check="server-status" says="Moved." />
`,
  'content/logo.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="4"/></svg>',
  'content/pages/about.md':
    '---\ntitle: About Kim\n---\n\nKim keeps bees.\n\n![A dot](../logo.svg)\n',
};

const content = {
  ...ownerContent,
  ...firstReleaseContent,
  ...oneClusterContent,
  ...typedContent,
  'content/articles/years-quiz.mdx': yearsQuizArticle,
  ...Object.fromEntries(
    Array.from({ length: POST_COUNT }, (_, index) => [
      `content/articles/post-${index + 1}.mdx`,
      post(index + 1),
    ]),
  ),
};

export interface OwnerSite {
  readonly folder: string;
  readonly url: string;
}

/** Extends `test` to serve a site built from the first release's content plus the generated posts. */
export const test = base.extend<object, { ownerSite: OwnerSite }>({
  ownerSite: [
    // oxlint-disable-next-line no-empty-pattern
    async ({}, use) => {
      const { folder, remove } = await buildSiteWith(content, { SITE_URL: siteUrl });
      const server = createServer(
        (request, response) => void handleStaticRequest(folder, request, response),
      );
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      const { port } = server.address() as AddressInfo;
      await use({ folder, url: `http://127.0.0.1:${port}/` });
      server.close();
      remove();
    },
    { scope: 'worker', timeout: BUILD_TIMEOUT_MS },
  ],
  baseURL: async ({ ownerSite }, use) => use(ownerSite.url),
});
