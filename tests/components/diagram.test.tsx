import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/simulation/diagram/Diagram.tsx';
import type { Frame } from '#presentation';
import { cluster } from '../model/support/cluster.ts';
import { START } from '../model/support/scenario.ts';
import { frameOfExecution } from '../presentation/support/frames.ts';
import { createTestSimulation } from './support/test-simulation.ts';

const { frame } = createTestSimulation().$view.get();

/** Renders the diagram and returns a function that reads the text of a node. */
function renderDiagram(shownFrame: Frame, detail: 'first' | 'parts' | 'networks' = 'parts') {
  const { container } = render(<Diagram frame={shownFrame} detail={detail} />);
  const nodeText = (node: string): string =>
    container.querySelector(`.machine[data-part="${node}"]`)?.textContent ?? '';
  return { container, nodeText };
}

test('Diagram is a single image, labelled with the current event, with no focusable elements', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const { container } = renderDiagram(simulation.$view.get().frame);
  const image = container.querySelector('[role="img"]');
  expect(image?.getAttribute('aria-label')).toBe('You power off NODE1.');
  expect(container.querySelectorAll('button, a, [tabindex]')).toHaveLength(0);
});

test('a disconnected storage path is not covered by the line from the owner to its disks', () => {
  const simulation = createTestSimulation();
  const ownerLine = (): Element | null =>
    renderDiagram(simulation.$view.get().frame).container.querySelector('.disk-link line');
  expect(ownerLine()).not.toBeNull();
  simulation.act('cut NODE1.path-1');
  expect(ownerLine()).toBeNull();
});

test('after a failover, Diagram shows the resources on the new owner and the old owner as off', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  const { nodeText } = renderDiagram(simulation.$view.get().frame);
  expect(nodeText('NODE2')).toContain('Database');
  expect(nodeText('NODE1')).not.toContain('Database');
  expect(nodeText('NODE1')).toContain('off');
});

test('Diagram simplifies the mailbox server at the lowest detail level and shows every network at the highest', () => {
  expect(renderDiagram(frame, 'first').nodeText('NODE1')).toContain('Mail serviceonline');
  expect(renderDiagram(frame, 'first').container.querySelectorAll('.heartbeats')).toHaveLength(1);
  expect(renderDiagram(frame, 'networks').container.querySelectorAll('.heartbeats')).toHaveLength(
    2,
  );
});

test('Diagram shows a standalone server as one node without heartbeats', () => {
  const standaloneFrame = createTestSimulation('one-server').$view.get().frame;
  const { container } = renderDiagram(standaloneFrame);
  expect(container.querySelectorAll('.machine')).toHaveLength(1);
  expect(container.querySelector('.heartbeats')).toBeNull();
});

test('with eight nodes, Diagram shows the active node in detail and also shows the passive nodes and the witness', () => {
  const eightNodeCluster = cluster({ nodes: 8, quorum: 'node-and-file-share-majority' });
  const { container, nodeText } = renderDiagram(
    frameOfExecution(eightNodeCluster.run().execution, START),
  );
  expect(container.querySelectorAll('.machine')).toHaveLength(8);
  expect(container.querySelectorAll('.machine:has(.resource-stack)')).toHaveLength(1);
  expect(nodeText('NODE8')).toContain('passive');
  expect(container.querySelector('.witness')?.textContent).toContain('locked by');
});

test('Diagram shows the selected node in detail instead of the active node', () => {
  const { execution } = cluster({ nodes: 4, quorum: 'node-majority' }).run();
  const { container } = render(
    <Diagram frame={frameOfExecution(execution, START)} detail="parts" selectedId="NODE3" />,
  );
  const openCards = container.querySelectorAll('.node-card[data-open="true"]');
  expect([...openCards].map((card) => card.querySelector('b')?.textContent)).toEqual(['NODE3']);
});

test('Diagram shows both sites, with a "Cut the link" button only when it is interactive', () => {
  const sites = [['NODE1', 'NODE2', 'witness'], ['NODE3']];
  const twoSiteCluster = cluster({ nodes: 3, quorum: 'node-and-file-share-majority', sites });
  const twoSiteFrame = frameOfExecution(twoSiteCluster.run().execution, START);
  const { container } = render(<Diagram frame={twoSiteFrame} detail="parts" isLive />);
  const [first, second] = container.querySelectorAll('.site-frame');
  expect(first?.querySelectorAll('.machine, .witness')).toHaveLength(3);
  expect(second?.querySelectorAll('.machine, .witness')).toHaveLength(1);
  expect(container.querySelector('.site-link')?.textContent).toBe('Cut the link');
  expect(renderDiagram(twoSiteFrame).container.querySelector('.site-link')?.textContent).toBe(
    'link',
  );
});
