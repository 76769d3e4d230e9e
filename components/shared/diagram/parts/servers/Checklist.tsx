import type { VNode } from 'preact';
import type { FailoverConditionView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';
import { memo } from '../../../rendering/memo.ts';
import { Label } from '../Part.tsx';

/** Lists the conditions that a node must meet before it can take over, with the state of each. */
export const Checklist = memo(
  ({ conditions }: { conditions: readonly FailoverConditionView[] }): VNode => (
    <div class="failover-checklist" data-term="failover conditions">
      <b>
        <Label full="Must confirm before a failover:" short="Must confirm:" />
      </b>
      {conditions.map(({ label, shortLabel, state }) => (
        <span key={shortLabel} data-state={state}>
          <StateIcon tone={state === 'not-started' ? 'offline' : state} />
          <Label full={label} short={shortLabel} />
        </span>
      ))}
    </div>
  ),
);
