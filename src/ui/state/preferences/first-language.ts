/** The language a page opens in: that of its address, else the one chosen before on this device, else what the browser prefers, else English. */
import { frameTexts } from '../../i18n/en/frame.ts';
import { LANGUAGES, preferredLanguage, switchLanguage, type Language } from '../../i18n/languages.ts';
import { reasonOf } from '../../i18n/reason-of.ts';
import { keptChoice } from './kept-choices.ts';

/** Speaks it. To be waited for before the first paint, so that no other language flashes up. Gives what to say where its texts cannot be had. */
export async function loadFirstLanguage(requested: Language | undefined): Promise<(() => string) | undefined> {
  const language = requested ?? keptChoice('language', Object.keys(LANGUAGES) as Language[]) ?? preferredLanguage(navigator.languages);
  try {
    await switchLanguage(language);
    return undefined;
  } catch (error) {
    return () => frameTexts().looks.notLoaded(LANGUAGES[language], reasonOf(error));
  }
}
