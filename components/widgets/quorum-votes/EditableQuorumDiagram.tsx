import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import {
  canForceQuorum,
  MAIN_SITES,
  type QuorumAction,
  type QuorumState,
  type SiteLocation,
} from '#widgets/quorum-votes/index.ts';
import { DiagramWithDefinitions } from '../../shared/diagram/DiagramWithDefinitions.tsx';
import type { MenuAction } from '../../shared/controls/ToolPanel.tsx';
import { startDrag } from './drag-voter.ts';
import type { QuorumController, QuorumControllerProps } from './quorum-controller.ts';
import { QuorumDiagram } from './QuorumDiagram.tsx';

/** The site that a node or the witness moves to on a click or the M key, by its current site. */
const NEXT_SITE: Readonly<Record<SiteLocation, SiteLocation>> = {
  first: 'second',
  second: 'third',
  third: 'first',
};

/** Returns the action that fails a working part of the diagram, or restores a failed one. */
function toggleOf({ cluster }: QuorumState, part: string): QuorumAction {
  if (part === 'link') return { kind: 'link', isCut: !cluster.isCut };
  if (part === 'witness') return { kind: 'witness', isOn: !cluster.isWitnessOn };
  const isOn = !cluster.servers.some(
    (server) => server.isOn && (server.id === part || server.site === part),
  );
  return part === 'first' || part === 'second'
    ? { kind: 'site', site: part, isOn }
    : { kind: 'power', server: part, isOn };
}

/** Returns the faults that affect the link or a whole site, or their repairs. */
export function siteActionsOf({ quorumState, act }: QuorumController): readonly MenuAction[] {
  const { isCut, servers } = quorumState.cluster;
  const toggle = (part: string) => () => act(toggleOf(quorumState, part));
  const sites = MAIN_SITES.flatMap((site) => {
    const siteServers = servers.filter((server) => server.site === site);
    const verb = siteServers.some(({ isOn }) => isOn) ? 'Power off' : 'Power on';
    return siteServers.length > 0 ? { label: `${verb} the ${site} site`, run: toggle(site) } : [];
  });
  return [
    { label: `${isCut ? 'Reconnect' : 'Disconnect'} the sites`, run: toggle('link') },
    ...sites,
  ];
}

/** Returns the node or witness that an event is aimed at. A node's plug does not count. */
function voterAt({ target }: Event) {
  const handle = (target as Element).closest<HTMLElement>('.server-title, .witness-box');
  const site = handle?.closest<HTMLElement>('[data-site]')?.dataset['site'] as SiteLocation;
  return handle && { handle, site, id: handle.dataset['part'] ?? '' };
}

/** Handles the reader's input in the diagram. Returns a function that removes the listeners. */
function listen(
  area: HTMLElement,
  { quorumState, clickMode, act, moveVoter }: QuorumController,
): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const onClick = (event: MouseEvent): void => {
    const voter = voterAt(event);
    const part = (event.target as Element).closest<HTMLElement>('[data-part]')?.dataset['part'];
    if (voter && clickMode === 'move') moveVoter(voter.id, NEXT_SITE[voter.site]);
    else if (part) act(toggleOf(quorumState, part));
  };
  const onPointerDown = (event: PointerEvent): void => {
    const voter = voterAt(event);
    if (voter) startDrag(event, voter.handle, (to) => to !== voter.site && moveVoter(voter.id, to));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const voter = voterAt(event);
    const { key, ctrlKey, metaKey, altKey } = event;
    if (voter && key.toLowerCase() === 'm' && !ctrlKey && !metaKey && !altKey)
      moveVoter(voter.id, NEXT_SITE[voter.site]);
  };
  area.addEventListener('click', onClick, { signal });
  area.addEventListener('pointerdown', onPointerDown, { signal });
  area.addEventListener('keydown', onKeyDown, { signal });
  return () => listeners.abort();
}

/** Returns the tooltip of each part, which says what selecting it does. */
function hintsOf({ quorumState, clickMode }: QuorumController): Readonly<Record<string, string>> {
  const voter =
    clickMode === 'move'
      ? 'Select to move it to the next site.'
      : 'Select to switch its power. Drag it or press M to move it to another site.';
  const site = 'Select to switch the power of the whole site.';
  return {
    ...Object.fromEntries(quorumState.cluster.servers.map(({ id }) => [id, voter])),
    witness: voter,
    first: site,
    second: site,
    link: 'Select to disconnect or reconnect the two sites.',
  };
}

function Buttons({
  controller: { quorumState, act },
  part,
}: QuorumControllerProps & { readonly part: SiteLocation }): VNode {
  const { isThirdSiteCut, servers } = quorumState.cluster;
  const button = (label: string, action: QuorumAction): VNode => (
    <button type="button" class="tool" onClick={() => act(action)}>
      {label}
    </button>
  );
  const hasOwnLink =
    part === 'third' && (isThirdSiteCut || servers.some(({ site }) => site === part));
  return (
    <>
      {canForceQuorum(quorumState, part) && button('Force quorum', { kind: 'force', site: part })}
      {hasOwnLink &&
        button(isThirdSiteCut ? 'Reconnect this site' : 'Disconnect this site', {
          kind: 'third-link',
          isCut: !isThirdSiteCut,
        })}
    </>
  );
}

/** Lets the reader fail any part of the quorum diagram, and move nodes and the witness. */
export function EditableQuorumDiagram({ controller }: QuorumControllerProps): VNode {
  const area = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => listen(area.current as HTMLElement, controller), [controller]);
  return (
    <DiagramWithDefinitions
      frame={{ definitions: hintsOf(controller), narratedEvent: null }}
      areaRef={area}
    >
      <QuorumDiagram
        quorumState={controller.quorumState}
        buttonsFor={(part) => <Buttons controller={controller} part={part} />}
      />
    </DiagramWithDefinitions>
  );
}
