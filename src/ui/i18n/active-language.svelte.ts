/**
 * The language that the page speaks at this moment. English comes with the parts that say it; the texts of another one are put here when
 * it is chosen. A document has one language, whatever labs it holds, so this is the one state that all of the page shares.
 */

/** A language by its HTML name, and its texts by region; none for English. */
interface ActiveLanguage {
  readonly language: string;
  readonly texts?: Readonly<Record<string, unknown>>;
}

let active = $state.raw<ActiveLanguage>({ language: 'en' });
/** Counts what was asked for: texts that come late give way to a later choice. */
let latestRequest = 0;

/** Speaks another language once its texts are there, unless one was chosen since. Rejects where they cannot be had, and everything stays as it was. */
export async function setActiveLanguage(language: string, texts?: () => Promise<object>): Promise<void> {
  const request = ++latestRequest;
  const next = texts ? { language, texts: { ...(await texts()) } } : { language };
  if (request !== latestRequest) return;
  active = next;
  document.documentElement.lang = language;
}

/** The language of the moment, by its HTML name. */
export const activeLanguage = (): string => active.language;

/** What one region of the page says, in the language of the moment: call it where it is shown, never at module level. */
export const defineTexts =
  <Texts>(region: string, english: Texts): (() => Texts) =>
  () =>
    (active.texts?.[region] as Texts | undefined) ?? english;
