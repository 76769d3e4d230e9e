import {
  DIAGRAM_LAYOUTS,
  diagramLayoutOf,
  storedMailOf,
  type DiagramLayoutName,
  type Frame,
} from '#presentation';

/** A stylesheet that only some diagrams need. */
export type DiagramStyleName = DiagramLayoutName | 'standalone' | 'switches' | 'power';

export const ALL_DIAGRAM_STYLES: readonly DiagramStyleName[] = [
  ...DIAGRAM_LAYOUTS,
  'standalone',
  'switches',
  'power',
];

export const diagramStylesOf = (frame: Frame): readonly DiagramStyleName[] => [
  diagramLayoutOf(frame),
  ...(storedMailOf(frame) ? (['standalone'] as const) : []),
  ...(frame.publicNetwork.switches.length + frame.privateSwitches.length > 0
    ? (['switches'] as const)
    : []),
  ...(frame.feeds.length > 0 ? (['power'] as const) : []),
];
