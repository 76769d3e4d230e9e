import { render } from '@testing-library/preact';
import { describe, expect, test } from 'vitest';
import { Diagram } from '#components/simulation/diagram/Diagram.tsx';
import { StaticClusterDiagram } from '#components/static-diagram/StaticClusterDiagram.tsx';
import type { Frame } from '#presentation';
import { frameOf } from './support/diagram-frames.ts';

const draw = (frame: Frame): Element => render(<Diagram frame={frame} detail="parts" />).container;

const textsOf = (diagram: Element, selector: string): readonly string[] =>
  [...diagram.querySelectorAll(selector)].map(({ textContent }) => textContent);

describe.each(['lcr', 'ccr'])('the %s diagram', (scenario) => {
  test('shows the copy status and both queue lengths, before and during a run', () => {
    expect(textsOf(draw(frameOf(scenario)), '.copy-steps p')).toEqual([
      'Copy status: Healthy',
      'Copy queue length 0',
      'Replay queue length 0',
    ]);
    const suspended = draw(frameOf(scenario, '5m', '0s suspend-copy SG1'));
    expect(textsOf(suspended, '.copy-steps b')).toEqual(['Suspended', '20', '0']);
    expect(suspended.textContent).toMatch(/\+\d+ queued/);
  });

  // The copy queue counts logs that are not yet copied and inspected, and the replay queue counts
  // inspected logs that are not yet replayed. The current log closes 5 s after the start.
  test('shows a closed log being copied and inspected, and then replayed', () => {
    const stepsAt = (when: string): readonly string[] =>
      textsOf(draw(frameOf(scenario, when)), '[data-running="true"], .copy-steps b');
    expect(stepsAt('5.5s')).toEqual(['Healthy', 'Copy', 'Inspect', '1', '0']);
    expect(stepsAt('6.2s')).toEqual(['Healthy', 'Replay', '0', '1']);
    expect(stepsAt('7s')).toEqual(['Healthy', '0', '0']);
  });

  test('labels the data that only the active copy has, and does not mark it as lost', () => {
    const diagram = draw(frameOf(scenario));
    expect(textsOf(diagram, '[data-at-risk="true"] > *')).toEqual(['5782○○■', 'not yet copied']);
    expect(diagram.textContent).toContain('1 mailbox change (■) would be lost');
    expect(diagram.textContent).not.toContain('✕');
  });

  test('marks a damaged page on the active copy only, and names its disk', () => {
    const frame = frameOf(scenario, '1s', '0s damage-page SG1');
    const [active, passive] = textsOf(draw(frame), '.copy-disks');
    expect(active).toMatch(/✕ damaged page on\sE:/);
    expect(passive).not.toContain('damaged');
    expect(
      render(<StaticClusterDiagram frame={frame} time="0:01" />).container.textContent,
    ).toContain('damaged page');
  });
});

test('the damaged page disappears when the passive copy is activated', () => {
  const frame = frameOf('lcr', '1h', '0s damage-page SG1', '10m activate-copy SG1');
  expect(draw(frame).textContent).not.toContain('damaged');
});

test('a damaged log is marked on the active copy', () => {
  const diagram = draw(frameOf('lcr', '1s', '0s damage-log SG1'));
  expect(textsOf(diagram, '[data-copy="damaged"]')).toEqual(['5782✕ damaged']);
});

test('diverged logs are labelled, and the log that only the new active node has is at risk', () => {
  const diagram = draw(frameOf('ccr', '5m', '0s power-off NODE1'));
  expect(textsOf(diagram, '[data-at-risk="true"] > [data-term="diverged logs"]')).toEqual(['≠']);
});

test('a mailbox change is marked as lost after a failover or an activation loses it', () => {
  const failedOver = frameOf('ccr', '5m', '0s power-off NODE1');
  const activated = frameOf('lcr', '1h', '0s fail L', '10m activate-copy SG1');
  for (const frame of [failedOver, activated])
    expect(draw(frame).textContent).toContain('1 mailbox change (✕) lost');
});
