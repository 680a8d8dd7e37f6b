/**
 * Catalogs that are bundled in all languages with the code that shows them: because it runs outside the page, because its caller names the
 * language, or because they're long and load on first use. Every other catalog's translation loads with its language's index.ts.
 */
/// <reference types="vite/client" />

export interface InEachLanguage<Texts> {
  readonly en: Texts;
  readonly [language: string]: Texts;
}

/** `translations` is the result of a glob for the files of the same name in the other languages' folders. catalogue.ts checks their types. */
export function withTranslations<Texts>(english: Texts, translations: Readonly<Record<string, unknown>>): InEachLanguage<Texts> {
  const byFolder = Object.entries(translations).map(([path, texts]) => [path.split('/').at(-2), texts]);
  return { en: english, ...Object.fromEntries(byFolder) } as InEachLanguage<Texts>;
}

/** Returns the texts for a language tag such as `de-AT`, or the English ones if that language isn't built in. */
export function inLanguage<Texts>(catalog: InEachLanguage<Texts>, tag: string): Texts {
  const [primary = ''] = tag.toLowerCase().split(/[-_]/);
  return Object.hasOwn(catalog, primary) ? catalog[primary]! : catalog.en;
}
