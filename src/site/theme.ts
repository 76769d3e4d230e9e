const STORAGE_KEY = 'pull-the-plug:theme';

const themes = ['system', 'light', 'dark'] as const;

/** The reader's colour theme. "system" follows the browser's preference. */
export type Theme = (typeof themes)[number];

/**
 * An inline script that applies the stored theme before the first paint, to prevent a flash, and
 * again when the page returns from the back/forward cache or another tab changes the theme. It
 * accepts only "light" and "dark". The content security policy must include its hash.
 */
export const themeScript = `{let a=()=>{try{let t=localStorage.getItem('${STORAGE_KEY}'),d=document.documentElement.dataset;if(t==='light'||t==='dark')d.theme=t;else delete d.theme}catch{}};a();addEventListener('pageshow',a);addEventListener('storage',a)}`;

export function currentTheme(root: HTMLElement): Theme {
  return themes.find((theme) => theme === root.dataset['theme']) ?? 'system';
}

/** Returns the next theme. The cycle starts with the colours that the system does not use. */
export function nextTheme(theme: Theme, prefersDark: boolean): Theme {
  const cycle: readonly Theme[] = prefersDark ? themes : ['system', 'dark', 'light'];
  return cycle[cycle.indexOf(theme) + 1] ?? 'system';
}

/** Applies a theme and saves it in local storage if possible. */
export function setTheme(root: HTMLElement, theme: Theme): void {
  if (theme === 'system') delete root.dataset['theme'];
  else root.dataset['theme'] = theme;
  try {
    if (theme === 'system') localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, theme);
  } catch {
    // Storage may be disabled or full. The theme then applies only to this page.
  }
}
