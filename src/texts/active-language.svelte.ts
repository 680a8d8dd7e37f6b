/**
 * Holds the page's current language. English texts are bundled with the components that use them, and another language is loaded when it's
 * chosen. This state is global, because a document has one language however many labs it holds.
 */
/// <reference types="svelte" />
import { escapingQuotedValues } from './markup.ts';
import type { Overlay } from './overlay.ts';

interface LoadedTexts {
  /** The built-in translation, keyed by region of the page. Undefined for English, whose texts are imported directly. */
  readonly texts?: Readonly<Record<string, unknown>> | undefined;
  readonly overlay?: Overlay | undefined;
}

class LanguageState {
  current = $state.raw<LoadedTexts & { readonly language: string }>({ language: 'en' });
}

/**
 * The reactive language state, created when the page first sets a language. Command-line tools never set one, so they can read the catalogs
 * without Svelte.
 */
let active: LanguageState | undefined;
/** Counts language changes, so that a slow download can't override a later choice. */
let latestRequest = 0;

/** Switches once the texts have loaded, unless another language was chosen since. If they can't be loaded, it rejects and nothing changes. */
export async function setActiveLanguage(language: string, load: () => Promise<LoadedTexts>): Promise<void> {
  const request = ++latestRequest;
  active ??= new LanguageState();
  const loaded = await load();
  if (request !== latestRequest) return;
  active.current = { ...loaded, language };
  document.documentElement.lang = language;
}

export const activeLanguage = (): string => active?.current.language ?? 'en';

/** Runs `read`, which must not wait, with the built-in English texts. It's for results that scripts get. */
export function inEnglish<T>(read: () => T): T {
  const chosen = active;
  active = undefined;
  try {
    return read();
  } finally {
    active = chosen;
  }
}

export const withCourseTexts: Overlay = (texts, region, english) => active?.current.overlay?.(texts, region, english) ?? texts;

const translated = <Texts>(region: string, english: Texts): Texts => (active?.current.texts?.[region] as Texts | undefined) ?? english;

/** Returns a getter for one region's texts in the current language. Call the getter where the texts are shown, never at module level. */
export function defineTexts<Texts extends object>(region: string, english: Texts): () => Texts {
  const escaping = new WeakMap<Texts, Texts>();
  return () => {
    const texts = withCourseTexts(translated(region, english), region);
    if (!escaping.has(texts)) escaping.set(texts, escapingQuotedValues(texts));
    return escaping.get(texts)!;
  };
}

/** Like `defineTexts`, for a catalog that a course translates under `labels.*`. Rewording such an English text changes its key. */
export function defineLabels<Texts extends object>(region: string, english: Texts): () => Texts {
  return () => withCourseTexts(translated(region, english), region, english);
}
