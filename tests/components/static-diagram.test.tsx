import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { staticDiagramFrameAt } from '#authoring';
import { StaticClusterDiagram } from '#components/static-diagram/StaticClusterDiagram.tsx';

/** The text fragments that the diagram shows for a powered-off node: its name, then its state. */
const POWERED_OFF_TEXT = ['NODE1', '✕ ', 'powered off'].join('');

/** Renders NODE1's power failure at an instant, and returns the diagram's texts. */
function renderStillAt(at: string) {
  const { container } = render(
    <StaticClusterDiagram
      {...staticDiagramFrameAt({ scenario: 'scc-two-nodes', run: 'pull-the-plug', at })}
    />,
  );
  return {
    dark: container.querySelector('.dark')?.parentElement?.textContent,
    disks: container.querySelector('.disks')?.textContent,
    said: container.querySelector('[role="img"]')?.getAttribute('aria-label'),
  };
}

test('a static diagram and its alternative text show the powered-off node and the quorum owner', () => {
  const silence = renderStillAt('3s');
  expect(silence.dark).toBe(POWERED_OFF_TEXT);
  expect(silence.disks).toBe('Quorum owner: NODE1');
  expect(silence.said).toContain('No node runs EXMBX.');

  const start = renderStillAt('+25s');
  expect(start.dark).toBe(POWERED_OFF_TEXT);
  expect(start.disks).toBe('Quorum owner: NODE2');
  expect(start.said).toContain('NODE2 runs EXMBX.');
  expect(start.said).toContain('0 of 240 users are connected.');
});

test('a static diagram of an availability group shows its timeouts', () => {
  const instant = { scenario: 'ag-three-replicas', run: 'freeze-25', at: '12s' };
  const { container } = render(<StaticClusterDiagram {...staticDiagramFrameAt(instant)} />);
  const timeouts = [...container.querySelectorAll('.timeout')].map(
    ({ textContent }) => textContent,
  );
  expect(timeouts).toEqual(['0Lease', '0Session', '9Heartbeat', '14Health check']);
  const said = container.querySelector('[role="img"]')?.getAttribute('aria-label');
  expect(said).toContain('Writes are unavailable. SQL1: frozen');
});

test('a static diagram names the failed hardware in text', () => {
  const instant = { scenario: 'lcr', run: 'log-disk-dies', at: '5m' };
  const { container } = render(<StaticClusterDiagram {...staticDiagramFrameAt(instant)} />);
  expect(container.querySelector('.disks')?.textContent).toBe('Active copy disk failed');
  expect(container.querySelector('.state')?.textContent).toContain('Database failed');
});
