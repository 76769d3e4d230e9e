import { render } from 'preact';
import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { parseTimedAction, planOf } from '#model';
import { narrateRun } from '#presentation';
import { RunResult } from '../../components/shared/results/RunResult.tsx';

const plan = planOf(loadBuiltInScenario('ag-no-witness'));

test.each([
  ['0s shut-down SQL2', 'online', /^No outage$/],
  ['0s power-off SQL1', null, /^26\ss$/],
  ['0s fail-over SQL2.sql', null, /^5\.2\ss$/],
  ['0s hang SQL1, 6s wake SQL1', null, /^6\ss$/],
  ['0s power-off SQL2, 1h power-on SQL2', 'pending', /^1\sh/],
  ['0s power-off SQL2', 'failed', /^No automatic recovery$/],
])(
  'the result of "%s" has the tone "%s" and starts with the downtime',
  (script, tone, downtime) => {
    const actions = script
      .split(', ')
      .map((text) => parseTimedAction(plan, text))
      .map(({ after, action }) => ({ at: plan.scenario.start + after, action }));
    const cell = document.createElement('td');
    render(<RunResult run={narrateRun({ plan, actions })} />, cell);
    expect(cell.firstElementChild?.getAttribute('data-tone')).toBe(tone);
    expect(cell.querySelector('b')?.textContent).toMatch(downtime);
  },
);
