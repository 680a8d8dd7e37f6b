/** Lists every interface text in English, by its key. */
import { fnv1a } from '#stdlib';
import { english as faultActions } from '#texts/en/fault-actions.ts';
import { english as live } from '#texts/en/live.ts';
import { english as panelTitles } from '#texts/en/panel-titles.ts';
import { labelKey, type FlatTexts } from '#texts/overlay.ts';
import { pageCatalogs } from '#texts/page-catalogs.ts';
import { deriveMessages } from './derive-messages.ts';
import { writtenMessages } from './written-messages.ts';

/** The texts of live.js come first, because a course's readers see them first. */
export const englishCatalogs = (): Record<string, unknown> => ({ live, ...pageCatalogs() });

export const englishLabels = (): string[] => [
  ...Object.values(panelTitles),
  ...Object.values(faultActions).flatMap(({ title, does }) => [title, does]),
];

/** Returns every English text, keyed by the path under which the page looks it up. */
export function englishByPath(): FlatTexts {
  const derived = Object.entries(englishCatalogs()).flatMap(([region, texts]) => deriveMessages(texts, region));
  const all = Object.entries({ ...Object.fromEntries(derived), ...writtenMessages() });
  return Object.fromEntries([
    // Skip the handbook's `figure` fields, which are diagram IDs and not texts.
    ...all.flatMap(([key, message]) => (message && !/^handbook.*\.figure$/.test(key) ? [[key, message] as const] : [])),
    ...englishLabels().map((text) => [labelKey(text), text] as const),
  ]);
}

/**
 * Returns the key that authors use for a text. A list index is replaced with a hash of the English text, because a later release may have
 * another text at that index.
 */
export function keyOf(path: string, english: string): string {
  const named = path.replace(/\.\d+(?=\.|$)/g, '');
  return named === path ? path : `${named}.${fnv1a(english).toString(36)}`;
}

export const englishTexts = (): FlatTexts =>
  Object.fromEntries(Object.entries(englishByPath()).map(([path, english]) => [keyOf(path, english), english]));
