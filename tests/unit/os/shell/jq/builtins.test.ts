import { expect, test } from 'vitest';
import { loadRegexps } from '#stdlib';
import { builtins } from '../../../../../src/os/shell/jq/builtins.ts';
import { baseScope, results } from '../../../../../src/os/shell/jq/evaluate.ts';
import { parseFilter } from '../../../../../src/os/shell/jq/syntax.ts';

async function jq(filter: string): Promise<string> {
  const dialect = { meter: { left: 200_000 }, regexps: await loadRegexps() };
  const scope = baseScope(builtins, new Map(), { next: () => null, isEmpty: true }, dialect);
  return Array.from(results(parseFilter(filter), null, scope), (value) => JSON.stringify(value)).join(' ');
}

test.each([
  ['7 | select(true, null, 0)', '7 7'],
  ['[null, 7, [], "a"] | map(values), map(scalars), map(iterables), del(.[] | numbers)', '[7,[],"a"] [null,7,"a"] [[]] [null,[],"a"]'],
  ['[7, nan, infinite] | map(finites)', '[7]'],
  ['[7, 8, 9] | del(first, last), (nth(1) = 0)', '[8] [7,0,9]'],
  ['[[7]] | path(recurse)', '[] [0] [0,0]'],
  ['3 | limit(3; repeat(. * 3))', '3 9 27'],
  ['0 | last(while(. < 10000; . + 1))', '9999'],
  ['range(1, 2)', '0 0 1'],
  ['{a: [7, 8], b: []}, [[], [7, 8]] | map_values(.[])', '{"a":7} [7]'],
  ['{a: [7], b: 8, c: null} | walk(values, numbers)', '{"a":[7,7],"b":8}'],
  ['["a"] | to_entries', '[{"key":0,"value":"a"}]'],
  ['[{name: "a", v: false}, {Key: 7, Value: 8}] | from_entries | .a, .["7"]', 'false 8'],
  ['{a: 7} | with_entries(., (.key = "b"))', '{"a":7,"b":7}'],
  ['{a: [7, 8], b: 9} | pick(.a[1], .c)', '{"a":[null,8],"c":null}'],
  ['[[7], false] | [paths], [paths(type == "array")], [leaf_paths]', '[[0],[0,0],[1]] [[0]] [[0,0]]'],
  ['[], [7, null] | any, all', 'false true true false'],
  ['any(range(infinite); . > 2), all(range(infinite); . < 2)', 'true false'],
  ['{a: 7, b: [7]} | IN(.a; .b[]), IN(7)', 'true false'],
  ['"a" | in({a: 7}, {}), inside("lab")', 'true false true'],
  ['add(7, 8), add(empty)', '15 null'],
  ['"a" | indices(""), index("")', '[] null'],
  ['["b", "a", "dd", "cc"] | min, max, min_by(length), max_by(length), unique_by(length)', '"a" "dd" "b" "cc" ["b","dd"]'],
  ['"a-b-c" | index("-"), rindex("-", "x"), splits("-b-")', '1 3 null "a" "c"'],
  ['[[7, 8], [5, 6]], [], [[7], []] | combinations', '[7,5] [7,6] [8,5] [8,6] []'],
  ['-65 | abs | ascii, todate', '"A" "1970-01-01T00:01:05Z"'],
  ['error(empty), (try error(7, 8) catch .), isvalid(7, error("x"))', '7 true false'],
  ['def map(f): 0; {a: 7} | map(.), with_entries(.)', '0 {"a":7}'],
])('%s', async (filter, output) => {
  expect(await jq(filter)).toBe(output);
});

test.each(['[range(50) | [0, 1]] | [combinations]', 'reduce range(30) as $i (0; [., .]) | walk(.)'])(
  'exponential work stops: %s',
  async (filter) => {
    await expect(jq(filter)).rejects.toThrow('steps without a result');
  },
);
