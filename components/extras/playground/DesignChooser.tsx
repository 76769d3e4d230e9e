import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { DESIGNS } from '#widgets/design-comparison/index.ts';
import {
  DEFAULT_CLUSTER,
  formatPlaygroundLink,
  WORKLOADS,
} from '#widgets/playground-link/index.ts';
import type { SeriesDesign } from './site-data.ts';
import { StateLink } from './StateLink.tsx';

/** Today's designs open as clusters, so that the reader can change their sites and witness. */
export const EXAMPLE_CLUSTERS = {
  dag: { label: 'DAG', title: WORKLOADS.dag.label, link: '#cluster=dag-2-2-first' },
  ag: { label: 'Availability group', title: WORKLOADS.ag.label, link: '#cluster=ag-2-first' },
} as const;

interface DesignChooserProps {
  readonly designs: readonly SeriesDesign[];
  /** The URL fragment of the configuration on display. */
  readonly current: string;
  readonly onChooseOwnCluster: () => void;
}

/**
 * The row of designs. It remembers the reader's own cluster while another design is open. Its tabs are
 * real links, so that a click while the page loads changes the URL, which the playground then opens.
 */
export function DesignChooser({ designs, current, onChooseOwnCluster }: DesignChooserProps): VNode {
  const ownCluster = useRef(formatPlaygroundLink({ cluster: DEFAULT_CLUSTER }));
  const choices = [
    ...designs.map(({ id, label, scenario }) => {
      const link = formatPlaygroundLink({ design: { scenario, parameters: {} } });
      return {
        label,
        title: DESIGNS[id].fullName,
        link,
        isCurrent: current.split(';')[0] === link,
      };
    }),
    ...Object.values(EXAMPLE_CLUSTERS).map((example) => ({
      ...example,
      isCurrent: current === example.link,
    })),
  ];
  const isOwnCluster =
    current.startsWith('#cluster') && !choices.some(({ isCurrent }) => isCurrent);
  if (isOwnCluster) ownCluster.current = current;
  return (
    <nav class="page-tabs design-chooser needs-script" aria-label="Design">
      {choices.map(({ label, title, link, isCurrent }) => (
        <StateLink key={link} to={link} href={link} title={title} aria-current={isCurrent}>
          {label}
        </StateLink>
      ))}
      <StateLink
        to={ownCluster.current}
        href={ownCluster.current}
        aria-current={isOwnCluster}
        onFollow={onChooseOwnCluster}
      >
        Your own cluster
      </StateLink>
    </nav>
  );
}
