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
    poweredOffNode: container.querySelector('.powered-off')?.parentElement?.textContent,
    disks: container.querySelector('.disks')?.textContent,
    altText: container.querySelector('[role="img"]')?.getAttribute('aria-label'),
  };
}

test('a static diagram and its alternative text show the powered-off node and the quorum owner', () => {
  const beforeDetection = renderStillAt('3s');
  expect(beforeDetection.poweredOffNode).toBe(POWERED_OFF_TEXT);
  expect(beforeDetection.disks).toBe('Quorum owner: NODE1');
  expect(beforeDetection.altText).toContain('EXMBX is not running on any node.');

  const afterFailover = renderStillAt('+25s');
  expect(afterFailover.poweredOffNode).toBe(POWERED_OFF_TEXT);
  expect(afterFailover.disks).toBe('Quorum owner: NODE2');
  expect(afterFailover.altText).toContain('NODE2 runs EXMBX.');
  expect(afterFailover.altText).toContain('0 of 240 users are connected.');
});

test('a static diagram of an availability group shows its timeouts', () => {
  const instant = { scenario: 'ag-three-replicas', run: 'freeze-25', at: '12s' };
  const { container } = render(<StaticClusterDiagram {...staticDiagramFrameAt(instant)} />);
  const timeouts = [...container.querySelectorAll('.timeout')].map(
    ({ textContent }) => textContent,
  );
  expect(timeouts).toEqual(['0Lease', '0Session', '9Heartbeat', '14Health check']);
  const altText = container.querySelector('[role="img"]')?.getAttribute('aria-label');
  expect(altText).toContain('Writes are unavailable. SQL1: frozen');
});

test('a static diagram names the failed hardware in text', () => {
  const instant = { scenario: 'lcr', run: 'log-disk-dies', at: '5m' };
  const { container } = render(<StaticClusterDiagram {...staticDiagramFrameAt(instant)} />);
  expect(container.querySelector('.disks')?.textContent).toBe('Active copy disk failed');
  expect(container.querySelector('.state')?.textContent).toContain('Database failed');
});

test('a static diagram of a service without users shows the state of the service', () => {
  const still = staticDiagramFrameAt({ scenario: 'failback', run: 'back-at-noon', at: '11h' });
  const { container } = render(<StaticClusterDiagram {...still} />);
  const status = `${still.frame.identity.name} is online`;
  expect(container.querySelector('text.end')?.textContent).toBe(status);
  expect(container.innerHTML).not.toContain('0 of 0');
});

test('a static diagram shows the vote count only if the database copies leave space for it', () => {
  const { frame, time } = staticDiagramFrameAt({ scenario: 'ccr', run: 'cut-the-power', at: '3m' });
  const textOf = (shown: typeof frame) =>
    render(<StaticClusterDiagram frame={shown} time={time} />).container.textContent;
  expect(textOf(frame)).not.toContain('vote');
  const votes = frame.votes && { ...frame.votes, counted: 1, of: 1 };
  expect(textOf({ ...frame, copy: null, votes })).toMatch(/1 of 1 vote$/);
});

test('a node without a replica does not show the state of another replica', () => {
  const { frame, time } = staticDiagramFrameAt({
    scenario: 'ag-three-replicas',
    run: 'freeze-25',
    at: '12s',
  });
  const replicas = frame.replicas && {
    ...frame.replicas,
    replicas: frame.replicas.replicas
      .filter(({ id }) => id !== 'SQL2')
      .map((replica) => ({ ...replica, word: 'own' })),
  };
  const { container } = render(<StaticClusterDiagram frame={{ ...frame, replicas }} time={time} />);
  const states = [...container.querySelectorAll('.state')];
  expect(states.map(({ textContent }) => textContent.includes('own'))).toEqual([true, false, true]);
});
