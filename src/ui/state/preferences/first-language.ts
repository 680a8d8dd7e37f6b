/** The language a page opens in: that of its address, else the one chosen before on this device, else the course's, else the browser's. */
import { frameTexts } from '../../i18n/en/frame.ts';
import { languageName, languagesOf, preferredLanguage, switchLanguage } from '../../i18n/languages.ts';
import { reasonOf } from '../../i18n/reason-of.ts';
import { keptChoice } from './kept-choices.ts';
import { pageCourse } from '../page-course.ts';

/** Speaks it. To be waited for before the first paint, so that no other language flashes up. Gives what to say where its texts cannot be had. */
export async function loadFirstLanguage(requested: string | undefined): Promise<(() => string) | undefined> {
  const course = pageCourse();
  const language = requested ?? keptChoice('language', languagesOf(course)) ?? course?.language ?? preferredLanguage(navigator.languages);
  try {
    await switchLanguage(language, course);
    return undefined;
  } catch (error) {
    return () => frameTexts().looks.notLoaded(languageName(language), reasonOf(error));
  }
}
