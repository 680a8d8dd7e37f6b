/** Overrides catalog texts with those from a course's language file. A key is a text's path, as in `learn.step.of`. Pure. */
import { messageFormatter, parseMessage } from './message-format.ts';

export type FlatTexts = Readonly<Record<string, string>>;

/** Returns a copy of `texts` with the translated ones replaced. Keys start with the `region`, unless they're derived from `english` labels. */
export type Overlay = <Texts>(texts: Texts, region: string, english?: Texts) => Texts;

/** Builds the key for a label, such as a fault's or a panel's title, from its first eight English words. */
export const labelKey = (english: string): string => `labels.${english.toLowerCase().match(/\w+/g)?.slice(0, 8).join('-')}`;

export function createOverlay(language: string, translations: FlatTexts): Overlay {
  const format = messageFormatter(language);
  const texts = new Map(Object.entries(translations));
  const regions = new Map<string, unknown>();

  function translate(value: unknown, key: string | undefined, args: readonly unknown[], english = value): unknown {
    if (typeof value === 'function') return (...given: unknown[]) => translate(Reflect.apply(value, undefined, given), key, given);
    if (typeof value === 'string') {
      const text = texts.get(key ?? labelKey(String(english)));
      return text ? format(parseMessage(text), args) : value;
    }
    if (typeof value !== 'object' || value === null) return value;
    const entries = Object.entries(value).map(
      ([name, each]) => [name, translate(each, key && `${key}.${name}`, args, (english as Record<string, unknown>)[name])] as const,
    );
    return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  }

  return <Texts>(original: Texts, region: string, english?: Texts): Texts => {
    if (!regions.has(region)) regions.set(region, translate(original, english ? undefined : region, [], english));
    return regions.get(region) as Texts;
  };
}
