import type { ActionButton } from '#model';

export type { ActionButton } from '#model';

/** A selectable item in the cluster diagram, such as a node or disk, and its status. */
export interface SelectableDiagramElement {
  readonly id: string;
  readonly name: string;
  readonly statusText: string;
  /** The definition of a component that is not drawn, and so has none in the diagram. */
  readonly definition?: string;
  /** The IDs of subcomponents that are not drawn. Their actions appear in this component's menu. */
  readonly subcomponentIds?: readonly string[];
}

/** The menu of an item in the cluster diagram: its name, status, definition and actions. */
export interface ComponentMenuView extends Pick<
  SelectableDiagramElement,
  'id' | 'name' | 'statusText'
> {
  /** One sentence that explains what kind of component this is. */
  readonly definition: string;
  readonly buttons: readonly ActionButton[];
}
