/** The page's languages: the built-in ones, and the one that a course brings. */
import { setActiveLanguage, activeLanguage, withCourseTexts } from './active-language.svelte.ts';
import { inLanguage, type InEachLanguage } from './bundled.ts';
import type { Catalogue } from './catalogue.ts';
import type { FlatTexts, Overlay } from './overlay.ts';

/** Maps each built-in language's tag to its native name. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;
export type Language = keyof typeof LANGUAGES;
export type TranslatedLanguage = Exclude<Language, 'en'>;

const TRANSLATIONS: Readonly<Record<TranslatedLanguage, () => Promise<Catalogue>>> = {
  de: () => import('./de/index.ts').then(({ catalogue }) => catalogue),
};

export const isTranslated = (language: string): language is TranslatedLanguage => language !== 'en' && Object.hasOwn(LANGUAGES, language);

interface CourseLanguage {
  readonly language?: string;
  read(part: 'texts'): Promise<Readonly<Record<string, Uint8Array>>>;
}

const known = Object.keys(LANGUAGES) as readonly Language[];

export const languagesOf = (course: CourseLanguage | undefined): string[] => [...new Set([course?.language ?? 'en', ...known])];

/** Returns a language's native name, such as "Deutsch". */
export function languageName(language: string): string {
  // eslint-disable-next-line no-restricted-globals -- the name is for the user, and no cluster depends on it
  const name = LANGUAGES[language as Language] ?? new Intl.DisplayNames(language, { type: 'language' }).of(language);
  return name.charAt(0).toUpperCase() + name.slice(1);
}

export async function readCourseTexts(course: CourseLanguage): Promise<FlatTexts> {
  const { 'texts.json': file } = await course.read('texts');
  return file ? (JSON.parse(new TextDecoder().decode(file)) as FlatTexts) : {};
}

async function loadOverlay(language: string, course: CourseLanguage): Promise<Overlay> {
  const [{ createOverlay }, texts] = await Promise.all([import('./overlay.ts'), readCourseTexts(course)]);
  return createOverlay(language, texts);
}

/** Loads a language and switches to it. If its texts can't be loaded, it rejects and nothing changes. */
export const switchLanguage = (language: string, course?: CourseLanguage): Promise<void> =>
  setActiveLanguage(language, async () => ({
    texts: isTranslated(language) ? { ...(await TRANSLATIONS[language]()) } : undefined,
    overlay: language === course?.language ? await loadOverlay(language, course) : undefined,
  }));

/** Returns the first supported language among the browser's preferences, such as `de-AT`, or else English. */
export function preferredLanguage(preferred: readonly string[]): Language {
  const bases = preferred.map((each) => each.toLowerCase().split('-')[0]);
  return bases.flatMap((base) => known.find((each) => each === base) ?? [])[0] ?? 'en';
}

/** Returns the language for a page's tag, such as `de-AT`: the course's own, a built-in one, or else English. */
export function nearestLanguage(tag: string, course: CourseLanguage | undefined): string {
  const baseOf = (each: string): string => each.toLowerCase().split('-')[0]!;
  return languagesOf(course).find((each) => baseOf(each) === baseOf(tag)) ?? 'en';
}

/** The language for built-in lessons and tasks: the active one if it's built in, and otherwise English. */
export const builtInLanguage = (): Language => known.find((each) => each === activeLanguage()) ?? 'en';

/**
 * Picks the active language's version of a bundled catalog. `region` is the catalog's file name in camel case, under which a
 * course can override the texts.
 */
export const inActiveLanguage = <Texts>(catalog: InEachLanguage<Texts>, region: string): Texts =>
  withCourseTexts(inLanguage(catalog, builtInLanguage()), region);
