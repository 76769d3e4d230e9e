import { fireEvent, render } from '@testing-library/preact';
import { describe, expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import {
  ELEMENTS_WITH_DEFINITIONS_SELECTOR,
  getTermDefinition,
  termIdOfDiagramElement,
} from '#components/shared/diagram/term-definitions.ts';
import { DiagramWithDefinitions } from '#components/shared/diagram/DiagramWithDefinitions.tsx';
import type { Frame } from '#presentation';
import { SCENARIO_OF_EACH_LAYOUT, frameOf } from './support/diagram-frames.ts';

const draw = (frame: Frame): Element => render(<Diagram frame={frame} isLive />).container;

/** Returns the terms in a diagram whose definition is missing or is not a single sentence. */
function undefinedTermsIn(frame: Frame): readonly string[] {
  const terms = [...draw(frame).querySelectorAll(ELEMENTS_WITH_DEFINITIONS_SELECTOR)].map(
    termIdOfDiagramElement,
  );
  expect(terms.length).toBeGreaterThan(5);
  return terms.filter((term) => !/^[^.]+\.$/.test(getTermDefinition(frame, term) ?? ''));
}

describe.each(SCENARIO_OF_EACH_LAYOUT)('the %s diagram', (scenario) => {
  const frame = frameOf(scenario);

  test('defines every part in one sentence', () => {
    expect(undefinedTermsIn(frame)).toEqual([]);
  });

  test('marks nothing as failed before a run', () => {
    const diagram = draw(frame);
    expect(
      diagram.querySelector('[data-tone="failed"]:not(.glyph), [data-failed="true"], em'),
    ).toBeNull();
    expect(diagram.textContent).not.toContain('✕');
  });

  test('has a legend', () => {
    expect(draw(frame).querySelector('.diagram-legend, .data-loss')).not.toBeNull();
  });
});

test('an idle server is called a node only if it belongs to a cluster', () => {
  expect(frameOf('scc-two-nodes').nodes[1]?.note).toBe('passive node');
  expect(frameOf('scr').nodes[1]?.note).toBe('standby server');
});

test.each([
  ['scc-two-nodes', ['0s fail array'], 'NODE2', 'no storage'],
  ['scc-split', ['0s cut private'], 'NODE2', 'no quorum'],
  ['ccr', ['0s fail share', '0s power-off NODE1'], 'NODE2', 'no quorum'],
  ['two-sites', ['0s cut link'], 'NODE3', 'no quorum'],
  ['dag-two-sites', ['0s cut link'], 'MBX3', 'no quorum'],
  ['ag-three-replicas', ['0s power-off SQL1', '0s power-off SQL2'], 'SQL3', 'no quorum'],
])('in %s, after %j, %s is blocked but not drawn as failed', (scenario, actions, id, reason) => {
  const frame = frameOf(scenario, '50s', ...actions);
  expect(frame.nodes.find((node) => node.id === id)?.blocked?.shortText).toBe(reason);
  const server = draw(frame).querySelector<HTMLElement>(`[data-server="${id}"]`);
  const tone = reason === 'no quorum' ? 'pending' : 'online';
  expect(server?.dataset).toMatchObject({ tone, owns: 'false' });
  expect(server?.textContent).toMatch(/quorum|array/i);
});

// The group stays online until the cluster notices a failure. A hung disk does not stop SQL Server.
test.each([
  [[], '0s', ['SQL1'], true],
  [['0s crash SQL1.sql'], '0s', [], true],
  [['0s hang-service SQL1.sql'], '1s', [], true],
  [['0s hang-service SQL1.sql'], '15s', [], false],
  [['0s hang-check SQL1.sql'], '1s', ['SQL1'], true],
  [['0s crash SQL1.sql'], '1m', ['SQL2'], true],
  [['0s crash SQL1.sql', '10m start-service SQL1.sql', '2h crash SQL2.sql'], '150m', [], false],
])('after %j, at %s, the running primary replicas are %j', (actions, time, primaries, isOnline) => {
  const diagram = draw(frameOf('ag-two-replicas', time, ...actions));
  const owners = [...diagram.querySelectorAll<HTMLElement>('[data-owns="true"]')];
  expect(owners.map(({ dataset }) => dataset['server'])).toEqual(primaries);
  expect(diagram.querySelector('.name-tag[data-held="true"]') !== null).toBe(isOnline);
});

// TechNet bb691321: with database portability, the target keeps its own name.
test.each(['0s', '30m', '2h'])('an SCR diagram has no cluster name at %s', (time) => {
  const frame = frameOf('scr', time, '0s fail E', '1m activate-copy SG1');
  expect(draw(frame).querySelector('.name-tag')).toBeNull();
});

test('a former SCR source shows its failure only on the disk that failed', () => {
  const frame = frameOf('scr', '2h', '0s fail E', '1m activate-copy SG1');
  expect(frame.nodes[0]?.blocked).not.toBeNull();
  const server = draw(frame).querySelector<HTMLElement>('[data-server="SERVER1"]');
  expect(server?.dataset).toMatchObject({ tone: 'online', owns: 'false' });
  const failures = server?.querySelectorAll<HTMLElement>('[data-tone="failed"], .blocked-note');
  expect([...(failures ?? [])].map(({ dataset }) => dataset['part'])).toEqual(['E']);
});

test('the parts that appear only after a failure are also defined', () => {
  const frames = [
    frameOf('scc-two-nodes', '5s', '0s power-off NODE1'),
    frameOf('ccr', '20s', '0s power-off NODE1'),
    frameOf('lcr', '1s', '0s damage-page SG1', '0s damage-log SG1'),
    frameOf('scr', '7h', '0s purge-mailbox SG1', '6h suspend-copy SG1'),
    frameOf('dag-late'),
  ];
  expect(frames.flatMap(undefinedTermsIn)).toEqual([]);
});

test.each([
  ['lcr', 160],
  ['ccr', 220],
])('the %s diagram has at most %i elements', (scenario, limit) => {
  expect(draw(frameOf(scenario)).querySelectorAll('*').length).toBeLessThanOrEqual(limit);
});

test.each([
  ['scc-two-nodes', 'shut-down NODE2', 'power-off NODE2'],
  ['scc-two-nodes', 'stop-cluster-service NODE2', 'hang NODE2'],
  ['ag-three-replicas', 'shut-down SQL3', 'power-off SQL3'],
])('in %s, "%s" is not drawn as a failure, but "%s" is', (scenario, planned, fault) => {
  const failuresAfter = (action: string): number =>
    draw(frameOf(scenario, '20m', `0s ${action}`)).querySelectorAll(
      '[data-tone="failed"]:not(.glyph), [data-failed="true"]',
    ).length;
  expect(failuresAfter(planned)).toBe(0);
  expect(failuresAfter(fault)).toBeGreaterThan(0);
});

test('suspended replication and a deletion that awaits replay are not drawn as failures', () => {
  const diagram = draw(frameOf('scr', '7h', '0s purge-mailbox SG1', '6h suspend-copy SG1'));
  expect(diagram.querySelector('[data-tone="failed"]')).toBeNull();
  expect(diagram.querySelectorAll('[data-term="deletion log"]')).toHaveLength(1);
});

test('pointing at a part outlines and defines it, until Escape or the next event', () => {
  const player = (frame: Frame) => (
    <DiagramWithDefinitions frame={frame}>
      <Diagram frame={frame} isLive />
    </DiagramWithDefinitions>
  );
  const frame = frameOf('scc-two-nodes');
  const { container, rerender } = render(player(frame));
  const disk = container.querySelector('[data-part="Q"]') as Element;
  const tooltip = container.querySelector('.part-definition') as Element;

  fireEvent.pointerMove(disk);
  expect(disk.hasAttribute('data-defined')).toBe(true);
  expect(tooltip.textContent).toMatch(/^The quorum disk/);
  fireEvent.keyDown(document.body, { key: 'Escape' });
  expect([disk.hasAttribute('data-defined'), tooltip.textContent]).toEqual([false, '']);

  fireEvent.pointerMove(container.querySelector('[data-part="E"]') as Element);
  expect(tooltip.textContent).not.toBe('');
  rerender(player(frameOf('scc-two-nodes', '1s', '0s power-off NODE1')));
  expect(tooltip.textContent).toBe('');
});

test('the servers of a DAG and their copies appear under their own site', () => {
  const frame = frameOf('dag-two-sites');
  const sites = frame.sites.map((site, index) => ({
    ...site,
    nodes: index === 0 ? ['MBX2', 'MBX4'] : ['MBX1', 'MBX3'],
  }));
  const diagram = draw({ ...frame, sites });
  const partsIn = (selector: string) =>
    [...diagram.querySelectorAll<HTMLElement>(selector)].map(({ dataset }) => dataset['part']);
  const servers = ['MBX2', 'MBX4', 'MBX1', 'MBX3'];
  expect(partsIn('.server-title')).toEqual(servers);
  expect(partsIn('.database-copy:first-child')).toEqual(servers.map((id) => `DB1.${id}`));
  expect(partsIn('[data-site="site-2"] .server-title')).toEqual(['MBX1', 'MBX3']);
});
