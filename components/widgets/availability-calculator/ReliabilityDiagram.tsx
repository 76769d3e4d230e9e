import type { VNode } from 'preact';
import type { Block, BlockDiagram, BlockGroup } from '#widgets/availability-calculator/index.ts';
import { HOURS_PER_YEAR, formatAvailability, formatHours } from '#widgets/availability-format.ts';
import { Canvas } from '../../simulation/diagram/parts/Canvas.tsx';
import { Label } from '../../simulation/diagram/parts/Part.tsx';
import { userSymbolAt } from '../../simulation/diagram/parts/Users.tsx';
import { StateIcon } from '../../shared/controls/StateIcon.tsx';

/** A block has less room than the totals. */
const DIGITS_AFTER_NINES = 2;

interface ReliabilityDiagramProps {
  readonly diagram: BlockDiagram;
  readonly showsNumbers: boolean;
  readonly spareActionOf: (group: BlockGroup) => 'add' | 'remove' | null;
  /** Fails or repairs a block. */
  readonly onBlock: (id: string) => void;
  readonly onSpare: (groupIndex: number) => void;
}

const SPARE_LABELS = { add: 'Add a spare', remove: 'Remove spare' };

function BlockButton({
  block,
  showsNumbers,
  onClick,
}: {
  readonly block: Block;
  readonly showsNumbers: boolean;
  readonly onClick: () => void;
}): VNode {
  const { id, name, isSpare, isFailed, unavailability } = block;
  const tone = isFailed ? 'failed' : 'online';
  const workingText = showsNumbers
    ? formatAvailability(unavailability, DIGITS_AFTER_NINES)
    : 'online';
  return (
    <button
      type="button"
      class="reliability-block"
      data-block={id}
      data-tone={tone}
      onClick={onClick}
    >
      <span class="visually-hidden">{`${isFailed ? 'Repair' : 'Fail'} ${isSpare ? `${name} ` : ''}`}</span>
      <b>{isSpare ? 'Spare' : name}</b>{' '}
      <span>
        <StateIcon tone={tone} /> {isFailed ? 'failed' : workingText}
      </span>
    </button>
  );
}

function GroupColumn({
  group,
  index,
  diagram,
  showsNumbers,
  spareActionOf,
  onBlock,
  onSpare,
}: ReliabilityDiagramProps & { readonly group: BlockGroup; readonly index: number }): VNode {
  const { blocks, unavailability } = group;
  const working = blocks.filter(({ isFailed }) => !isFailed).length;
  const action = spareActionOf(group);
  const downtime = formatHours(unavailability * HOURS_PER_YEAR);
  return (
    <div class="reliability-group">
      <div class="reliability-branches">
        <b class="reliability-warning" data-tone={working === 0 ? 'failed' : 'pending'}>
          {working === 0 && 'No path'}
          {working === 1 && (blocks.length === 1 ? 'Single point of failure' : 'No spare left')}
        </b>
        {blocks.map((block) => (
          <div
            key={block.id}
            class="reliability-branch"
            data-used={diagram.isOnline && !block.isFailed}
          >
            <BlockButton
              block={block}
              showsNumbers={showsNumbers}
              onClick={() => onBlock(block.id)}
            />
          </div>
        ))}
      </div>
      {action && (
        <button
          type="button"
          class="reliability-spare"
          aria-label={`${SPARE_LABELS[action]} for ${blocks[0]?.name}`}
          onClick={() => onSpare(index)}
        >
          <Label full={action === 'add' ? '+ ' : '− '} />
          {SPARE_LABELS[action]}
        </button>
      )}
      {showsNumbers && (
        <p class="reliability-factor">
          <b>{formatAvailability(unavailability, DIGITS_AFTER_NINES)}</b>{' '}
          <Label full={`${downtime} down a year`} short={`${downtime}/year`} />
        </p>
      )}
    </div>
  );
}

/** A reliability block diagram. The service is online while a path leads through every group. */
export function ReliabilityDiagram(props: ReliabilityDiagramProps): VNode {
  const { groups, isOnline } = props.diagram;
  return (
    <Canvas mode="live" description="The path from the users through the components">
      <div class="reliability" data-used={isOnline}>
        <div class="user-group">
          <b>Users</b>
          <svg width="30" height="18" aria-hidden="true">
            <path
              class={isOnline ? undefined : 'offline-users'}
              d={userSymbolAt(0) + userSymbolAt(1)}
            />
          </svg>
        </div>
        {groups.map((group, index) => (
          <GroupColumn key={index} {...props} {...{ group, index }} />
        ))}
      </div>
    </Canvas>
  );
}
