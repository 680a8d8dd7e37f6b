/** Regular expressions in every dialect. The expected results and error texts are those of Go, GNU's tools, PCRE2 and Oniguruma. */
// @covers src/stdlib/patterns.ts
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PatternError, type Dialect, type PatternOptions } from '#stdlib';
import { compilePattern, createRegexps } from '#stdlib/regexp';
import { isSampled } from '../../../sample.ts';

const marked = (source: string, text: string, options: PatternOptions): string =>
  compilePattern(source, options).replace(text, ({ groups }) => `<${groups.join('|')}>`);

function failureOf(use: () => unknown): string {
  try {
    use();
    return 'no error';
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return `${error.kind}: ${error.message}`;
  }
}

describe('a pattern', () => {
  test.each<[Dialect, string, string, string]>([
    ['go', '(?i)^fast$', 'FAST', '<FAST>'],
    ['go', '[[:alpha:]]+\\-\\pL', 'ab-ä', '<ab-ä>'],
    ['go', 'a|ab', 'ab', '<a>b'],
    ['go', 'b*', 'abc', '<>a<b>c<>'],
    ['extended', 'a|ab', 'ab', '<ab>'],
    ['extended', '(a|ab)(x)?\\1', 'abab', '<abab|ab|>'],
    ['extended', '\\d', 'd1', '<d>1'],
    ['extended', '[]a\\]+', 'x]a\\', 'x<]a\\>'],
    ['extended', 'x(a){1500}', `x${'a'.repeat(1501)}`, `<x${'a'.repeat(1500)}|a>a`],
    ['extended', '^(a{40}){0,40}', 'a'.repeat(90), `<${'a'.repeat(80)}|${'a'.repeat(40)}>${'a'.repeat(10)}`],
    ['basic', '*a^$b\\{2\\}+', '*a^$bb+', '<*a^$bb+>'],
    ['basic', '\\<.', 'ab cd', '<a>b <c>d'],
    ['basic', '[a-z]\\>', 'ab cd', 'a<b> c<d>'],
    ['fixed', 'a.*', 'ab a.*', 'ab <a.*>'],
    ['awk', '[\\t\\]]{', 'a\t{]{', 'a<\t{><]{>'],
    ['emacs', '\\(a\\|b\\)+{', 'ab{', '<ab{|b>'],
    ['pcre', '(?<=: )\\S+(?!\\S)', 'a: b c', 'a: <b> c'],
    ['pcre', 'name=\\K\\w+', 'name=web', 'name=<web>'],
    ['pcre', '(?i)(?<x>a)\\k<x>', 'aA', '<aA|a>'],
    ['pcre', 'a++a|\\Q.*\\E', 'aa.*', 'aa<.*>'],
    ['pcre', 'a$', 'a\n', '<a>\n'],
    ['pcre', '(?!x).', '😀', '<😀>'],
    ['oniguruma', 'b*', 'abc', '<>a<b><>c<>'],
    ['oniguruma', '^[[:alpha:]]\\w$', 'äö', '<äö>'],
  ])('%s: %s', (dialect, source, text, expected) => {
    expect(marked(source, text, { dialect })).toBe(expected);
  });

  test.each<[Dialect, string, string]>([
    ['go', '^(?!a)', 'error parsing regexp: invalid or unsupported Perl syntax: `(?!`'],
    ['go', 'a\\', 'error parsing regexp: trailing backslash at end of expression: ``'],
    ['go', 'a{1001}', 'error parsing regexp: invalid repeat count: `{1001}`'],
    ['extended', '*a', 'Invalid preceding regular expression'],
    ['extended', '{', 'Invalid preceding regular expression'],
    ['extended', '(a', 'Unmatched ( or \\('],
    ['extended', '[a', 'Unmatched [, [^, [:, [., or [='],
    ['extended', '[z-a]', 'Invalid range end'],
    ['extended', '[[:foo:]]', 'Invalid character class name'],
    ['extended', 'a{2,1}', 'Invalid content of \\{\\}'],
    ['extended', '(a)\\2', 'Invalid back reference'],
    ['basic', 'a\\{1', 'Unmatched \\{'],
    ['basic', 'a\\', 'Trailing backslash'],
    ['pcre', '*a', 'quantifier does not follow a repeatable item'],
    ['pcre', '(?<=a*)b', 'lookbehind assertion is not fixed length'],
    ['oniguruma', '\\p{Foo}', 'invalid character property name {Foo}'],
  ])('%s refuses %s', (dialect, source, message) => {
    expect(failureOf(() => compilePattern(source, { dialect }))).toBe(`syntax: ${message}`);
  });

  test('of a list has its own back-references', () => {
    const pattern = compilePattern(['(a)\\1', '(b)\\1'], { dialect: 'extended' });
    expect(['aa', 'bb', 'ba'].map((text) => pattern.test(text))).toEqual([true, true, false]);
  });

  test('is compiled once, until many others have pushed it out', () => {
    const regexps = createRegexps();
    const compile = (source: string): unknown => regexps.compile(source, { dialect: 'go' });
    const first = compile('a');
    expect(compile('a')).toBe(first);
    for (let number = 0; number < 200; number++) compile(String(number));
    expect(compile('a')).not.toBe(first);
  });
});

describe('the limits', () => {
  test.each<Dialect>(['go', 'extended', 'awk', 'pcre', 'oniguruma'])('%s takes linear time and refuses what is huge', (dialect) => {
    expect(compilePattern('^(a+)+$', { dialect }).test(`${'a'.repeat(100_000)}!`)).toBe(false);
    const huge = ['('.repeat(5_000) + ')'.repeat(5_000), `(${'ab'.repeat(400)}){1000}`, 'a?'.repeat(200_000)];
    for (const source of huge) expect(failureOf(() => compilePattern(source, { dialect }))).toMatch(/^size: /);
  });

  test('stop backtracking, and leave room for long texts', () => {
    expect(failureOf(() => compilePattern('^(a+)+\\1$', { dialect: 'extended' }).test(`${'a'.repeat(40)}!`))).toMatch(/^steps: /);
    expect(compilePattern('^(a+)+(?=b)', { dialect: 'pcre' }).test('a'.repeat(500))).toBe(false);
    expect(compilePattern('^(?:a|b)*(?=c)', { dialect: 'pcre' }).find(`${'ab'.repeat(100_000)}c`)?.end).toBe(200_000);
  });

  test('let a global replacement read a long text once', () => {
    expect(compilePattern('(foo|bar)[0-9]|a+', { dialect: 'extended' }).replace('a '.repeat(100_000), () => '')).toHaveLength(100_000);
  });

  test.each(['(?m)^a|b$', '\\Aa|\\Ba\\b', 'ab', 'a(b|😀)', '.\\z'])(
    'change no result: %s matches a long text as JavaScript does',
    (source) => {
      const text = 'ab a😀\naa b\n'.repeat(2_000) + 'x';
      const native = new RegExp(
        source.replace('(?m)', '').replace('\\A', '^').replace('\\z', '$'),
        source.startsWith('(?m)') ? 'gmu' : 'gu',
      );
      expect(compilePattern(source, { dialect: 'go' }).replace(text, () => '-')).toBe(text.replace(native, '-'));
    },
  );

  test('leave room for many dots in a pattern that ignores case', () => {
    expect(compilePattern('.'.repeat(200), { dialect: 'basic', ignoreCase: true }).test('a'.repeat(200))).toBe(true);
  });

  test('stop a search whose text times pattern is too much', () => {
    const pattern = compilePattern(`a*b|${'c{1000}'.repeat(20)}|a`, { dialect: 'extended' });
    expect(failureOf(() => pattern.replace('a'.repeat(5_000), () => ''))).toMatch(/^steps: /);
  });
});

describe('for any pattern', () => {
  const PIECES = [
    ...'ab1-,^$.*+?|()[]{}\\ \n😀\ud800',
    ...String.raw`\( \) \{ \} \| \1 \2 \b \< \w \W \K \Q \E \x \pL \p{ \k<n> \g{-1} \c (?: (?= (?<! (?> (?i) (?<n> (?# [^ [:alpha:] [. {2} {0} {,3} {999}`.split(
      ' ',
    ),
  ];
  const anyText = fc.string({ unit: fc.constantFrom(...'ab1 \n😀'), maxLength: 12 });

  test.each<Dialect>(['go', 'basic', 'extended', 'fixed', 'awk', 'emacs', 'pcre', 'oniguruma'])(
    '%s throws nothing but PatternError, and its matches are in order',
    async (dialect) => {
      const options = fc.record(
        { ignoreCase: fc.boolean(), program: fc.constantFrom('grep', 'sed'), anchor: fc.constantFrom('word', 'whole') },
        { requiredKeys: [] },
      );
      const source = fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 8 });
      const property = fc.property(source, options, anyText, (written, given, text) => {
        failureOf(() => {
          const pattern = compilePattern(written, { ...given, dialect });
          expect(pattern.replace(text, ({ groups }) => groups[0]!)).toBe(text);
          expect(pattern.test(text)).toBe(pattern.find(text) !== undefined);
        });
      });
      await fc.assert(property, { seed: 25, numRuns: isSampled ? 200 : 600 });
    },
  );

  // A repeated group never matches nothing here, because Perl and RE2 disagree on what such a loop captures.
  const { expression } = fc.letrec<{ expression: string; item: string; solid: string }>((tie) => ({
    solid: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom('a', 'b', '.', '[ab]', '[^a]', '\\w'),
      fc.tuple(tie('solid'), tie('item'), tie('solid')).map(([one, more, other]) => `(${one}${more}|${other})`),
    ),
    item: fc.oneof(
      {
        arbitrary: fc.tuple(tie('solid'), fc.constantFrom('', '', '*', '+', '?', '{2}', '{1,2}')).map((parts) => parts.join('')),
        weight: 5,
      },
      { arbitrary: fc.constantFrom('^', '\\b', '\\B'), weight: 1 },
    ),
    expression: fc.array(tie('item'), { minLength: 1, maxLength: 4 }).map((items) => items.join('')),
  }));

  test.each([false, true])('the backtracking matcher agrees with RE2 (longest: %s)', async (longest) => {
    const offsetsOf = (source: string, text: string, ignoreCase: boolean): unknown =>
      Array.from(compilePattern(source, { dialect: 'pcre', longest, ignoreCase }).findAll(text), ({ offsets }) => [...offsets]);
    const property = fc.property(expression, anyText, fc.boolean(), (source, text, ignoreCase) => {
      // An empty look-ahead changes nothing but the engine.
      expect(offsetsOf(`(?=)${source}`, text, ignoreCase)).toEqual(offsetsOf(source, text, ignoreCase));
    });
    await fc.assert(property, { seed: 25, numRuns: isSampled ? 150 : 400 });
  });
});
