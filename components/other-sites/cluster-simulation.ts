import { SIMULATION_MARKUP } from './markup.ts';
import { attributeProblemOf, showProblem } from './problems.ts';
import {
  FRAME_NAME,
  type FrameMessage,
  type HostMessage,
  type PlayerProps,
  type Report,
  type Theme,
} from './protocol.ts';

/** A page that has loaded answers at once, and an error page never does. A late answer removes the notice. */
const ANSWER_MS = 3_000;

const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';

/** The page that a frame shows. */
export interface FrameSource {
  readonly url: string;
  /** The scenario, if the page has none. */
  readonly player?: PlayerProps;
  /** The site that the page belongs to. */
  readonly site?: { readonly name: string; readonly url: string };
}

/** A `<cluster-do>`, as its simulation sees it. */
export interface Button extends HTMLElement {
  readonly values: Readonly<Record<string, string>>;
}

function scrollTo(element: Element, block: ScrollLogicalPosition): void {
  const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
  element.scrollIntoView({ block, behavior: isCalm ? 'instant' : 'smooth' });
}

/** `<cluster-simulation>`: the embedded player in a frame. */
export class ClusterSimulation extends HTMLElement {
  /** Finds the embedded page of a scenario, or returns the mistake in its name. `embed.js` sets this. */
  static findScenario: ((name: string) => FrameSource | string) | undefined;

  readonly #root = this.attachShadow({ mode: 'open' });
  #frame: HTMLIFrameElement | undefined;
  #player: PlayerProps | undefined;
  #buttons: readonly Button[] = [];
  #report: Report | undefined;
  /** The button that the reader pressed before the frame was ready. */
  #waiting: Button | undefined;

  connectedCallback(): void {
    this.#root.innerHTML = SIMULATION_MARKUP;
    const source = attributeProblemOf(this, ['scenario', 'id', 'run']) ?? this.#findSource();
    if (typeof source === 'string') return showProblem(this, source);
    showProblem(this, undefined);
    this.#load(source);
    addEventListener('message', this.#receive);
  }

  /** A frame that leaves the document loses its page. */
  disconnectedCallback(): void {
    removeEventListener('message', this.#receive);
    this.#frame = this.#report = undefined;
    this.removeAttribute('ready');
  }

  /** Sets the buttons that control this simulation, in the order of the text. */
  setButtons(buttons: readonly Button[]): void {
    this.#buttons = buttons;
    if (this.#report) this.#connect();
  }

  /** Brings the player into view, and plays a button's run as soon as it can. */
  press(button: Button): void {
    this.#comeIntoView(button);
    if (this.#report) return this.#send({ type: 'press', button: this.#buttons.indexOf(button) });
    this.#waiting = button;
    this.#part('span').textContent ||= 'Loading…';
    if (this.#frame) this.#frame.loading = 'eager';
  }

  #part(selector: string): HTMLElement {
    return this.#root.querySelector(selector) as HTMLElement;
  }

  #findSource(): FrameSource | string {
    // The Astro tag supplies its own page and scenario.
    const { source } = this.dataset;
    if (source) return JSON.parse(source) as FrameSource;
    const name = this.getAttribute('scenario');
    const found = name && ClusterSimulation.findScenario?.(name);
    return found || 'name a scenario, as in scenario="scc-two-nodes"';
  }

  #load({ url, player, site }: FrameSource): void {
    const frame = document.createElement('iframe');
    this.#frame = frame;
    this.#player = player;
    Object.assign(frame, { allow: 'clipboard-write', loading: 'lazy', inert: true });
    frame.name = FRAME_NAME + (frame.style.colorScheme = this.#themeOf());
    frame.title = 'Cluster simulation';
    frame.src = url;
    // A sandbox cannot contain a page of the host's own origin. Without its origin, Chrome would not
    // cache the page's script, so each frame would download it.
    if (!frame.src.startsWith(`${location.origin}/`)) frame.sandbox.value = SANDBOX;
    frame.addEventListener('load', () => {
      this.#connect();
      this.#followTheme();
      setTimeout(() => {
        if (frame === this.#frame && !this.#report)
          this.#part('span').textContent = 'The simulation could not be loaded.';
      }, ANSWER_MS);
    });
    // The room's colour has a transition, so this follows any way of switching the page's theme.
    this.#part('.room').addEventListener('transitionend', () => this.#followTheme());
    this.#part('.room').append(frame);
    if (!site) return;
    const credit = { hidden: false, href: site.url, textContent: `From ${site.name}` };
    Object.assign(this.#part('a'), credit);
  }

  /** Scrolls the player to the bottom of the window, unless all of it is in view. */
  #comeIntoView(button: Button): void {
    const header = Number.parseFloat(getComputedStyle(this.#part('.below')).scrollMarginTop);
    const [own, words] = [this.getBoundingClientRect(), button.getBoundingClientRect()];
    const isInView = own.top >= Math.min(header, scrollY) - 1 && own.bottom <= innerHeight + 1;
    const distance = isInView ? 0 : own.bottom - innerHeight;
    if (!isInView) scrollTo(this, 'end');
    const back = this.#part('button');
    back.hidden =
      distance === 0 || (words.top - distance >= header && words.bottom - distance <= innerHeight);
    back.onclick = () => {
      scrollTo(button, 'center');
      button.focus({ preventScroll: true });
      back.hidden = true;
    };
  }

  #send(message: HostMessage): void {
    this.#frame?.contentWindow?.postMessage(message, '*');
  }

  #connect(): void {
    const run = this.getAttribute('run') ?? undefined;
    const buttons = this.#buttons.map(({ values }) => values);
    this.#send({ type: 'connect', player: this.#player, run, buttons });
  }

  /** Many pages declare no `color-scheme`, so light text is the sign of a dark page. */
  #themeOf(): Theme {
    const lightness = Number(/[\d.]+/.exec(getComputedStyle(this.#part('.room')).color)?.[0]);
    return lightness > 0.62 ? 'dark' : 'light';
  }

  #followTheme(): void {
    const theme = this.#themeOf();
    // A frame is transparent only if it has the same scheme as its page.
    if (this.#frame) this.#frame.style.colorScheme = theme;
    this.#send({ type: 'theme', theme });
  }

  readonly #receive = ({ source, data }: MessageEvent<FrameMessage | null>): void => {
    const frame = this.#frame;
    if (!frame || source !== frame.contentWindow) return;
    if (data?.type !== 'painted' && data?.type !== 'report') return;
    frame.className = 'shown';
    frame.inert = false;
    if (data.type === 'painted') return;
    const previous = this.#report;
    this.#report = data;
    frame.title = data.title;
    for (const [index, button] of this.#buttons.entries()) {
      showProblem(button, data.buttons[index]?.problem);
      button.toggleAttribute('playing', data.buttons[index]?.isPlaying === true);
    }
    if (!previous) this.#becomeReady();
    if (JSON.stringify(data.state) === JSON.stringify(previous?.state)) return;
    for (const name of ['service', 'owner', 'phase'] as const)
      this.setAttribute(name, data.state[name]);
    this.dispatchEvent(new CustomEvent('cluster-change', { bubbles: true, detail: data.state }));
  };

  #becomeReady(): void {
    this.#part('span').textContent = '';
    this.toggleAttribute('ready', true);
    // The buttons may have changed since the frame loaded.
    this.#connect();
    if (this.#waiting) this.#send({ type: 'press', button: this.#buttons.indexOf(this.#waiting) });
    this.#waiting = undefined;
  }
}
