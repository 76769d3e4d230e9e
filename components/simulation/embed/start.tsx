// The browser entry point of an embedded page. It is bundled as a classic (non-module) script.
import { hydrate, render } from 'preact';
import { SimulationIsland } from '../player/SimulationIsland.tsx';
import type { SimulationPlayerProps } from '../player/SimulationPlayer.tsx';
import { connectHost } from './connect-host.ts';

function start(): void {
  const root = document.querySelector<HTMLElement>('[data-embedded]');
  if (!root) return;
  const { embedded: id = '', scenario = '' } = root.dataset;
  if (scenario) hydrate(<SimulationIsland id={id} scenario={scenario} />, root);
  connectHost((sent) => {
    if (scenario || !sent) return { id, scenario };
    render(<SimulationIsland {...(sent as SimulationPlayerProps)} />, root);
    return sent;
  });
}

// The head requests this script, so it can arrive before the rest of the page.
if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', start);
else start();
