import type { VNode } from 'preact';
import { cableId } from '#model';
import type { NodeView } from '#presentation';
import {
  runCheck,
  type CheckId,
  type InspectedCluster,
  type Finding,
} from '#widgets/exercise/index.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Disk } from '../../shared/diagram/parts/storage/Disk.tsx';
import { Resource } from '../../shared/diagram/parts/servers/Resource.tsx';
import { Server } from '../../shared/diagram/parts/servers/Server.tsx';
import { Users } from '../../shared/diagram/parts/network/Users.tsx';
import { Wire } from '../../shared/diagram/parts/network/Wire.tsx';

interface Knowledge extends Pick<Finding, 'tone'> {
  readonly statusText: string;
  readonly isChecked: boolean;
}

interface Inspection extends InspectedCluster {
  /** Returns what the reader knows about a part. Its status text is empty if no check covers it. */
  readonly knowledgeOf: (part: string) => Knowledge;
}

function Cable({
  id,
  knowledgeOf,
}: Pick<Inspection, 'knowledgeOf'> & { readonly id: string }): VNode {
  const { tone, statusText } = knowledgeOf(id);
  const intactState = tone === 'offline' && statusText ? 'no-link' : 'idle';
  return (
    <div class="inspected-cable" data-tone={tone}>
      <Wire id={id} name={id} state={tone === 'failed' ? 'cut' : intactState} />
      <i>{statusText}</i>
    </div>
  );
}

function InspectedServer({
  node,
  plan,
  frame,
  knowledgeOf,
}: Inspection & { readonly node: NodeView }): VNode {
  const { id, name } = node;
  const { tone, statusText, isChecked } = plan.quorum
    ? knowledgeOf(id)
    : { ...node, isChecked: true };
  const group = knowledgeOf(plan.mainGroup.id);
  const isOwner = frame.owner === id && (group.isChecked || !plan.quorum);
  // A standalone server has no cluster checks, so its state and its service are always shown.
  const service =
    frame.service === 'online'
      ? ({ tone: 'online', statusText: 'available' } as const)
      : ({ tone: 'failed', statusText: 'unavailable' } as const);
  const hosted =
    group.isChecked && !isOwner ? ({ tone: 'offline', statusText: 'not here' } as const) : group;
  const row = plan.quorum
    ? { ...hosted, label: plan.mainGroup.name }
    : { ...service, label: 'Mailbox database' };
  return (
    <div>
      <Cable id={cableId(id, frame.publicNetwork.id)} knowledgeOf={knowledgeOf} />
      <Server
        node={{
          id,
          name,
          tone,
          statusText,
          shortStatusText: statusText,
          hasPower: !isChecked || node.hasPower,
          plugPosition: 1,
        }}
        isOwner={isOwner}
      >
        <Resource
          id={plan.mainGroup.id}
          label={row.label}
          tone={row.tone}
          statusText={row.statusText}
          shortStatusText={row.statusText}
        />
      </Server>
      <div class="inspected-row">
        {plan.paths[id]?.map((path) => (
          <Cable key={path.id} id={path.id} knowledgeOf={knowledgeOf} />
        ))}
      </div>
    </div>
  );
}

function InspectedArrays({ plan, frame: { copy }, knowledgeOf }: Inspection): VNode {
  const unusedRole = copy?.logShipping.sides.some(({ role }) => role === 'former')
    ? 'Old copy'
    : 'No copy';
  const otherRole = copy?.hasPassiveCopy ? 'Passive copy' : unusedRole;
  return (
    <div class="inspected-row">
      {plan.scenario.arrays.map(({ id, name }, array) => {
        const disks = plan.scenario.disks.filter((_, index) => plan.arrayOf[index] === array);
        const isActive = disks.some((disk) => disk.id === copy?.activeDisks.database.id);
        // In a cluster, the roles would give away whether a failover has happened.
        const role = copy && !plan.quorum && (isActive ? 'Active copy' : otherRole);
        return (
          <div key={id} class="disk-array">
            <span class="array-title">
              <b>{name}</b> <i>{role}</i>
            </span>
            {disks.map((disk) => {
              const { tone, statusText } = knowledgeOf(disk.id);
              return (
                <Disk
                  key={disk.id}
                  disk={{
                    ...disk,
                    tone,
                    statusText,
                    owner: null,
                    hasDamagedPage: false,
                    space: null,
                  }}
                />
              );
            })}
          </div>
        );
      })}
    </div>
  );
}

function LogShipping({ frame: { copy }, knowledgeOf }: Inspection): VNode | null {
  if (!copy) return null;
  const status = knowledgeOf(copy.group);
  const isBehind = status.isChecked && copy.hasPassiveCopy && copy.copyQueueLength > 1;
  return (
    <div class="inspected-shipping" data-tone={isBehind ? 'pending' : status.tone}>
      <span>
        <b>Log shipping</b> {isBehind ? `${copy.copyQueueLength} logs behind` : status.statusText}
      </span>
    </div>
  );
}

interface InspectionDiagramProps {
  readonly state: InspectedCluster;
  readonly offered: readonly CheckId[];
  readonly checked: readonly CheckId[];
  /** The parts of scheduled events, whose state is known without a check. */
  readonly reported?: readonly string[];
}

/** Draws the hardware, with the current state of only those parts that the reader has checked. */
export function InspectionDiagram({
  state,
  offered,
  checked,
  reported = [],
}: InspectionDiagramProps): VNode {
  const findings = offered.flatMap((check) =>
    runCheck(check, state).map((finding) => ({ ...finding, check })),
  );
  const known = findings.filter(
    ({ check, part }) => checked.includes(check) || reported.includes(part),
  );
  const knowledgeOf = (id: string): Knowledge => {
    const finding = known.find(({ part }) => part === id);
    if (finding)
      return { tone: finding.tone, statusText: finding.status.toLowerCase(), isChecked: true };
    return {
      tone: 'offline',
      statusText: findings.some(({ part }) => part === id) ? 'not checked' : '',
      isChecked: false,
    };
  };
  const inspection = { ...state, knowledgeOf };
  const summary = known.map(({ cells, status }) => `${cells.join(' ')}: ${status}.`).join(' ');
  const { clients, publicNetwork, nodes } = state.frame;
  return (
    <Canvas
      mode="still"
      description={`Servers and storage. ${summary || 'No part has been checked.'}`}
    >
      <div class="inspected-network">
        <Users clients={clients} />
        <i>{publicNetwork.name}</i>
      </div>
      <div class="inspected-row">
        {nodes.map((node) => (
          <InspectedServer key={node.id} node={node} {...inspection} />
        ))}
      </div>
      <InspectedArrays {...inspection} />
      <LogShipping {...inspection} />
    </Canvas>
  );
}
