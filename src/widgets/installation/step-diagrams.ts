import { describeDuration } from '#model';
import type { Scenario } from '#model';
import type { Frame } from '#presentation';
import { DOCUMENTED_CONFIGURATION } from './configuration.ts';
import type { InstallConfiguration } from './configuration.ts';
import { scenarioForConfiguration } from './cluster.ts';
import { initialDiagramFrame, partialInstallDiagramFrame } from './install-frame.ts';
import type { InstallProgress } from './install-frame.ts';
import { runFailoverTest } from './failover-tests.ts';

export interface InstallStepDiagram {
  readonly title: string;
  readonly text: string;
  /** The note below the diagram that explains why the step matters. */
  readonly note: readonly [label: string, reason: string];
  readonly frame: Frame;
}

const NOTE_LABEL = 'Why this matters:';

/** Returns a function that draws the cluster as Setup leaves it at an installation stage. */
function createStageFrameBuilder(
  documented: Scenario,
): (stage: InstallProgress['stage'], isSecondNodeOff?: boolean) => Frame {
  const frameAfterSetup = initialDiagramFrame(
    scenarioForConfiguration(documented, { ...DOCUMENTED_CONFIGURATION, disks: 'left' }),
  );
  return (stage, isSecondNodeOff = false) =>
    partialInstallDiagramFrame(frameAfterSetup, {
      stage,
      loggedOnNode: '',
      isSecondNodeOff,
      showsPlaceholders: false,
    });
}

/** Returns the six installation steps as diagrams, with durations from the simulation. */
export function installStepDiagrams(documented: Scenario): readonly InstallStepDiagram[] {
  const describeOutage = (id: string, answers: Partial<InstallConfiguration> = {}): string => {
    const downtime = runFailoverTest(
      scenarioForConfiguration(documented, { ...DOCUMENTED_CONFIGURATION, ...answers }),
      id,
    ).downtime;
    return downtime === null
      ? 'mail is unavailable until an administrator intervenes'
      : `mail is unavailable for ${describeDuration(downtime)}`;
  };
  const frameAtStage = createStageFrameBuilder(documented);
  return [
    {
      title: 'Configure the networks',
      text: 'Connect both nodes to two networks: a public network for clients and a private network for cluster traffic. Allow both networks to carry heartbeats, the messages that the nodes use to monitor each other.',
      note: [
        NOTE_LABEL,
        `If NODE1’s public network cable is disconnected, clients cannot reach NODE1. The nodes can still communicate over the private network, so the cluster can move the mailbox server to NODE2. During the failover, ${describeOutage('network-cable')}.`,
      ],
      frame: frameAtStage('networks'),
    },
    {
      title: 'Prepare the shared disks',
      text: 'Power off NODE2. On NODE1, format three shared disks: a database disk, a log disk and a quorum disk. The cluster uses the quorum disk to decide which node stays online.',
      note: [
        NOTE_LABEL,
        'Until you create the cluster, two running nodes can write to the same disk and corrupt it.',
      ],
      frame: frameAtStage('disks', true),
    },
    {
      title: 'Create the failover cluster',
      text: 'Create the cluster on NODE1, and then add NODE2. On Windows Server 2003, use a domain account for the cluster service.',
      note: [
        NOTE_LABEL,
        'The new cluster organises disks and services into groups, each of which moves as a unit. A disk must therefore be in the same group as the service that uses it. In this exercise, all the shared disks start in the default group, named Cluster Group.',
      ],
      frame: frameAtStage('member'),
    },
    {
      title: 'Install Exchange on the active node',
      text: 'Run Exchange Setup on NODE1, and select only the Active Clustered Mailbox Role. Set the database path to a folder on the shared database disk.',
      note: [
        NOTE_LABEL,
        'Setup creates a separate resource group for the mailbox server. This group contains the server’s network name, IP address and services, but not yet its disks.',
      ],
      frame: frameAtStage('database'),
    },
    {
      title: 'Install Exchange on the passive node',
      text: 'Run Exchange Setup on NODE2, and select the Passive Clustered Mailbox Role.',
      note: [NOTE_LABEL, 'NODE2 cannot take over from NODE1 until you install Exchange on NODE2.'],
      frame: frameAtStage('passive role'),
    },
    {
      title: 'Add disk dependencies',
      text: `Move the database disk and the log disk to the mailbox server’s resource group. Make the database depend on both disks. To test the cluster, move the group to NODE2 and back. Each time the group moves, ${describeOutage('planned-move')}.`,
      note: [
        NOTE_LABEL,
        `Exchange Setup leaves the disks in the default resource group. If you move the mailbox server to NODE2 while the disks are still in that group, ${describeOutage('planned-move', { disks: 'left' })}.`,
      ],
      frame: initialDiagramFrame(documented),
    },
  ];
}
