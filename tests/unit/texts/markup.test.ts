/** A user's value stays text wherever a text quotes it: in English, in German and in a course's own language. */
import { readFileSync, readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reportedWords, wordFinding } from '#diagnoses';
import { codeList } from '../../../src/diagnoses/failures/diagnosis.ts';
import { coachTexts } from '../../../src/texts/en/coach.ts';
import { failureTexts } from '../../../src/texts/en/failures.ts';
import { switchLanguage } from '../../../src/texts/languages.ts';
import { splitMarkup, unescapeMarkup, withoutMarkup } from '../../../src/texts/markup.ts';

const VALUE = 'a`b`**c** [d](#etcd) *`';
const catalogs = Object.values(import.meta.glob<Record<string, unknown>>('../../../src/texts/en/*.ts', { eager: true }));
const shownParts = (text: string) => splitMarkup(text).map(unescapeMarkup);

beforeEach(() => vi.stubGlobal('document', { documentElement: {} }));
afterEach(async () => {
  await switchLanguage('en');
  vi.unstubAllGlobals();
});

function leavesOf(value: unknown): unknown[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}

/** Calls a text with `value` as one argument, and a word as the others. A text that needs other types gives nothing. */
function sentencesOf(text: (...args: string[]) => unknown, place: number, value: string): string[] {
  try {
    return leavesOf(text(...Array<string>(6).fill('other').with(place, value))).map(String);
  } catch (error) {
    if (error instanceof TypeError) return [];
    throw error;
  }
}

test.each(['en', 'de'])('every text in %s keeps the values that it quotes', async (language) => {
  await switchLanguage(language);
  const getters = catalogs.map((exports) => Object.entries(exports).find(([name]) => name.endsWith('Texts'))?.[1]);
  const texts = getters.flatMap((getter) => (typeof getter === 'function' ? leavesOf(getter()) : []));
  let quotes = 0;
  for (const text of texts.filter((each) => typeof each === 'function') as ((...args: string[]) => unknown)[]) {
    for (let place = 0; place < 6; place++) {
      for (const [index, sentence] of sentencesOf(text, place, 'quoted-value').entries()) {
        const parts = splitMarkup(sentence);
        const places = [...parts.keys()].filter((at) => parts[at]!.includes('quoted-value'));
        if (places.length === 0 || places.some((at) => at % 2 === 0)) continue;
        quotes++;
        expect(shownParts(sentencesOf(text, place, VALUE)[index]!)).toEqual(parts.map((part) => part.replaceAll('quoted-value', VALUE)));
      }
    }
  }
  expect(quotes).toBeGreaterThan(400);
});

test('a course’s translation keeps them too, whatever markup it chooses', async () => {
  const texts = { 'failures.image.invalid': 'Le nom **{0}** est invalide : `{0}`' };
  await switchLanguage('fr', { language: 'fr', read: () => Promise.resolve({ 'texts.json': Buffer.from(JSON.stringify(texts)) }) });
  expect(shownParts(failureTexts().image.invalid(VALUE))).toEqual(['Le nom ', `**${VALUE}**`, ' est invalide : ', `\`${VALUE}\``, '']);
});

test('an argument outside the text’s markup is unchanged, so it can be markup itself', () => {
  expect(coachTexts().machine.off(VALUE)).toBe(`${VALUE} is off`);
  const parts = shownParts(failureTexts().object.finalizers(VALUE, codeList([VALUE, 'b'])));
  expect(parts.filter((_part, at) => at % 2 === 1)).toEqual([`\`${VALUE}\``, `\`${VALUE}\``, '`b`']);
});

test('a tooltip and a drill’s report have the value as it was typed', () => {
  const finding = { what: 'notVisitable', detail: VALUE } as const;
  expect(withoutMarkup(wordFinding(finding).summary)).toBe(`Visitors can’t be sent there: ${VALUE}`);
  expect(reportedWords(finding)).toEqual({ summary: `Visitors can’t be sent there: \`${VALUE}\``, cause: null, cure: null });
});

test('a list in a finding that 1.0.0 stored has no stray backticks', () => {
  expect(withoutMarkup(wordFinding({ what: 'dataLost', detail: '/a`, `/b' }).summary)).toContain('in /a, /b, because');
});

test('no code of the page puts markup around a value by hand, instead of with asCode or asBold', () => {
  const paths = ['src/ui', 'src/diagnoses'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
  );
  const byHand = /\\`[^`\n]*\$\{[^`\n]*\\`|\*\*\$?\{\w/;
  expect(paths.filter((path) => /\.(ts|svelte)$/.test(path) && byHand.test(readFileSync(path, 'utf8')))).toEqual([]);
});
