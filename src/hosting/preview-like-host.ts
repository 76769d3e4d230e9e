import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AstroIntegration } from 'astro';
import { TEXT_CONTENT_TYPES } from './headers.ts';

/** Astro's preview takes no middleware, but a proxy rule that is always bypassed can set a header. */
const textTypeRules = Object.entries(TEXT_CONTENT_TYPES).map(([extension, type]) => {
  const bypass = (request: IncomingMessage, response?: ServerResponse): string | undefined => {
    response?.setHeader('Content-Type', type);
    return request.url;
  };
  return [String.raw`^[^?]*\.${extension}(\?|$)`, { bypass }] as const;
});

/** Makes `astro preview` serve a page whose URL lacks its last slash, and text files as UTF-8. */
export const previewLikeHost: AstroIntegration = {
  name: 'preview-like-host',
  hooks: {
    'astro:config:setup'({ command, updateConfig }) {
      if (command !== 'preview') return;
      const proxy = Object.fromEntries(textTypeRules);
      updateConfig({ trailingSlash: 'ignore', vite: { preview: { proxy } } });
    },
  },
};
