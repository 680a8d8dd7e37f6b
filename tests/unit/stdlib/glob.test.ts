/** Wildcard patterns. The expected results are bash's. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compileGlob, PatternError } from '#stdlib';

describe('a glob', () => {
  test.each([
    ['*.y?ml', 'a.yaml', true],
    ['[!a-c][[:digit:]]', 'd1', true],
    ['[]a]\\*', ']*', true],
    ['[z-a]', 'b', false],
    ['[a', '[a', true],
    ['?', '😀', true],
    ['+(ab|c)@(x|@(y|z))', 'abcabz', true],
    ['!(*.txt)', 'a.txt', false],
    ['!(a).txt', 'a.txt', false],
    ['!(a).txt', 'aa.txt', true],
  ])('%s on %s is %s', (source, text, expected) => {
    expect(compileGlob(source, 'shell').matches(text)).toBe(expected);
  });

  test("has extended groups only in the shell, and redis doesn't negate with an exclamation mark", () => {
    expect(compileGlob('@(a)').matches('@(a)')).toBe(true);
    expect(compileGlob('[!a]', 'redis').matches('a')).toBe(true);
  });

  test('finds prefixes, suffixes and the longest matches', () => {
    expect(compileGlob('*/').prefixLengths('a/b/c')).toEqual([2, 4]);
    expect(compileGlob('/*').suffixLengths('a/b/c')).toEqual([2, 4]);
    expect([...compileGlob('@(a|ab)', 'shell').findAll('abxa')].flat()).toEqual([0, 2, 3, 4]);
  });

  test('never backtracks, and gives up where it would take too long', () => {
    expect(compileGlob(`${'*a'.repeat(30)}b`).matches('a'.repeat(2_000))).toBe(false);
    expect(compileGlob('['.repeat(50_000)).matches('[')).toBe(false);
    expect(compileGlob('*(*(a))b', 'shell').matches('a'.repeat(200))).toBe(false);
    expect([...compileGlob('a?').findAll('ab'.repeat(100_000))]).toHaveLength(100_000);
    expect(() => compileGlob(`${'!(*'.repeat(20)}a${')'.repeat(20)}`, 'shell').matches('a'.repeat(200))).toThrow(PatternError);
    expect(() => compileGlob(`${'@('.repeat(5_000)}a${')'.repeat(5_000)}`, 'shell')).toThrow(PatternError);
  });

  test('of any text gives the same answer in each direction', async () => {
    const pieces = fc.constantFrom(...'ab*?[]!-\\|()😀', '@(', '*(', '+(', '!(', '?(', '[:alpha:]');
    const anyText = fc.string({ unit: fc.constantFrom(...'ab[😀'), maxLength: 6 });
    const property = fc.property(fc.string({ unit: pieces, maxLength: 8 }), anyText, (source, text) => {
      const glob = compileGlob(source, 'shell');
      const [first] = glob.findAll(text);
      const answers = [glob.prefixLengths(text).at(-1), glob.suffixLengths(text).at(-1), first?.[0] === 0 ? first[1] : -1];
      expect(answers.map((length) => length === text.length)).toEqual(answers.map(() => glob.matches(text)));
    });
    await fc.assert(property, { seed: 25, numRuns: 2_000 });
  });
});
