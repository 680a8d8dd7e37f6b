// @covers src/addons/prometheus/promql/arithmetic.ts
import { describe, expect, it } from 'vitest';
import { ask } from '../fixtures.ts';

describe('PromQL', () => {
  it.each([
    ['hits{pod!~"b|c"} offset 15s', 'hits a x 80'],
    ['gone', ''],
    ['gone offset 51s', 'gone 1'],
    ['reset[30s]', 'reset 0 10 20'],
    ['max_over_time(sum(reset)[1m:20s])', '60'],
    ['absent(gone{job="j"})', 'j 1'],
    ['absent(hits)', ''],
    ['sum(hits) by (zone)', 'x 400'],
    ['avg without (pod) (hits)', 'x 200'],
    ['topk(1, hits)', 'hits b x 300'],
    ['hits and on (pod) owner', 'hits a x 100'],
    ['hits unless on (pod) owner', 'hits b x 300'],
    ['gone or reset or vector(0)', 'reset 20'],
    ['hits + ignoring (zone, team) owner', 'a 101'],
    ['hits * on (pod) group_left (team) owner', 'a r "} x 100'],
    ['label_replace(reset, "x", "$1!", "__name__", "re(.+)")', 'reset set! 20'],
  ])('%s gives %s', (query, expected) => expect(ask(query)).toBe(expected));

  it.each([
    ['rate(hits)', '1:6: parse error: expected type range vector in call to function "rate", got instant vector'],
    ['constructor(hits)', 'unknown function with name "constructor"'],
    ['sum(hits', '1:9: parse error: unclosed left parenthesis'],
    ['hits{a=b}', 'unexpected identifier "b" in label matching, expected string'],
    ['{a=~".*"}', 'at least one non-empty matcher'],
    ['{a=~"("}', 'missing closing )'],
    ['hits / on (zone) hits', 'many-to-many matching not allowed'],
    ['hits / on () reset', 'must be explicit'],
    ['abs({__name__=~"reset|young"})', 'same labelset'],
    ['hour()', "not known to this lab's Prometheus"],
    ['hits[1y:1ms]', 'too many samples'],
    ['{a=~"(a{999}){999}"}', 'too large'],
  ])('%s is refused', (query, words) => expect(ask(query)).toContain(words));

  it('answers at each step of a range, up to a bound', () => {
    expect(ask('sum(gone) or sum(reset)', undefined, { start: '20', end: '100', step: '20s' })).toBe('1 1 60 0 20');
    expect(ask('hits', undefined, { start: '0', end: '1e9', step: '1' })).toContain('11,000 points');
    expect(ask('('.repeat(9_000))).toContain('more than 1500 words');
  });
});
