/** Applies the theme and display mode as `data-theme` and `data-looks`, and notifies code that doesn't use CSS, such as the terminal. */
import type { DisplayMode, Theme } from '../parameters.ts';

export const APPEARANCE_CHANGED = 'tabernetes-looks';

/** The media query for a system setting that requests more contrast. */
export const WANTS_CONTRAST = '(prefers-contrast: more), (forced-colors: active)';

export const effectiveDisplayMode = (chosen: DisplayMode | undefined, wantsContrast: boolean): DisplayMode =>
  chosen ?? (wantsContrast ? 'contrast' : 'normal');

/** Applies the settings now and whenever the system's preferences change. Returns a function that stops listening. */
export function followAppearance(theme: Theme, looks: DisplayMode | undefined): () => void {
  const prefersDark = matchMedia('(prefers-color-scheme: dark)');
  const wantsContrast = matchMedia(WANTS_CONTRAST);
  const apply = (): void => {
    const { dataset } = document.documentElement;
    dataset['theme'] = theme === 'auto' ? (prefersDark.matches ? 'dark' : 'light') : theme;
    dataset['looks'] = effectiveDisplayMode(looks, wantsContrast.matches);
    document.dispatchEvent(new Event(APPEARANCE_CHANGED));
  };
  apply();
  for (const query of [prefersDark, wantsContrast]) query.addEventListener('change', apply);
  return () => {
    for (const query of [prefersDark, wantsContrast]) query.removeEventListener('change', apply);
  };
}
