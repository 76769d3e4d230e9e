import { useCallback, useState } from 'preact/hooks';
import { isPartWithheld, layersOfDiagram, type DiagramLayer } from '#presentation';
import type { SimulationView } from '#stores';
import type { DetailLevel } from '../../shared/diagram/diagram-props.ts';

/** Keeps the failures that a player offers in step with the parts that its diagram shows. */
export interface ShownParts {
  readonly isPartShown: (part: string) => boolean;
  /** Shows every layer beside a list that can name any part. Returns a function that stops. */
  readonly showAllParts: () => () => void;
}

export function useShownParts(
  { narratedRun: { plan }, frame }: SimulationView,
  withheld: readonly DiagramLayer[],
  detail: DetailLevel,
): ShownParts & { readonly undrawnLayers: readonly DiagramLayer[] } {
  const [openLists, setOpenLists] = useState(0);
  const showAllParts = useCallback(() => {
    setOpenLists((count) => count + 1);
    return () => setOpenLists((count) => count - 1);
  }, []);
  const undrawnLayers = openLists > 0 ? [] : withheld;
  // The simplest diagram never has a healthy quorum disk.
  const missing = layersOfDiagram(frame)
    .filter((layer) => undrawnLayers.includes(layer) || (layer === 'quorum' && detail === 'first'))
    .join();
  const isPartShown = useCallback(
    (part: string) => !isPartWithheld(plan, part, missing.split(',') as DiagramLayer[]),
    [plan, missing],
  );
  return { undrawnLayers, isPartShown, showAllParts };
}
