import { DEFAULT_FIGURE_IDS } from '#widgets/figure-settings.ts';

const usedByPage = new WeakMap<object, readonly string[]>();

/** Returns `id`, numbered if the page has already taken it. `page` is `Astro.locals`. */
function takeId(page: object, id: string): string {
  const used = [...(usedByPage.get(page) ?? []), id];
  usedByPage.set(page, used);
  const count = used.filter((one) => one === id).length;
  return count > 1 ? `${id}-${count}` : id;
}

/** Takes the default ID of a figure that `<Adjust>` can change. */
export function takeDefaultId(page: object, component: keyof typeof DEFAULT_FIGURE_IDS): string {
  return takeId(page, DEFAULT_FIGURE_IDS[component]);
}
