import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Plan } from '#model';
import { CopyButton, TextToCopy } from '../../shared/controls/CopyButton.tsx';
import { elementsSnippetOf, iframeSnippetOf } from './snippets.ts';

interface SnippetProps {
  readonly kind: 'embed-code' | 'iframe-code';
  readonly name: string;
  readonly build: () => string | Promise<string>;
}

function Snippet({ kind, name, build }: SnippetProps): VNode {
  const [snippet, setSnippet] = useState('');
  return (
    <details
      class={kind}
      onToggle={() => snippet || void Promise.resolve(build()).then(setSnippet)}
    >
      <summary class="menu-item">{name}</summary>
      {snippet ? (
        <>
          <TextToCopy text={snippet} />
          <CopyButton label="Copy code" text={() => snippet} />
        </>
      ) : (
        <p>Preparing the code…</p>
      )}
    </details>
  );
}

interface EmbedCodeProps {
  /** The absolute URL of the embedded page. */
  readonly url: string;
  readonly plan: Plan;
}

/** Offers the HTML that embeds a simulation in another site. */
export function EmbedCode({ url, plan }: EmbedCodeProps): VNode {
  return (
    <>
      <Snippet
        kind="embed-code"
        name="Embed this simulation"
        build={() => elementsSnippetOf(url, plan)}
      />
      <Snippet
        kind="iframe-code"
        name="Embed without a script"
        build={() => iframeSnippetOf(url, plan)}
      />
    </>
  );
}
