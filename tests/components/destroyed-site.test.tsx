import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { mainActionOf } from '#presentation';
import { menuActionsAt } from '../player/presentation/support/frames.ts';
import { playFrom, startOf } from '../player/presentation/support/playthrough.ts';

test.each([
  ['scr-site-lost', 'destroyed', false],
  ['scr', 'offline', true],
])(
  'in %s, the main server’s disks are %s, and it can be powered on: %s',
  (scenario, state, canStart) => {
    const { run, at } = playFrom(startOf(scenario, '0s power-off SERVER1'));
    const frame = run.frameAt(at);
    const { container } = render(<Diagram frame={frame} isLive />);
    const actions = menuActionsAt(run.execution, at).map(({ action }) => action);
    expect(frame.copy?.activeDisks).toMatchObject({ database: { state }, logs: { state } });
    expect(container.querySelector('[data-server="SERVER1"] .power-plug') !== null).toBe(canStart);
    expect(actions.includes('power-on SERVER1')).toBe(canStart);
    expect(actions.includes('fail E')).toBe(canStart);
    for (const part of ['SERVER1', 'E'])
      expect(mainActionOf(run.execution, at, part) !== undefined).toBe(canStart);
  },
);
