import {
  MAIN_SITES,
  SITE_LOCATIONS,
  type QuorumAction,
  type QuorumDesign,
  type SiteLocation,
} from './cluster.ts';
import { QUORUM_PRODUCTS, type QuorumProductId } from './products.ts';
import { replayActionsOnDesign, type QuorumState } from './quorum-state.ts';

/** A cluster, a list of actions and the playback position in that list. */
export interface QuorumRun {
  readonly design: QuorumDesign;
  readonly actions: readonly QuorumAction[];
  /** The number of actions that have been applied. */
  readonly step: number;
}

const MAX_NODES = 8;

/** Returns the run of a healthy cluster. Its next step is a link failure. */
export const initialQuorumRun = (design: QuorumDesign): QuorumRun => ({
  design,
  actions: [{ kind: 'link', isCut: true }],
  step: 0,
});

/** Returns the run that leads to a state, positioned at its end. */
export const runEndingInState = ({ design, actions }: QuorumState): QuorumRun =>
  actions.length === 0 ? initialQuorumRun(design) : { design, actions, step: actions.length };

export const stateOfRun = ({ design, actions, step }: QuorumRun): QuorumState =>
  replayActionsOnDesign({ actions: actions.slice(0, step) }, design);

/** Applies an action at the playback position, in place of any later actions. */
export const withAction = (
  { design, actions, step }: QuorumRun,
  action: QuorumAction,
): QuorumRun => ({
  design,
  actions: [...actions.slice(0, step), action],
  step: step + 1,
});

function formatAction(action: QuorumAction): string {
  if (action.kind === 'force') return `force-quorum+${action.site}`;
  if ('isCut' in action) return `${action.isCut ? 'cut' : 'mend'}+${action.kind}`;
  const verb = action.isOn ? 'power-on' : 'power-off';
  if (action.kind === 'witness') return `${verb}+witness`;
  return `${verb}+${action.kind === 'site' ? action.site : action.server}`;
}

/** Returns every action that a link can contain. */
function possibleActions(): readonly QuorumAction[] {
  const nodes = Array.from({ length: MAX_NODES }, (_, index) => `NODE${index + 1}`);
  return [
    ...SITE_LOCATIONS.map((site): QuorumAction => ({ kind: 'force', site })),
    ...[true, false].flatMap((isOn): QuorumAction[] => [
      { kind: 'link', isCut: isOn },
      { kind: 'third-link', isCut: isOn },
      { kind: 'witness', isOn },
      ...MAIN_SITES.map((site): QuorumAction => ({ kind: 'site', site, isOn })),
      ...nodes.map((server): QuorumAction => ({ kind: 'power', server, isOn })),
    ]),
  ];
}

/** Formats a run for a share link: `etcd;nodes=first,second;witness=none;do=cut+link;step=1`. */
export function formatQuorumRun({ design, actions, step }: QuorumRun): string {
  const { product, servers, witness } = design;
  const cluster = `${product};nodes=${servers.join()};witness=${witness ?? 'none'}`;
  return `${cluster};do=${actions.map(formatAction).join()};step=${step}`;
}

const LINK = /^([\w-]+);nodes=([a-z,]+);witness=([a-z]+);do=([\w+,-]{1,2000});step=(\d{1,3})$/;

const isSite = (text: string): text is SiteLocation => SITE_LOCATIONS.some((site) => site === text);
const isProduct = (text: string): text is QuorumProductId => Object.hasOwn(QUORUM_PRODUCTS, text);

/** Parses the text that `formatQuorumRun` returns. Returns null if any part of it is invalid. */
export function parseQuorumRun(text: string): QuorumRun | null {
  const [, product = '', nodes = '', witness = '', list = '', step = ''] = LINK.exec(text) ?? [];
  const servers = nodes.split(',');
  if (!isProduct(product) || servers.length > MAX_NODES || !servers.every(isSite)) return null;
  if (witness !== 'none' && !isSite(witness)) return null;
  const actionsByName = new Map(possibleActions().map((action) => [formatAction(action), action]));
  const actions = list.split(',').map((name) => actionsByName.get(name));
  if (!actions.every((action) => action !== undefined) || Number(step) > actions.length)
    return null;
  const design = { servers, witness: witness === 'none' ? null : witness, product };
  return { design, actions, step: Number(step) };
}
