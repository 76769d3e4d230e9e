// The files of a site whose owner has added settings, media, libraries, a plugin and an integration.
import { readFileSync } from 'node:fs';
import { exampleIn } from '../../../authoring/support/own-island.ts';

const article = (text: string, extraKeys = ''): string =>
  `---\ntitle: Sample\ndescription: A sample.\ndate: 2020-01-01\n${extraKeys}---\n\n${text}\n`;

/** One second of 8-bit mono audio at 8 kHz. */
const SILENCE = Buffer.concat([
  Buffer.from('UklGRmQfAABXQVZFZm10IBAAAAABAAEAQB8AAEAfAAABAAgAZGF0YUAfAAA=', 'base64'),
  Buffer.alloc(8000, 128),
]);

const CONFIG = `import { writeFileSync } from 'node:fs';
import { satteri } from '@astrojs/markdown-satteri';
import { markdownOptions } from '#site';
import config from './original.config.mjs';

const katex = { renderToString: (tex) => '<span class="formula" style="top:3px">' + tex + '</span>' };
${exampleIn('docs/writing/own-components.md', 'js')}
const inner = {
  name: 'inner',
  hooks: { 'astro:build:done': ({ dir }) => writeFileSync(new URL('added.txt', dir), 'Added') },
};
const outer = {
  name: 'outer',
  hooks: { 'astro:config:setup': ({ updateConfig }) => void updateConfig({ integrations: [inner] }) },
};
export default {
  ...config,
  integrations: [...config.integrations, outer],
  markdown: { ...config.markdown, processor },
};`;

const FORMULA = '$$\\frac{a}{b}$$ is <b class="mine" style="top:3px">styled</b>.';

const exercise = readFileSync('content/exercises/paused-node.yaml', 'utf8');

/** Unpublished articles and their files. Each has the word "thornby" in its name or its text. */
export const UNPUBLISHED_CONTENT = {
  'content/articles/customer.mdx': `---
title: Thornby
description: Thornby’s outage.
date: 2020-01-01
draft: true
tags: [Thornby]
category: Thornby
series: thornby
part: 1
aliases: [/thornby/]
---

import Notes from '../components/Notes.jsx';

<Simulation scenario="customer-outage" caption="Their cluster." />

<Exercise name="customer-night" />

<Notes client:load />

The <Term>witness</Term> failed, as [the log](/thornby.log) shows.
`,
  'content/articles/later/index.md': article('![A rack](./thornby.png)').replace('2020', '2999'),
  'content/articles/later/thornby.png': Buffer.concat([
    readFileSync('public/picture.png'),
    SILENCE,
  ]),
  'content/components/Notes.jsx': "import './notes.css';\nexport default () => <p>Thornby</p>;",
  'content/components/notes.css': '.thornby { color: red }',
  'content/exercises/customer-night.yaml': exercise.replace(/^title: .*/m, 'title: Thornby'),
  'content/glossary/witness.md': '---\nterm: witness\ncommonplace: true\n---\n\nAn extra vote.\n',
  'content/scenarios/customer-outage.yaml': `title: A customer’s cluster
version: 1
extends: scc-base
nodes:
  - { id: NODE1, name: THORNBY-MX7 }
try:
  - { id: power, label: Power off the first node, do: [0s power-off NODE1] }
`,
  'content/series/thornby.yaml':
    'title: Thornby\ndescription: A series.\nparts: [{ title: One, description: A part. }]',
  'public/thornby.log': '',
};

/** Returns the files. `otherSite` is the origin of a server that stands in for other sites. */
export const ownerAdditions = (otherSite: string): Record<string, string | Uint8Array> => ({
  'original.config.mjs': readFileSync('astro.config.mjs'),
  'astro.config.mjs': CONFIG,
  'content/site.yaml': `accentColour: '#7a2fa0'
allowedSources:
  frame-src: [${otherSite}]
  script-src: [${otherSite}]`,
  'public/silence.wav': SILENCE,
  'content/pages/accessibility.md': '---\ntitle: Accessibility\n---\n\n## Our audit\n',
  'content/components/picture.png': readFileSync('public/picture.png'),
  'content/components/library.js': `export default '${'x'.repeat(1_000_000)}';`,
  'content/components/Field.jsx': `import { useId, useState } from 'preact/hooks';
import picture from './picture.png';
export default function Field({ image = picture }) {
  const [size, setSize] = useState(0);
  const load = async () => setSize((await import('./library.js')).default.length);
  return <p class="field" id={useId()}><img src={image.src} alt="" /><button onClick={load}>{size}</button></p>;
}`,
  'content/articles/hidden.md': article('Unpublished.', 'draft: true\n'),
  'content/articles/formula.md': article(FORMULA),
  'content/articles/library.mdx': article(`import Field from '../components/Field.jsx';
import picture from '../components/picture.png';

<Field client:only="preact" />
<Field client:only="preact" image={picture} />`),
  'content/articles/media.mdx': article(`${FORMULA}

See [a draft](/articles/hidden/), [twice][draft], and [a library](/articles/library/).

[draft]: /articles/hidden/

<audio src="/silence.wav" controls></audio>

<iframe src="${otherSite}/video" title="Video" allowfullscreen></iframe>

<script src="${otherSite}/analytics.js"></script>`),
});
