// The browser entry point of an embedded page. It is bundled as a classic (non-module) script.
import { hydrate, render, type VNode } from 'preact';
import { DETAIL_LEVELS } from '#presentation';
import type { PlayerProps } from '../../other-sites/protocol.ts';
import { SimulationIsland } from '../player/SimulationIsland.tsx';
import { connectHost } from './connect-host.ts';

/** The key gives another scenario a new player. */
const playerOf = ({ id, scenario, detail, question }: PlayerProps): VNode => (
  <SimulationIsland
    key={scenario}
    id={id}
    scenario={scenario}
    detail={DETAIL_LEVELS.find((level) => level === detail) ?? 'parts'}
    question={question}
  />
);

function start(): void {
  const root = document.querySelector<HTMLElement>('[data-embedded]');
  if (!root) return;
  const { embedded: id = '', scenario } = root.dataset;
  const own = scenario ? { id, scenario } : undefined;
  if (own) hydrate(playerOf(own), root);
  connectHost(own, (props) => render(playerOf(props), root));
}

// The head requests this script, so it can arrive before the rest of the page.
if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', start);
else start();
