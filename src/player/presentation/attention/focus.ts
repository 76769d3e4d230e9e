import type { Frame } from '../frame/types.ts';
import { partsNamed, type DiagramParts } from './part-names.ts';

/** Returns the parts that some names stand for. */
export const focusOf = (frame: Frame, names: readonly string[] = []): DiagramParts => [
  ...new Set(names.flatMap((name) => partsNamed(frame, name))),
];

/** Returns the parts that stand out: those that the text names, or else those of the narration. */
export function emphasisOf(
  frame: Frame,
  names: readonly string[] = [],
  narratedNames: readonly string[] = frame.narratedEvent?.names ?? [],
): DiagramParts {
  const named = focusOf(frame, names);
  return named.length > 0 ? named : focusOf(frame, narratedNames);
}

/** Returns the parts to highlight for a name. If they have a common label, that label is enough. */
export function highlightOf(frame: Frame, name: string): DiagramParts {
  const stage = frame.copy?.logShipping.transit?.stage;
  const commonLabels = new Set([
    'active copy',
    'passive copy',
    'replay step',
    ...(stage ? [`${stage} step`] : []),
    frame.copy?.group,
  ]);
  const parts = partsNamed(frame, name);
  const labels = parts.filter((part) => commonLabels.has(part));
  return labels.length > 0 ? labels : parts;
}
