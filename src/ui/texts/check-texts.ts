/** Checks a course's language file against the English texts. */
import { parseMessage, placeholdersIn } from '../i18n/message-format.ts';
import { englishTexts } from './english-texts.ts';

function problemsOf(key: string, text: string, english: string): string[] {
  const [found, expected] = [placeholdersIn(parseMessage(text)), placeholdersIn(parseMessage(english))];
  const lacking = (these: typeof found, those: typeof found): string[] =>
    these.filter(({ argument }) => !those.some((each) => each.argument === argument)).map(({ argument }) => `{${argument}}`);
  const literal = parseMessage(text).filter((part) => typeof part === 'string').join('');
  const named = (literal.match(/\{[a-z]\w*\}/gi) ?? []).filter((name) => !english.includes(name));
  const printed = expected.filter(({ cases }) => cases.size === 0);
  return [
    ...[...lacking(found, expected), ...named].map((name) => `there is no placeholder ${name}`),
    ...lacking(printed, found).map((name) => `the placeholder ${name} is missing`),
    ...(key.startsWith('live.') && found.some(({ kind }) => kind) ? ['live.js supports only plain placeholders, such as {0}'] : []),
  ];
}

/** Takes the parsed file, and returns a sentence for each problem. A missing or empty text isn't one, because it falls back to English. */
export function checkTexts(texts: unknown): string[] {
  if (typeof texts !== 'object' || texts === null || Array.isArray(texts)) return ['the file must be an object that maps keys to texts'];
  const english = new Map(Object.entries(englishTexts()));
  return Object.entries(texts).flatMap(([key, text]) => {
    const original = english.get(key);
    if (original === undefined) return `"${key}": there is no such key ("tabernetes texts" lists them)`;
    if (typeof text !== 'string') return `"${key}": the text must be a string`;
    try {
      const problems = new Set(text === '' ? [] : problemsOf(key, text, original));
      return [...problems].map((problem) => `"${key}": ${problem} (in English: ${JSON.stringify(original)})`);
    } catch (error) {
      if (error instanceof SyntaxError) return `"${key}": ${error.message}`;
      throw error;
    }
  });
}
