import type { VNode } from 'preact';
import {
  SITE_NAMES,
  QUORUM_PRODUCTS,
  siteToneOf,
  siteStatusOf,
  activeSitesOf,
  canForceQuorum,
  partitionContainingSite,
  partitionToneOf,
} from '#widgets/quorum-votes/index.ts';
import type {
  QuorumAction,
  QuorumDesign,
  SiteLocation,
  MainSite,
  QuorumState,
} from '#widgets/quorum-votes/index.ts';
import { StateIcon } from '../simulation/diagram/StateIcon.tsx';

/** The effect of clicking a node or the witness. */
export type NodeClickMode = 'power' | 'move';

/** The state of the simulation and the functions that change it. */
export interface QuorumController {
  readonly quorumState: QuorumState;
  readonly clickMode: NodeClickMode;
  readonly setClickMode: (clickMode: NodeClickMode) => void;
  readonly act: (action: QuorumAction) => void;
  readonly changeDesign: (change: Partial<QuorumDesign>) => void;
  /** Moves a node or the witness to another site. */
  readonly moveVoter: (voter: string, site: SiteLocation) => void;
}

export interface QuorumControllerProps {
  readonly controller: QuorumController;
}

/** A pointer that moves less than this still counts as a click. */
const DRAG_THRESHOLD_PX = 8;

function siteElementUnder({ clientX, clientY }: PointerEvent): HTMLElement | undefined {
  const found = document.elementsFromPoint(clientX, clientY);
  return found.find((one): one is HTMLElement => 'place' in (one as HTMLElement).dataset);
}

/** Handles dragging a node or the witness to another site. A very short drag counts as a click. */
function startDrag(start: PointerEvent, onDrop: (site: SiteLocation) => void): void {
  const dragged = start.currentTarget as HTMLElement;
  if (start.button !== 0 || !start.isPrimary) return;
  // Without capture, a fast pointer would leave the button before the first move event.
  dragged.setPointerCapture(start.pointerId);
  const listeners = new AbortController();
  const { signal } = listeners;
  let dropTarget: HTMLElement | undefined;
  const highlight = (siteElement: HTMLElement | undefined): void => {
    dropTarget?.removeAttribute('data-over');
    siteElement?.setAttribute('data-over', '');
    dropTarget = siteElement;
  };
  const end = (): void => {
    listeners.abort();
    highlight(undefined);
    dragged.removeAttribute('data-carried');
    dragged.style.transform = '';
  };
  const move = (event: PointerEvent): void => {
    const [x, y] = [event.clientX - start.clientX, event.clientY - start.clientY];
    if (!('carried' in dragged.dataset) && Math.hypot(x, y) < DRAG_THRESHOLD_PX) return;
    dragged.dataset['carried'] = '';
    dragged.style.transform = `translate(${x}px, ${y}px)`;
    highlight(siteElementUnder(event));
  };
  const release = (event: PointerEvent): void => {
    const isDragged = 'carried' in dragged.dataset;
    const site = siteElementUnder(event)?.dataset['place'] as SiteLocation | undefined;
    end();
    if (!isDragged) return;
    // The browser fires a click at the end of a drag.
    const suppressClick = (click: Event): void => click.stopPropagation();
    dragged.addEventListener('click', suppressClick, { capture: true, once: true });
    setTimeout(() => dragged.removeEventListener('click', suppressClick, { capture: true }));
    if (site) onDrop(site);
  };
  dragged.addEventListener('pointermove', move, { signal });
  dragged.addEventListener('pointerup', release, { signal });
  dragged.addEventListener('pointercancel', end, { signal });
}

/** The site that a node or the witness moves to on a click or the M key, by its current site. */
const NEXT_SITE: Readonly<Record<SiteLocation, SiteLocation>> = {
  first: 'second',
  second: 'third',
  third: 'first',
};

const MOVE_LABELS: Readonly<Record<SiteLocation, string>> = {
  first: 'Move to first site',
  second: 'Move to second site',
  third: 'Move to third site',
};

interface VoterProps extends QuorumControllerProps {
  readonly id: string;
  readonly name: string;
  readonly site: SiteLocation;
  readonly tone: 'online' | 'failed' | 'pending' | 'offline';
  /** The button's label when a click toggles the power: "Power on" or "Power off". */
  readonly powerLabel: string;
  readonly onPower: () => void;
}

/** A draggable button for a node or the witness. A click toggles its power or moves it. */
function Voter({ controller, id, name, site, tone, powerLabel, onPower }: VoterProps): VNode {
  const { clickMode, moveVoter } = controller;
  const moveToNextSite = (): void => moveVoter(id, NEXT_SITE[site]);
  return (
    <button
      type="button"
      class="voter"
      data-voter={id}
      data-long-name={name.includes(' ')}
      data-tone={tone}
      aria-keyshortcuts="M"
      onClick={clickMode === 'move' ? moveToNextSite : onPower}
      onPointerDown={(event) => startDrag(event, (to) => to !== site && moveVoter(id, to))}
      onKeyDown={({ key, ctrlKey, metaKey, altKey }) => {
        if (key.toLowerCase() === 'm' && !ctrlKey && !metaKey && !altKey) moveToNextSite();
      }}
    >
      <StateIcon tone={tone} />
      {name}
      <small>{clickMode === 'move' ? MOVE_LABELS[NEXT_SITE[site]] : powerLabel}</small>
    </button>
  );
}

interface SiteProps extends QuorumControllerProps {
  readonly site: SiteLocation;
}

/** The nodes in a site, and the witness if the site hosts it. */
function Voters({ controller, site }: SiteProps): VNode {
  const { quorumState, act } = controller;
  const { servers, witness, isWitnessOn } = quorumState.cluster;
  const tone = partitionToneOf(partitionContainingSite(quorumState, site));
  return (
    <div class="voters">
      {servers
        .filter((server) => server.place === site)
        .map(({ id, isOn }) => (
          <Voter
            key={id}
            controller={controller}
            id={id}
            name={id}
            site={site}
            tone={isOn ? tone : 'offline'}
            powerLabel={isOn ? 'Power off' : 'Power on'}
            onPower={() => act({ kind: 'power', server: id, isOn: !isOn })}
          />
        ))}
      {witness === site && (
        <Voter
          controller={controller}
          id="witness"
          name={QUORUM_PRODUCTS[quorumState.design.product].witness ?? ''}
          site={site}
          tone={isWitnessOn ? 'online' : 'offline'}
          powerLabel={isWitnessOn ? 'Power off' : 'Power on'}
          onPower={() => act({ kind: 'witness', isOn: !isWitnessOn })}
        />
      )}
    </div>
  );
}

/** Shows whether the service runs in this site, or offers to force quorum. */
function Service({ controller, site }: SiteProps): VNode {
  const { quorumState, act } = controller;
  const { serviceLabel } = QUORUM_PRODUCTS[quorumState.design.product];
  return (
    <p class="service">
      {activeSitesOf(quorumState).includes(site) && (
        <span class="service-badge">{serviceLabel}</span>
      )}
      {canForceQuorum(quorumState, site) && (
        <button type="button" class="fault" onClick={() => act({ kind: 'force', place: site })}>
          Force quorum
        </button>
      )}
    </p>
  );
}

function SiteBox({ controller, site }: SiteProps & { readonly site: MainSite }): VNode {
  const { quorumState } = controller;
  return (
    <fieldset class="votes-site" data-place={site} data-tone={siteToneOf(quorumState, site)}>
      <legend>{SITE_NAMES[site]}</legend>
      <p class="site-status">{siteStatusOf(quorumState, site)}</p>
      <Voters controller={controller} site={site} />
      <Service controller={controller} site={site} />
    </fieldset>
  );
}

/** Draws the third site, which can host the witness or nodes and is linked to both main sites. */
function ThirdSite({ controller }: QuorumControllerProps): VNode {
  const { quorumState, act } = controller;
  const { servers, witness, isThirdSiteCut } = quorumState.cluster;
  const hasServers = servers.some(({ place }) => place === 'third');
  const isUsed = hasServers || witness === 'third';
  return (
    <fieldset class="votes-third" data-place="third">
      <legend>{SITE_NAMES.third}</legend>
      {hasServers && <p class="site-status">{siteStatusOf(quorumState, 'third')}</p>}
      {isUsed ? <Voters controller={controller} site="third" /> : <p>No servers at this site</p>}
      {hasServers && <Service controller={controller} site="third" />}
      {(hasServers || isThirdSiteCut) && (
        <button
          type="button"
          class={isThirdSiteCut ? '' : 'fault'}
          onClick={() => act({ kind: 'third-link', isCut: !isThirdSiteCut })}
        >
          {isThirdSiteCut ? 'Reconnect this site' : 'Disconnect this site'}
        </button>
      )}
    </fieldset>
  );
}

export function SitesDiagram({ controller }: QuorumControllerProps): VNode {
  const { isCut } = controller.quorumState.cluster;
  return (
    <div class="sites">
      <SiteBox controller={controller} site="first" />
      <SiteBox controller={controller} site="second" />
      <div class="link" data-cut={isCut}>
        <button
          type="button"
          class={isCut ? '' : 'fault'}
          onClick={() => controller.act({ kind: 'link', isCut: !isCut })}
        >
          {isCut ? 'Reconnect sites' : 'Disconnect sites'}
        </button>
      </div>
      <ThirdSite controller={controller} />
    </div>
  );
}
