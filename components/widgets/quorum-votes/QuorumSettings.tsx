import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import { QUORUM_PRODUCTS, SITE_NAMES, type QuorumProductId } from '#widgets/quorum-votes/index.ts';
import { SettingsRow } from '../../shared/controls/FigureFrame.tsx';
import { SegmentedControl } from '../../shared/controls/SegmentedControl.tsx';
import { NODE_COUNTS, type QuorumControllerProps } from './quorum-controller.ts';

const WITNESS_SITES = [null, 'first', 'second', 'third'] as const;

const CLICK_MODES = [
  { id: 'power', label: 'Power on/off' },
  { id: 'move', label: 'Move' },
] as const;

/** The product, the number of nodes, the witness's site and the effect of selecting a node. */
export function QuorumSettings({ controller }: QuorumControllerProps): VNode {
  const { quorumState, changeDesign, setNodeCount, clickMode, setClickMode } = controller;
  const { design, cluster } = quorumState;
  const witnessName = QUORUM_PRODUCTS[design.product].witness;
  return (
    <SettingsRow>
      <div class="figure-setting">
        <select
          aria-label="Cluster product"
          value={design.product}
          onChange={({ currentTarget }) =>
            changeDesign({ product: currentTarget.value as QuorumProductId })
          }
        >
          {Object.entries(QUORUM_PRODUCTS).map(([id, { name }]) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
        <select
          aria-label="Number of nodes"
          value={design.servers.length}
          onChange={({ currentTarget }) => setNodeCount(Number(currentTarget.value))}
        >
          {NODE_COUNTS.map((count) => (
            <option key={count} value={count}>
              {describeCount(count, 'node')}
            </option>
          ))}
        </select>
      </div>
      <SegmentedControl
        name="Node action"
        choices={CLICK_MODES}
        selected={clickMode}
        onSelect={setClickMode}
      />
      <SegmentedControl
        name={witnessName ?? 'Witness (not used)'}
        choices={WITNESS_SITES.map((id) => ({
          id,
          label: id ? SITE_NAMES[id] : 'None',
          isDisabled: id !== null && witnessName === null,
        }))}
        selected={cluster.witness}
        onSelect={(witness) => changeDesign({ witness })}
      />
    </SettingsRow>
  );
}
