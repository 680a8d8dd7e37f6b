/** The languages there are. A third is a folder beside `en` and `de`, a line in each list here, and its lessons. */
import type { Catalogue } from './catalogue.ts';
import { setActiveLanguage, activeLanguage } from './active-language.svelte.ts';

/** By their HTML names, as they call themselves. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;
/** One of them. */
export type Language = keyof typeof LANGUAGES;

const known = Object.keys(LANGUAGES) as readonly Language[];

/** English comes with the page; the others when they are chosen. */
const texts: Readonly<Record<Exclude<Language, 'en'>, () => Promise<Catalogue>>> = {
  de: () => import('./de/index.ts').then(({ de }) => de),
};

/** Speaks this language from now on. Rejects where its texts cannot be had, and everything stays as it was. */
export const switchLanguage = (language: Language): Promise<void> =>
  setActiveLanguage(language, language === 'en' ? undefined : texts[language]);

/** The first of the languages that a browser prefers (`de-AT`, `en`) that there is; English where there is none. */
export function preferredLanguage(preferred: readonly string[]): Language {
  const bases = preferred.map((each) => each.toLowerCase().split('-')[0]);
  return bases.flatMap((base) => known.find((each) => each === base) ?? [])[0] ?? 'en';
}

/** Of words that stand together in every language, as those of a fault do, the ones of the moment. */
export const inActiveLanguage = <Texts>(byLanguage: Readonly<Record<Language, Texts>>): Texts => byLanguage[activeLanguage() as Language];
