import { readSiteSettings, type SiteSettings } from '#authoring';
import { siteConfiguration as defaults } from './configuration.ts';

type WithoutDefault = 'url' | 'logo' | 'accentColour' | 'darkAccentColour' | 'allowedSources';
type CompleteSettings = SiteSettings & Required<Omit<SiteSettings, WithoutDefault>>;

/** The default author is named after the site. */
export const defaultAuthorOf = (siteName: string): string =>
  defaults.author.replace(defaults.name, () => siteName);

/** Completes the owner's settings with the defaults. */
export function withDefaultSettings(settings: SiteSettings): CompleteSettings {
  const { name = defaults.name, author, url = '' } = settings;
  const domain = URL.parse(url)?.hostname;
  return {
    ...defaults,
    author: defaultAuthorOf(name),
    authorType: author === undefined ? 'organisation' : 'person',
    // The year is fixed, so that the IDs of feed entries stay the same from build to build.
    ...(domain && { feedAuthority: `${domain},2026` }),
    headerLinks: [],
    footerLinks: [],
    hiddenLinks: [],
    omit: [],
    ...settings,
  };
}

/** The settings in effect. The content check reports invalid ones, which are left out here. */
export const siteConfiguration: CompleteSettings = withDefaultSettings({
  ...readSiteSettings().settings,
  ...(process.env['SITE_URL'] && { url: process.env['SITE_URL'] }),
});
