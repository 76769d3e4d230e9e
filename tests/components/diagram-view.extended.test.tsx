// Holds the tables of names and layers to the drawing, in both directions. The stylesheets' own
// selectors say what a layer hides.
import { globSync, readFileSync } from 'node:fs';
import { parse, type HTMLElement } from 'node-html-parser';
import postcss, { type Node, type Rule } from 'postcss';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { markParts } from '#components/shared/diagram/mark-parts.ts';
import { isWithin } from '#components/annotation/markers.ts';
import { StatusBar } from '#components/simulation/player/status/StatusBar.tsx';
import {
  DIAGRAM_LAYERS,
  diagramViewOf,
  focusOf,
  isDrawn,
  layersOfDiagram,
  layersOfFocus,
  PART_NAMES,
  type DetailLevel,
  type DiagramRequest,
  type Frame,
} from '#presentation';
import { resolvedSelectorsOf } from '../../tools/has-selector-rule.ts';
import { frameOf, runOf } from './support/diagram-frames.ts';

const ancestorsOf = ({ parent }: Node): Node[] => (parent ? [parent, ...ancestorsOf(parent)] : []);

/** The selectors of the elements that a withheld layer hides at any size. */
const HIDING = globSync('components/shared/diagram/**/*.css').flatMap((path) => {
  const selectors: string[] = [];
  postcss.parse(readFileSync(path, 'utf8')).walkDecls((declaration) => {
    const rule = ancestorsOf(declaration).find(({ type }) => type === 'rule') as Rule;
    if (['display: none', 'opacity: 0'].includes(String(declaration)))
      selectors.push(...resolvedSelectorsOf(rule).nodes.map(String));
  });
  return selectors
    .filter((selector) => selector.includes('data-withheld') && !selector.includes('::'))
    .map((selector) => selector.replaceAll(':focus-within', '[autofocus]').replaceAll(/\s+/g, ' '));
});

/** A scenario of each layout, with the states in which it draws what a healthy cluster does not. */
const DIAGRAMS: readonly [scenario: string, detail: DetailLevel, ...states: string[]][] = [
  ['one-server', 'parts'],
  ['scc-two-nodes', 'parts'],
  ['scc-two-nodes', 'resources'],
  ['two-of-each', 'parts'],
  ['three-nodes', 'parts'],
  ['two-sites', 'resources'],
  ['lcr', 'parts', '1m: 0s fail L', '1m: 0s purge-mailbox SG1'],
  [
    'ccr',
    'parts',
    '5m: 0s power-off NODE1',
    '20m: 0s power-off NODE1, 10m power-on NODE1',
    '1m: 0s purge-mailbox SG1',
  ],
  ['scr', 'parts', '1m: 0s fail L', '6h: 0s purge-mailbox SG1, 5h suspend-copy SG1'],
  ['dag', 'parts', '3s: 0s power-off MBX1', '7s: 0s power-off MBX1'],
  ['dag-late', 'parts', '7s: 0s power-off MBX1'],
  ['dag-dac', 'parts', '7s: 0s power-off MBX1'],
  [
    'ag-three-replicas',
    'timeouts',
    '8s: 0s hang-service SQL1.sql',
    '8s: 0s hang-service SQL2.sql',
    '25s: 0s hang-check SQL1.sql',
    '12s: 0s power-off SQL1',
    '1m: 0s power-off SQL2, 0s power-off SQL3',
  ],
];

describe.each(DIAGRAMS)('%s with the detail "%s"', (scenario, detail, ...states) => {
  const run = runOf(scenario);
  const { plan } = run;
  const first = frameOf(scenario);
  const frames = [first, ...states.map((state) => frameOf(scenario, ...state.split(/[:,] /)))];
  const names = [...PART_NAMES, ...Object.keys(plan.parts), ...first.sites.map(({ id }) => id)];
  const drawings = new Map<string, HTMLElement>();
  function draw(frame: Frame, request: DiagramRequest): HTMLElement {
    const view = diagramViewOf(frame, { detail, ...request });
    const render = () =>
      renderToString(
        <div class="scene" data-follows-text>
          <div data-withheld={view.withheld.join(' ')}>
            <StatusBar run={run} frame={frame} ending={null} />
            <Diagram frame={frame} view={view} isLive />
          </div>
        </div>,
      );
    const key = JSON.stringify([frames.indexOf(frame), view]);
    return drawings.getOrInsertComputed(key, () => parse(render()));
  }
  function elementsNamed(frame: Frame, name: string, request: DiagramRequest = {}) {
    const focus = focusOf(frame, [name]);
    const drawing = draw(frame, { focus, ...request });
    markParts(drawing.querySelector('.cluster-diagram') as HTMLElement, focus);
    return { drawing, elements: drawing.querySelectorAll('[data-focused]') };
  }
  const hiddenElements = new Map<HTMLElement, HTMLElement[]>();
  const hiddenIn = (drawing: HTMLElement) =>
    hiddenElements.getOrInsertComputed(drawing, () =>
      HIDING.flatMap((selector) => drawing.querySelectorAll(selector)),
    );

  test('the content check accepts exactly the names that are drawn', () => {
    const drawn = names.filter((name) =>
      // A row takes the ID of whichever of its resources is in trouble.
      (name in plan.resources ? [first] : frames).some(
        (frame) => elementsNamed(frame, name).elements.length > 0,
      ),
    );
    expect(names.filter((name) => isDrawn(plan, first, detail, name))).toEqual(drawn);
  });

  test('the table lists exactly the layers that change the drawing', () => {
    const changing = DIAGRAM_LAYERS.filter((layer) =>
      frames.some((frame) => {
        const drawing = draw(frame, { withheld: [layer] });
        return hiddenIn(drawing).length > 0 || drawing.text !== draw(frame, {}).text;
      }),
    );
    expect(layersOfDiagram(first)).toEqual(changing);
  });

  test('a focus draws its part, even if the text has hidden every layer', () => {
    const stillHidden = names.filter((name) => {
      const needed = layersOfFocus(plan, first, name);
      const withheld = DIAGRAM_LAYERS.filter((layer) => !needed.includes(layer));
      const { drawing, elements } = elementsNamed(first, name, { withheld });
      const isHidden = (element: HTMLElement) =>
        hiddenIn(drawing).some((hidden) => isWithin(element, hidden));
      return elements.length > 0 && elements.every(isHidden);
    });
    expect(stillHidden).toEqual([]);
  });
});
