import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { diagramViewOf, focusOf, type Frame } from '#presentation';
import { frameOf } from './support/diagram-frames.ts';

/** Draws a frame, and returns a function that reads an attribute of its elements. */
function drawAbout(frame: Frame, ...names: string[]) {
  const { container } = render(
    <Diagram frame={frame} view={diagramViewOf(frame, { focus: focusOf(frame, names) })} />,
  );
  return (selector: string, attribute = 'class') =>
    [...container.querySelectorAll(selector)].map((element) => element.getAttribute(attribute));
}

test.each(['SQL1', 'lease', 'heartbeat', 'vote'])(
  'a text about %s shows each secondary’s mode, also while it is resolving',
  (name) => {
    for (const time of ['5s', '15s', '21s']) {
      const read = drawAbout(frameOf('ag-three-replicas', time, '0s power-off SQL1'), name);
      expect(read('.copy-row:not([data-in-title]) > i', 'data-term')).toEqual([
        'synchronous commit',
        'asynchronous commit',
      ]);
    }
  },
);

test('the commit path is drawn by its name, and otherwise only to a replica that is catching up', () => {
  const healthy = frameOf('ag-three-replicas');
  expect(drawAbout(healthy, 'commit path')('.copy-link')).toHaveLength(2);
  expect(drawAbout(healthy, 'SQL1.sql')('.copy-link')).toEqual([]);
  const behind = frameOf(
    'ag-three-replicas',
    '315s',
    '0s hang-service SQL2.sql',
    '5m wake SQL2.sql',
  );
  expect(drawAbout(behind, 'SQL2')('.copy-link', 'data-catching-up')).toEqual(['true']);
});

test('a text that names two timeouts gets both bars on one scale', () => {
  const frame = frameOf('ag-three-replicas', '1s', '0s hang SQL1');
  const [lease = 0, heartbeat = 0] = ['lease', 'heartbeat'].map(
    (id) => frame.replicas?.timeouts.find((timeout) => timeout.id === id)?.duration,
  );
  const widths = drawAbout(frame, 'lease', 'heartbeat')('.time-left > :first-child', 'width');
  expect(widths.map((width) => Number.parseFloat(width ?? ''))).toEqual([
    expect.closeTo((100 * lease) / heartbeat, 0),
    100,
  ]);
});

test.each(['lease', 'session timeout', 'heartbeat', 'health check timeout'])(
  'an expired %s is green again once its messages arrive',
  (name) => {
    const fault = {
      lease: ['0s hang-service SQL1.sql', '20s wake SQL1.sql'],
      'health check timeout': ['0s hang-check SQL1.sql', '35s wake SQL1.sql'],
    }[name] ?? ['0s hang SQL2', '1m wake SQL2'];
    const toneAt = (time: string) =>
      drawAbout(frameOf('ag-three-replicas', time, ...fault), name)('.timeout-panel', 'data-tone');
    expect([toneAt(name === 'lease' ? '15s' : '33s'), toneAt('5m')]).toEqual([
      ['failed'],
      ['online'],
    ]);
  },
);

test('two primary replicas each have the group’s name, clients and a limb of the fork', () => {
  const actions = ['0s cut link', '10m force-quorum SQL3', '11m force-failover SQL3.sql'];
  const read = drawAbout(frameOf('replicas-in-two-sites', '12m', ...actions), 'SQL1');
  expect([read('.name-tag').length, read('.user-group').length]).toEqual([2, 2]);
  expect(read('.sites-layout', 'data-entries')).toEqual(['0 1']);
  expect(read('.history-fork > svg > path', 'data-band')).toEqual(['first-side', 'second-side']);
});
