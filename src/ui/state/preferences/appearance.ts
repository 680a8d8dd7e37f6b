/** Light or dark, how strong and how large. Sets `data-theme` and `data-looks` of the document and tells whoever draws by itself (the terminal). */
import type { DisplayMode, Theme } from '../parameters.ts';

/** Name of the event on the document after the looks have changed. */
export const APPEARANCE_CHANGED = 'tabernetes-looks';

/** Readers who have asked their system for more contrast. */
export const WANTS_CONTRAST = '(prefers-contrast: more), (forced-colors: active)';

/** What holds: the reader's choice, else what the system prefers. */
export const effectiveDisplayMode = (chosen: DisplayMode | undefined, wantsContrast: boolean): DisplayMode =>
  chosen ?? (wantsContrast ? 'contrast' : 'normal');

/** Follows a choice and the system. Returns the way to stop. */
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
