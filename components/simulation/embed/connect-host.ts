// The frame's side of `<cluster-simulation>`. A plain iframe sends no messages, and so receives none.
import { resolveButtons, type HostButton } from '#authoring/other-sites/buttons';
import { planOf, unpackScenario, type Plan } from '#model';
import { replaceLinksWithButtons } from '../../article/index.ts';
import type {
  ConnectMessage,
  HostMessage,
  PlayerProps,
  Report,
} from '../../other-sites/protocol.ts';

/** Holds a copy of each of the host's buttons, so that the player treats it like one in an article. */
const copies = Object.assign(document.createElement('div'), { hidden: true });
let buttons: readonly HostButton[] = [];
let lastRequest = '';
let lastReport = '';

function copyOf(id: string, button: HostButton, index: number): HTMLElement {
  const link = document.createElement('a');
  if ('problem' in button) return link;
  const cues = JSON.stringify([{ kind: 'link', figure: id, play: button.play }]);
  Object.assign(link.dataset, { do: button.action, figureId: id, cue: index, cues });
  return link;
}

function setButtons(id: string, plan: Plan, message: ConnectMessage): void {
  const request = JSON.stringify(message.buttons);
  if (request === lastRequest) return;
  lastRequest = request;
  buttons = resolveButtons(plan, message.run, message.buttons);
  copies.replaceChildren(...buttons.map((button, index) => copyOf(id, button, index)));
  replaceLinksWithButtons(id);
}

function report(title: string): void {
  const player = document.querySelector<HTMLElement>('[data-simulation][data-ready="true"]');
  const { service = '', owner = '', phase = '' } = player?.dataset ?? {};
  const message: Report = {
    type: 'report',
    title,
    state: { service, owner, phase },
    buttons: buttons.map((button, index) =>
      'problem' in button
        ? button
        : { isPlaying: copies.children[index]?.matches('.done') === true },
    ),
  };
  if (!player || JSON.stringify(message) === lastReport) return;
  lastReport = JSON.stringify(message);
  parent.postMessage(message, '*');
}

function reportChanges(title: string): void {
  const observer = new MutationObserver(() => report(title));
  const attributeFilter = ['data-service', 'data-owner', 'data-phase', 'data-ready'];
  observer.observe(document.body, { attributeFilter, subtree: true });
  observer.observe(copies, { attributeFilter: ['class'], subtree: true });
}

/** @param start returns the player's props, and first renders it if the host has sent them */
export function connectHost(start: (sent: PlayerProps | undefined) => PlayerProps): void {
  let player: { readonly id: string; readonly plan: Plan } | undefined;
  addEventListener('message', ({ source, data }: MessageEvent<HostMessage | null>) => {
    if (source !== parent || parent === window) return;
    if (data?.type === 'theme') document.documentElement.dataset['theme'] = data.theme;
    if (data?.type === 'press') (copies.children[data.button] as HTMLElement | undefined)?.click();
    if (data?.type !== 'connect') return;
    if (!player) {
      const { id, scenario } = start(data.player);
      player = { id, plan: planOf(unpackScenario(scenario)) };
      document.body.append(copies);
      reportChanges(player.plan.scenario.title);
    }
    setButtons(player.id, player.plan, data);
    lastReport = '';
    report(player.plan.scenario.title);
  });
}
