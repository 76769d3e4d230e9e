import type { VNode } from 'preact';
import { memo } from '../../rendering/memo.ts';
import { Requests } from '../traffic/Traffic.tsx';

/** Moves requests from the top of a column, through the Information Store, to the current log. */
export const LogWrites = memo(({ column }: { column: number }): VNode => (
  <div class="log-writes" data-place={column}>
    <Requests segmentClass="to-store" />
    <Requests segmentClass="in-store" direction="right" />
    <Requests segmentClass="from-store" />
  </div>
));
