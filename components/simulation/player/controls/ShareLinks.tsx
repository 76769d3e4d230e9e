import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { SimulationStore } from '#stores';
import { EmbedCode } from '../../embed/EmbedCode.tsx';
import { withCurrentRun } from './playground-link.ts';

interface ShareLinksProps {
  readonly simulation: SimulationStore;
}

/**
 * Offers the playground and the embed code for a simulation in an article. Their URLs come from
 * hidden links in the figure, because the build makes only the URLs in HTML attributes relative.
 */
export function ShareLinks({ simulation }: ShareLinksProps): VNode {
  const [root, setRoot] = useState<Element | null>(null);
  const figure = root?.closest('figure');
  const playground = figure?.querySelector<HTMLAnchorElement>('[data-playground-link]');
  const embed = figure?.querySelector<HTMLAnchorElement>('[data-embed-link]');
  return (
    <div ref={setRoot} class="share-links" hidden={!playground && !embed}>
      {playground && (
        <a class="menu-item" href={withCurrentRun(playground.href, simulation)}>
          Open in playground
        </a>
      )}
      {embed && <EmbedCode url={embed.href} plan={simulation.plan} />}
    </div>
  );
}
