import type { VNode } from 'preact';
import { StaticClusterDiagram } from '../../shared/static-diagram/StaticClusterDiagram.tsx';
import type { FrameContent } from './frame-content.ts';

interface Props extends FrameContent {
  /** The attributes of the button. */
  readonly link: Readonly<Record<string, string>>;
}

/** Shows one instant of a run, what the run costs, and a button that plays it. */
export function FailureFrame({ result, costs, link, ...picture }: Props): VNode {
  return (
    <figure class="static-figure failure-frame">
      <StaticClusterDiagram {...picture} />
      <figcaption>
        <span>
          {result} <b>{costs.join('\n')}</b>
        </span>
        <a class="button" {...link}>
          Play
        </a>
      </figcaption>
    </figure>
  );
}
