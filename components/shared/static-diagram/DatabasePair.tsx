import type { VNode } from 'preact';
import type { CopySideView, StorageGroupCopyView } from '#presentation';
import { Canvas } from '../diagram/parts/Canvas.tsx';
import { DatabaseDisk } from '../diagram/replication/DatabaseDisk.tsx';

const TITLES = {
  active: 'Copy in use',
  passive: 'Second copy',
  former: 'Old copy',
  spare: 'No copy yet',
} as const;

function describeSide({ role, database: { statusText, mailboxes } }: CopySideView): string {
  const deletions = mailboxes.flatMap(({ name, isDeleted }) =>
    isDeleted ? `mailbox ${name} deleted` : [],
  );
  return `${TITLES[role]}: ${deletions.join(', ') || statusText}.`;
}

/** Draws only the two databases of a replicated storage group. */
export function DatabasePair({ copy }: { readonly copy: StorageGroupCopyView }): VNode {
  const { sides } = copy.logShipping;
  return (
    <div class="static-diagram">
      <Canvas mode="still" description={sides.map(describeSide).join(' ')}>
        <div class="database-pair">
          {sides.map(({ role, database }) => (
            <div key={role}>
              <b>{TITLES[role]}</b>
              <DatabaseDisk {...database} statusText="" />
            </div>
          ))}
        </div>
      </Canvas>
    </div>
  );
}
