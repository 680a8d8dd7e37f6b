/** Holds the user's choices about the page, and remembers them on this device. The URL overrides a remembered choice. */
import { DISPLAY_MODES, THEMES, type DisplayMode, type PageParameters, type Theme } from '../parameters.ts';
import { keepChoice, keptChoice } from './kept-choices.ts';

export class Preferences {
  #theme: Theme;
  #displayMode: DisplayMode | undefined;
  #isWelcomeDismissed = $state(keptChoice('welcome', ['dismissed']) !== undefined);

  constructor({ theme, looks }: Pick<PageParameters, 'theme' | 'looks'>) {
    this.#theme = $state(theme === 'auto' ? (keptChoice('theme', THEMES) ?? 'auto') : theme);
    this.#displayMode = $state(looks ?? keptChoice('looks', DISPLAY_MODES));
  }

  get theme(): Theme {
    return this.#theme;
  }

  /** The chosen display mode. If it's undefined, the page follows the system's setting. */
  get displayMode(): DisplayMode | undefined {
    return this.#displayMode;
  }

  get isWelcomeDismissed(): boolean {
    return this.#isWelcomeDismissed;
  }

  chooseTheme(theme: Theme): void {
    this.#theme = theme;
    keepChoice('theme', theme);
  }

  /** Sets the theme without remembering it. A course page uses this for its frame. */
  overrideTheme(theme: Theme): void {
    this.#theme = theme;
  }

  chooseDisplayMode(mode: DisplayMode): void {
    this.#displayMode = mode;
    keepChoice('looks', mode);
  }

  dismissWelcome(): void {
    if (this.#isWelcomeDismissed) return;
    this.#isWelcomeDismissed = true;
    keepChoice('welcome', 'dismissed');
  }
}
