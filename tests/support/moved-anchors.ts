// A test names a section by a published anchor, which still finds it after its heading is reworded.
import { articleSlugs, listedMovedAnchorsOf, locateProjectContent } from '#authoring';

/** Pairs of an old address, such as `articles/votes/#old`, and the current one. */
const moves = articleSlugs(locateProjectContent()).flatMap((slug) =>
  Object.entries(listedMovedAnchorsOf(slug)).map(([from, to]) => ({
    from: `articles/${slug}/#${from}`,
    to: to.startsWith('#') ? `articles/${slug}/${to}` : to.slice(1),
  })),
);

export const currentAddressOf = (address: string): string =>
  moves.find(({ from }) => from === address)?.to ?? address;

/** Returns a section's address, followed by those that it used to have. */
export const allAddressesOf = (address: string): string[] => [
  address,
  ...moves.filter(({ to }) => to === address).map(({ from }) => from),
];
