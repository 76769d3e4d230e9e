import { WIDGETS } from '#widgets';
import type { Widget } from '#widgets/widget.ts';

const usedByPage = new WeakMap<object, readonly string[]>();

/** Returns `id`, numbered if the page has already taken it. `page` is `Astro.locals`. */
function takeId(page: object, id: string): string {
  const used = [...(usedByPage.get(page) ?? []), id];
  usedByPage.set(page, used);
  const count = used.filter((other) => other === id).length;
  return count > 1 ? `${id}-${count}` : id;
}

/** Takes the default ID of a figure that `<Adjust>` can change. */
export function takeDefaultId(page: object, component: keyof typeof WIDGETS): string {
  const { defaultId }: Widget = WIDGETS[component];
  if (!defaultId) throw new Error(`<${component}> has no default ID`);
  return takeId(page, defaultId);
}
