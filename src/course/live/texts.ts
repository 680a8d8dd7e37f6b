/** Chooses the language and the texts of `live.js`. */
import { english } from '#texts/en/live.ts';
import { LANGUAGES } from '#texts/languages.ts';

type TextKey = keyof typeof english;

/** A course's own translations and values. `tabernetes build` writes them into the last line of the built script. */
export interface CourseTexts {
  readonly language?: string;
  /** The author's values for placeholders. */
  readonly values?: Readonly<Record<string, string>>;
  /** The translations by primary language tag. */
  readonly texts: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export interface Texts {
  language(): string;
  get(key: TextKey, value?: string): string;
}

const primaryTag = (language: string): string => language.toLowerCase().split(/[-_]/)[0]!;

/** Returns the texts in the page's language, or in the course's language if there are none for the page's. */
export function createTexts(course: CourseTexts, pageLanguage: () => string): Texts {
  function language(): string {
    const own = course.language ?? 'en';
    const page = primaryTag(pageLanguage());
    return page !== primaryTag(own) && page in LANGUAGES ? page : own;
  }
  return {
    language,
    get: (key, value = '') => (course.texts[primaryTag(language())]?.[key] ?? english[key]).replaceAll('{0}', () => value),
  };
}
