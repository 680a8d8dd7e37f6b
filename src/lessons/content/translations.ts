/** Loads the lessons and the tasks of each language besides English. Each is one download. */
import { isTranslated, type TranslatedLanguage } from '#texts/languages.ts';

interface Translation {
  /** The files' texts by lesson ID. */
  lessons(): Promise<ReadonlyMap<string, string>>;
  /** The files' texts by path. */
  tasks(): Promise<Readonly<Record<string, string>>>;
}

const TRANSLATIONS: Readonly<Record<TranslatedLanguage, Translation>> = {
  de: {
    lessons: () => import('./de/index.ts').then(({ lessons }) => lessons),
    tasks: () => import('./de/tasks.ts').then(({ files }) => files),
  },
};

export const translationOf = (language: string): Translation | undefined => (isTranslated(language) ? TRANSLATIONS[language] : undefined);
