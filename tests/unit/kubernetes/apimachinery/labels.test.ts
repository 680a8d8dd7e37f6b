import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatLabelSelector, parseSelector, selectorFromLabelSelector, selectorFromMap } from '#apimachinery';

describe('label selectors', () => {
  test.each([
    ['app=web', 'app=web', { app: 'web' }, true],
    ['app==web', 'app==web', { app: 'db' }, false],
    ['app!=web', 'app!=web', {}, true],
    ['tier in (b, a),app', 'app,tier in (a,b)', { app: '', tier: 'a' }, true],
    ['tier notin (a)', 'tier notin (a)', { tier: 'a' }, false],
    ['!app', '!app', { app: 'x' }, false],
    ['n>3', 'n>3', { n: '10' }, true],
    ['n<3', 'n<3', { n: '10' }, false],
    ['in=notin', 'in=notin', { in: 'notin' }, true],
    ['', '', { any: 'thing' }, true],
    ['a in ()', 'a in ()', { a: '' }, true],
    ['a notin (x,,,)', 'a notin (,x)', { a: '' }, false],
    ['in in (in,in)', 'in in (in)', { in: 'in' }, true],
    ['a=,b', 'a=,b', { a: '', b: 'x' }, true],
  ])('"%s" is understood', (text, canonical, labels, expected) => {
    const selector = parseSelector(text);
    expect(selector.toString()).toBe(canonical);
    expect(selector.matches(labels as Record<string, string>)).toBe(expected);
  });

  test.each([
    ['a in b', "unable to parse requirement: found 'b' expected: '('"],
    ['a b', "unable to parse requirement: found 'b', expected: in, notin, =, ==, !=, gt, lt"],
    ['!a=b', "found '=', expected: ',' or 'end of string'"],
    ['a===b', "requirement: found '=', expected: identifier"],
    ['a in (', "found '', expected: ',', ')' or identifier"],
    ['a in (-x y)', "found 'y', expected: ',' or ')'"],
    ['a in (x,,)', "found ')', expected: ',', or identifier"],
    ['-a b', 'requirement: <nil>: Invalid value: "-a": name part must'],
    ['a in (y-,x) b', 'requirement: values[1][a]: Invalid value: "y-"'],
    ['a>9223372036854775808', 'the value must be an integer'],
    ['a,', "found '', expected: identifier after ','"],
    ['=a', "found '=', expected: !, identifier, or 'end of string'"],
  ])('"%s" is refused in Kubernetes words', (text, message) => {
    expect(() => parseSelector(text)).toThrow(message);
  });

  test('the selector of a spec matches by labels and expressions, and none selects nothing', () => {
    const selector = selectorFromLabelSelector({
      matchLabels: { app: 'web' },
      matchExpressions: [{ key: 'tier', operator: 'In', values: ['b', 'a'] }],
    });
    expect(selector.toString()).toBe('app=web,tier in (a,b)');
    expect(selectorFromLabelSelector(undefined).matches({})).toBe(false);
    expect(selectorFromLabelSelector({}).matches({ x: 'y' })).toBe(true);
    expect(formatLabelSelector({})).toBe('<none>');
    expect(() => selectorFromLabelSelector({ matchExpressions: [{ key: 'a', operator: 'Near' }] })).toThrow(
      '"Near" is not a valid label selector operator',
    );
  });

  test('what is printed reads back as the same selector', async () => {
    const word = fc.stringMatching(/^[a-z][a-z0-9]{0,8}$/).filter((text) => text !== 'in' && text !== 'notin');
    await fc.assert(
      fc.property(fc.dictionary(word, word, { maxKeys: 5 }), (labels) => {
        const selector = selectorFromMap(labels);
        expect(parseSelector(selector.toString()).toString()).toBe(selector.toString());
        expect(selector.matches(labels)).toBe(true);
      }),
      { seed: 7, numRuns: 60 },
    );
  });
});
