import type { ViteUserConfig } from 'astro';

/** A plugin for the version of Vite that Astro depends on. */
export type VitePlugin = NonNullable<ViteUserConfig['plugins']>[number];
