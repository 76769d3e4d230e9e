import type { VNode } from 'preact';
import { LCR_STAGES } from '#widgets/stage-sets.ts';
import { WalkthroughFigure, type WalkthroughFigureProps } from './WalkthroughFigure.tsx';

export function LcrWalkthrough(props: Omit<WalkthroughFigureProps, 'set'>): VNode {
  return <WalkthroughFigure {...props} set={LCR_STAGES} />;
}
