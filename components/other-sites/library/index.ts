// The part of the Astro tags that the package has as a bundle, for Node to load.
export { checkAtExit, HostPage, TagError, type HostTag } from '#authoring/other-sites';
export { renderFigure } from './render-figure.tsx';
