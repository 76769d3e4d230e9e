import { ClusterSimulation, type Button } from './cluster-simulation.ts';
import { BUTTON_MARKUP } from './markup.ts';
import { attributeProblemOf, showProblem } from './problems.ts';

const ATTRIBUTES = ['action', 'run', 'from', 'until', 'simulation'];

/**
 * Returns a button's simulation, or the reason that it has none. It searches outwards, so that each
 * post on a blog's front page finds its own.
 */
function simulationOf(button: Element): ClusterSimulation | string {
  const name = button.getAttribute('simulation');
  const isCandidate = (other: Element): boolean =>
    (name === null || name === (other.id || other.getAttribute('scenario'))) &&
    other.closest('article')?.contains(button) !== false;
  for (let scope = button.parentElement; scope; scope = scope.parentElement) {
    const [found, another] = [...scope.querySelectorAll('cluster-simulation')].filter(isCandidate);
    if (another)
      return 'this could mean several simulations; give one its own id="…", and name it in simulation="…"';
    if (found instanceof ClusterSimulation) return found;
  }
  return `add a <cluster-simulation${name ? ` id="${name}"` : ''}>`;
}

/** Gives each simulation its buttons, because where one stops depends on the others. */
function assignButtons(): Map<ClusterDo, ClusterSimulation> {
  const assigned = new Map<ClusterDo, ClusterSimulation>();
  for (const button of document.querySelectorAll<ClusterDo>('cluster-do')) {
    const found = attributeProblemOf(button, ATTRIBUTES) ?? simulationOf(button);
    if (typeof found === 'string') showProblem(button, found);
    else {
      if (!found.hasAttribute('ready')) showProblem(button, undefined);
      assigned.set(button, found);
    }
  }
  for (const simulation of document.querySelectorAll<ClusterSimulation>('cluster-simulation'))
    simulation.setButtons([...assigned.keys()].filter((each) => assigned.get(each) === simulation));
  return assigned;
}

let timer: ReturnType<typeof setTimeout> | undefined;

/** Waits for the rest of the HTML, or of a script's changes. */
function assignButtonsSoon(): void {
  clearTimeout(timer);
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', assignButtonsSoon);
  else timer = setTimeout(assignButtons);
}

/** `<cluster-do>`: words that play an action in a `<cluster-simulation>`. */
export class ClusterDo extends HTMLElement implements Button {
  static readonly observedAttributes = ATTRIBUTES;

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open', delegatesFocus: true });
    root.innerHTML = BUTTON_MARKUP;
    // A `<button>` element cannot wrap with its sentence.
    Object.assign(root.querySelector('span') ?? {}, { role: 'button', tabIndex: 0 });
    this.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      if (!event.repeat) this.click();
    });
    this.addEventListener('click', () => {
      const simulation = assignButtons().get(this);
      if (!this.hasAttribute('problem')) simulation?.press(this);
    });
  }

  get values(): Record<string, string> {
    const written = [...this.attributes].filter(({ name }) => ATTRIBUTES.includes(name));
    return Object.fromEntries(written.map(({ name, value }) => [name, value]));
  }

  connectedCallback(): void {
    assignButtonsSoon();
  }

  disconnectedCallback(): void {
    assignButtonsSoon();
  }

  attributeChangedCallback(): void {
    assignButtonsSoon();
  }
}
