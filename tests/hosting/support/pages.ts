import { dist } from './dist.ts';
import { readBuiltSite } from './site.ts';

export { PLACEHOLDER_ORIGIN } from './site.ts';

export const site = readBuiltSite(dist);
export const { files, redirects, pages } = site;
