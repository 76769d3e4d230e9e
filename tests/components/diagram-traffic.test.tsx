import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { frameOf } from './support/diagram-frames.ts';

const draw = (...state: Parameters<typeof frameOf>): Element =>
  render(<Diagram frame={frameOf(...state)} isLive />).container;

test('an idle server and a static diagram have no traffic', () => {
  expect(draw('lcr-night').querySelector('.traffic')).toBeNull();
  const { container } = render(<Diagram frame={frameOf('ccr')} />);
  expect(container.querySelector('.traffic')).toBeNull();
});

test.each([
  ['scc-two-nodes', '1s', 'power-off NODE1', { node: 'NODE1', failsAt: 'server' }],
  ['scc-two-nodes', '1s', 'cut NODE1.public', { node: 'NODE1', failsAt: 'cable' }],
  ['scc-two-nodes', '1s', 'cut public', { failsAt: 'network' }],
  ['scc-two-nodes', '5m', 'move EXMBX', { node: 'NODE2', failsAt: null, path: 'NODE2.path-1' }],
  ['scc-two-nodes', '1s', 'isolate public', { failsAt: 'network' }],
  ['scc-two-nodes', '1s', 'isolate NODE1.public', { node: 'NODE1', failsAt: 'cable' }],
  // The router still has NODE1's MAC address (KB 244331).
  ['ignored-arp', '2m', 'power-off NODE1', { node: 'NODE1', failsAt: 'server' }],
  ['ignored-arp', '10m', 'power-off NODE1', { node: 'NODE2', failsAt: null }],
  ['two-of-each', '1m', 'cut switch-1', { switch: 'switch-2', failsAt: null }],
])('in %s, %s after "%s", requests take the route %o', (scenario, when, action, route) => {
  expect(frameOf(scenario, when, `0s ${action}`).traffic.routes).toMatchObject([route]);
});

test.each(['1s', '5m'])('%s after a DAG’s network is isolated, all requests fail at it', (when) => {
  const { routes } = frameOf('dag', when, '0s isolate network').traffic;
  expect(new Set(routes.map(({ failsAt }) => failsAt))).toEqual(new Set(['network']));
});

test.each([
  ['scc-two-nodes', 'NODE1'],
  ['two-replicas-and-two-networks', 'SQL1'],
])('in %s, no heart is answered while %s is off', (scenario, node) => {
  const hearts = draw(scenario, '3s', `0s power-off ${node}`).querySelectorAll<HTMLElement>(
    '.heartbeat-icons',
  );
  const beats = [...hearts].map(({ dataset }) => dataset['forward'] ?? dataset['back']);
  expect(new Set(beats)).toEqual(new Set(['lost']));
});

test('hearts stop on a cut private network, and continue on the public one', () => {
  const diagram = draw('scc-two-nodes', '1m', '0s cut private');
  const beatOn = (network: string) =>
    diagram.querySelector(`${network} .heartbeat-icons`)?.getAttribute('data-forward');
  expect([beatOn('.heartbeat-link'), beatOn('.client-network')]).toEqual(['lost', 'received']);
});

test.each(['5m', '20m'])('a log disk that is replaced after %s is empty', (when) => {
  const { copy } = frameOf(
    'lcr',
    '30m',
    '0s fail L',
    ...['10m activate-copy SG1', `${when} repair L`].toSorted(
      (a, b) => Number.parseInt(a) - Number.parseInt(b),
    ),
  );
  expect(copy?.logShipping.sides[0]).toMatchObject({ role: 'former', logs: [] });
});
