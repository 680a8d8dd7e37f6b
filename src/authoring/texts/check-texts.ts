/** Checks a course's language file against the English texts. */
import { parseMessage, placeholdersIn } from '#texts/message-format.ts';
import type { FlatTexts } from '#texts/overlay.ts';
import { englishByPath, keyOf } from './english-texts.ts';

/** `mistakes` are wrong in every release. `mismatches` also arise when a release changes the placeholders of a text. */
function problemsOf(key: string, text: string, english: string): Record<'mismatches' | 'mistakes', string[]> {
  const [found, expected] = [placeholdersIn(parseMessage(text)), placeholdersIn(parseMessage(english))];
  const lacking = (these: typeof found, those: typeof found): string[] =>
    these.filter(({ argument }) => !those.some((each) => each.argument === argument)).map(({ argument }) => `{${argument}}`);
  const literal = parseMessage(text)
    .filter((part) => typeof part === 'string')
    .join('');
  const named = (literal.match(/\{[a-z]\w*\}/gi) ?? []).filter((name) => !english.includes(name));
  const printed = expected.filter(({ cases }) => cases.size === 0);
  const mismatches = [
    ...lacking(found, expected).map((name) => `there is no placeholder ${name}`),
    ...lacking(printed, found).map((name) => `the placeholder ${name} is missing`),
  ];
  const mistakes = [
    ...named.map((name) => `there is no placeholder ${name}`),
    ...(key.startsWith('site.') && found.some(({ kind }) => kind) ? ['the site supports only plain placeholders, such as {0}'] : []),
    ...(key.startsWith('live.') && found.some(({ kind }) => kind) ? ['live.js supports only plain placeholders, such as {0}'] : []),
  ];
  return { mismatches, mistakes };
}

/** `mayBeOutdated` says that the text may be right for another release. */
type Remark = readonly [key: string, message: string, mayBeOutdated?: boolean];

interface CheckedTexts {
  /** The usable texts, by the paths that the page looks up. */
  readonly texts: FlatTexts;
  readonly errors: readonly Remark[];
  /**
   * Unknown keys and wrong placeholders. They never stop a build, because the file may be for another release. Such a text appears in
   * English.
   */
  readonly warnings: readonly Remark[];
}

export function checkTexts(given: FlatTexts): CheckedTexts {
  const originals = Object.entries(englishByPath()).map(([path, english]) => ({ path, english, key: keyOf(path, english) }));
  const englishByKey = new Map(originals.map(({ key, english }) => [key, english]));
  const usable = new Map<string, string>();
  const [errors, warnings]: [Remark[], Remark[]] = [[], []];
  for (const [key, text] of Object.entries(given)) {
    if (text === '') continue;
    const english = englishByKey.get(key);
    if (english === undefined) {
      warnings.push([key, 'this release has no such key ("tabernetes texts" lists them)', true]);
      continue;
    }
    try {
      const { mismatches, mistakes } = problemsOf(key, text, english);
      const problems = [...new Set([...mistakes, ...mismatches])];
      if (problems.length === 0) usable.set(key, text);
      else warnings.push([key, `${problems.join(', ')}, so the English text is used: ${JSON.stringify(english)}`, mistakes.length === 0]);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      errors.push([key, error.message]);
    }
  }
  const texts = originals.filter(({ key }) => usable.has(key)).map(({ path, key }) => [path, usable.get(key)!] as const);
  return { texts: Object.fromEntries(texts), errors, warnings };
}
