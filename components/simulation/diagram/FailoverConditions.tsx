import type { VNode } from 'preact';
import type { FailoverConditionView, DisplayStatus } from '#presentation';
import { StateIcon } from './StateIcon.tsx';

const TONES: Readonly<Record<FailoverConditionView['state'], DisplayStatus | 'done'>> = {
  done: 'done',
  pending: 'pending',
  open: 'offline',
};

/** Lists the conditions that a node must meet before it can take over, with the state of each. */
export function FailoverConditions({
  conditions,
}: {
  readonly conditions: readonly FailoverConditionView[];
}): VNode {
  return (
    <div class="node-body conditions" data-term="failover conditions">
      <b>
        <span class="wide">Failover conditions</span>
        <span class="narrow">Conditions:</span>
      </b>
      {conditions.map(({ words, short, state }) => (
        <span key={short} data-state={state}>
          <StateIcon tone={TONES[state]} />
          <span class="wide">{words}</span>
          <span class="narrow">{short}</span>
        </span>
      ))}
    </div>
  );
}
