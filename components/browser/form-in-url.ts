import { followFragment, replaceUrlFragment, urlFragment } from './url-fragment.ts';

const SECTION_SEPARATOR = '&section=';

interface FormInUrl {
  /** The start of every fragment that holds the form's values, such as `#compare=`. */
  readonly prefix: string;
  /** Returns the fragment for the form's current values, or an empty string if it has none. */
  readonly toFragment: () => string;
  /** Fills in the form from a fragment. `section` is the element that the URL also points to. */
  readonly restore: (fragment: string, section: HTMLElement | null) => void;
}

/** Returns the ID of the section that the URL points to, with or without a form's values. */
export function sectionIdInUrl(): string {
  const [start = '', section] = urlFragment().slice(1).split(SECTION_SEPARATOR);
  return section?.split('&')[0] ?? (start.includes('=') ? '' : start);
}

/** Replaces a form's values in the URL, or removes them if `fragment` is empty. Keeps the section. */
export function replaceFormInUrl(fragment: string): void {
  const id = sectionIdInUrl();
  const prefix = fragment ? fragment + SECTION_SEPARATOR : '#';
  replaceUrlFragment(id ? prefix + id : fragment);
}

/**
 * Restores a form from the URL fragment, now and whenever the fragment changes. A link to a section
 * keeps the form's values in the URL, as in `#compare=etcd,patroni&section=fencing`.
 */
export function followFormInUrl({ prefix, toFragment, restore }: FormInUrl): void {
  const followUrl = (): void => {
    if (urlFragment().startsWith(prefix)) {
      const [fragment = ''] = urlFragment().split(SECTION_SEPARATOR);
      const section = document.getElementById(sectionIdInUrl());
      // Restoring the form can change the layout, so scroll afterwards.
      restore(fragment, section);
      section?.scrollIntoView();
      return;
    }
    const fragment = toFragment();
    const id = urlFragment().slice(1);
    if (fragment !== '') replaceUrlFragment(id ? fragment + SECTION_SEPARATOR + id : fragment);
  };
  followFragment(followUrl);
}
