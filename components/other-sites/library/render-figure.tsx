// Renders the static parts of another site's `<Simulation>`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import postcss from 'postcss';
import { renderToString } from 'preact-render-to-string';
import {
  nameOfScenario,
  planWithRunFirst,
  runTimedActions,
  type HostTag,
} from '#authoring/other-sites';
import { packScenario } from '#model';
import { describeOutcome, diagramViewOf, storyboardOf, type DetailLevel } from '#presentation';
import { Diagram } from '../../shared/diagram/Diagram.tsx';
import type { PlayerProps } from '../protocol.ts';

interface Figure {
  readonly player: PlayerProps;
  /** The diagram at rest, with its styles, as a whole page. */
  readonly still: string;
  /** The name and result of the simulation's run. */
  readonly title: string;
  readonly moments: ReturnType<typeof storyboardOf>;
}

/** Removes the rules for classes that some HTML does not have. */
function stylesUsedBy(html: string, styles: string): string {
  const words = new Set(html.match(/[\w-]+/g));
  const couldMatch = (selector: string): boolean =>
    (selector.split('(')[0]?.match(/(?<=\.)[a-z][\w-]*/g) ?? []).every((name) => words.has(name));
  const sheet = postcss.parse(styles);
  sheet.walkRules((rule) => {
    if (!rule.selectors.some(couldMatch)) rule.remove();
  });
  return sheet.toString();
}

function withStyles(diagram: string): string {
  const { styles, shapes } = JSON.parse(
    readFileSync(join(import.meta.dirname, 'still.json'), 'utf8'),
  ) as Record<'styles' | 'shapes', string>;
  const html = `<div class="simulation-figure"><div class="simulation">${diagram}</div></div>${shapes}`;
  const centred =
    'body{min-height:100vh;display:grid;grid-template:auto/minmax(0,1fr);align-content:center;background:var(--ground)}';
  // The still inherits its host's security policy. If that blocks the styles, the still stays hidden.
  const shown = 'html{display:block}';
  return `<!doctype html><html hidden><style>${stylesUsedBy(html, styles)}${centred}${shown}</style>${html}`;
}

/** @param tag a `<Simulation>` that has passed its checks */
export function renderFigure({ values, plan: loaded }: HostTag): Figure {
  if (!loaded) throw new Error('a simulation always has a scenario');
  const { scenario: name = '', run: first, detail = 'parts', question } = values;
  const plan = planWithRunFirst(loaded, first);
  const { scenario } = plan;
  const [script] = scenario.tries;
  const run = runTimedActions(plan, script?.do ?? []);
  const frame = runTimedActions(plan, []).frameAt(scenario.start);
  return {
    player: { id: nameOfScenario(name), scenario: packScenario(scenario), detail, question },
    still: withStyles(
      renderToString(
        <Diagram frame={frame} view={diagramViewOf(frame, { detail: detail as DetailLevel })} />,
      ),
    ),
    title: `${script?.label}. ${describeOutcome(run)}`,
    moments: storyboardOf(run),
  };
}
