// The `pull-the-plug/astro` entry point. The package has this folder as source, for Astro to compile.
export { default as Do } from './Do.astro';
export { default as Reading } from './Reading.astro';
export { default as Simulation } from './Simulation.astro';
