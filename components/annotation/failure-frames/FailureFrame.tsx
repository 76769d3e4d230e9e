import type { VNode } from 'preact';
import { StaticClusterDiagram } from '../../shared/static-diagram/StaticClusterDiagram.tsx';
import type { FrameContent } from './frame-content.ts';

interface Props extends FrameContent {
  /** The attributes of the button. */
  readonly link: Readonly<Record<string, string>>;
}

/** Shows one instant of a run, what the run costs, and a button that plays it. */
export function FailureFrame(content: Props): VNode {
  const { frame, time, focus, isCropped, withheld, result, costs, link } = content;
  return (
    <figure class="static-figure failure-frame" data-withheld={withheld.join(' ') || undefined}>
      <StaticClusterDiagram frame={frame} time={time} focus={focus} isCropped={isCropped} />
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
