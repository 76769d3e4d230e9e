import type { VNode } from 'preact';
import { INSTALLATION_STAGES } from '#widgets/stage-sets.ts';
import { WalkthroughFigure, type WalkthroughFigureProps } from './WalkthroughFigure.tsx';

export function SccWalkthrough(props: Omit<WalkthroughFigureProps, 'set'>): VNode {
  return <WalkthroughFigure {...props} set={INSTALLATION_STAGES} />;
}
