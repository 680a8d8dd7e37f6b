/** The expected error messages are those of Go 1.26. */
// @covers src/stdlib/nesting.ts
import { expect, test } from 'vitest';
import { NESTING_MAX } from '../../../../src/stdlib/nesting.ts';
import { BUILTINS, GoFloat, parseTemplate, type Template } from '../../../../src/stdlib/template/index.ts';
import { outcome, RECORDED } from './recorded.ts';

const parse = (source: string): Template => parseTemplate('t', source, BUILTINS);

test.each([
  ['{{}}', '1: missing value for command'],
  ['{{()}}', '1: missing value for parenthesized pipeline'],
  ['{{|1}}', '1: unexpected "|" in command'],
  ['{{1||len}}', '1: unexpected "|" in command'],
  ['{{1|2|nope}}', '1: function "nope" not defined'],
  ['{{1|len|.}}', '1: non executable command in pipeline stage 3'],
  ['{{1 if}}', '1: unexpected <if> in operand'],
  ['{{1,2}}', '1: unexpected "," in operand'],
  ['{{"a""b"}}', '1: unexpected "\\"b\\"" in operand'],
  ['{{len(1)}}', '1: unexpected "(" in operand'],
  ['{{"a".b}}', '1: unexpected . after term "\\"a\\""'],
  ['{{nil.b}}', '1: unexpected . after term "nil"'],
  ['{{$x=1}}{{$x}}', "1: bad character U+003D '='"],
  ['{{$a,$b:=1}}', '1: too many declarations in command'],
  ['{{range $a,$b,$c:=1}}', '1: too many declarations in range'],
  ['{{range $a,1}}', '1: range can only initialize variables'],
  ['{{range $a,}}', '1: missing value for range'],
  ['{{range $a,$b}}', '1: undefined variable "$b"'],
  ['{{if $x:=1}}{{end}}{{$x}}', '1: undefined variable "$x"'],
  ['{{else}}', '1: unexpected {{else}}'],
  ['{{else if 1}}', '1: unexpected {{else}}'],
  ['{{end 1}}', '1: unexpected "1" in end'],
  ['{{else 1}}', '1: unexpected "1" in else'],
  ['{{if 1}}{{else with 1}}{{end}}', '1: unexpected <with> in input'],
  ['{{range 1}}{{else if 1}}{{end}}', '1: unexpected <if> in input'],
  ['{{with 1}}{{else if 1}}{{end}}', '1: unexpected <if> in input'],
  ['{{if 1}}{{else range 1}}', '1: unexpected <range> in else'],
  ['{{if 1}}{{else}}{{else if 1}}', '1: expected end; found {{else}}'],
  ['{{range 1}}{{else}}{{break}}{{end}}', '1: {{break}} outside {{range}}'],
  ['{{break 1}}', '1: unexpected "1" in {{break}}'],
  ['{{if 1}}{{define "a"}}', '1: unexpected <define> in command'],
  ['{{define a}}', '1: unexpected "a" in define clause'],
  ['{{define "a" 1}}', '1: unexpected "1" in define clause'],
  ['{{define "a"}}{{else}}', '1: unexpected {{else}} in define clause'],
  ['{{block "a" 1}}{{else}}', '1: unexpected {{else}} in block clause'],
  ['{{block "a"}}', '1: missing value for block clause'],
  ['{{template}}', '1: unexpected "}}" in template clause'],
  ['{{template abcdefghijkl}}', '1: unexpected "abcdefghij"... in template clause'],
  ['{{template .}}', '1: unexpected <.> in template clause'],
  ['{{end nil}}', '1: unexpected <nil> in end'],
  ['{{define "a"}}x{{end}}{{define "a"}}y{{end}}', '1: template: multiple definition of template "a"'],
  ['{{"\\q"}}', '1: invalid syntax'],
  ['{{"\\ud800"}}', '1: invalid syntax'],
  ["{{''}}", '1: invalid syntax'],
  ["{{'ab'}}", "1: malformed character constant: 'ab'"],
  ['{{089}}', '1: integer overflow: "089"'],
  ['{{1__0}}', '1: illegal number syntax: "1__0"'],
  ['{{0x_}}', '1: illegal number syntax: "0x_"'],
  ['{{1e999}}', '1: illegal number syntax: "1e999"'],
  ['{{18446744073709551616}}', '1: integer overflow: "18446744073709551616"'],
  ['{{-9223372036854775809}}', '1: integer overflow: "-9223372036854775809"'],
  ['{{1\n2\n', '3: unclosed action started at t:1'],
  ['{{1\n"a}}', '2: unterminated quoted string in action started at t:1'],
  ['{{(1}}', '1: unclosed left paren'],
  ['{{1)}}', '1: unexpected right paren'],
  ['{{if 1}}\n\n', '3: unexpected EOF'],
  ['{{1|2\n}}', '2: non executable command in pipeline stage 2'],
  ['{{nope\n}}', '1: function "nope" not defined'],
  ['{{break\n}}', '2: {{break}} outside {{range}}'],
  ['{{/* a', '1: unclosed comment'],
])('refuses %j', (source, message) => {
  expect(() => parse(source)).toThrow(new Error(`template: t:${message}`));
});

test.each([
  '{{1|}}',
  '{{$x:=$x}}',
  '{{range $a,$a}}{{end}}',
  '{{if 1}}{{$x:=1}}{{else}}{{$x}}{{end}}',
  '{{$x:=1}}{{if $x:=2}}{{end}}{{$x}}',
  '{{range 1}}{{range 1}}{{else}}{{break}}{{end}}{{end}}',
])('accepts %s', (source) => {
  expect(() => parse(source)).not.toThrow();
});

test.each([
  ['"\\xc3\\251\\u00e9\\xff\\n"', { value: 'éé\udcff\n' }],
  ['`a\r\\n`', { value: 'a\\n' }],
  ["'\\xe9'", { value: 233n }],
  ['-0_17', { value: -15n }],
  ['0x1.8p1', { value: new GoFloat(3) }],
  ['.a.b.c', { type: 'field', at: 4, names: ['a', 'b', 'c'] }],
  ['(1).b', { type: 'chain', at: 5, of: { type: 'pipe', at: 2 } }],
])('reads the value %j', (text, operand) => {
  expect(parse(`{{${text}}}`).nodes).toMatchObject([{ pipe: { calls: [{ at: 2, operands: [operand] }] } }]);
});

test('a blank definition gives way to one with content', () => {
  const { defined } = parse('{{define "a"}} {{end}}{{block "a" .}}x{{end}}{{define "a"}}{{end}}');
  expect(defined.get('a')?.nodes).toEqual([{ type: 'text', text: 'x' }]);
});

test('bodies and parentheses share one nesting limit, and else-if adds no level', () => {
  const nested = (body: string): string => '{{if 1}}'.repeat(NESTING_MAX) + body + '{{end}}'.repeat(NESTING_MAX);
  expect(() => parse(nested('{{else if 1}}'.repeat(10_000)))).not.toThrow();
  for (const body of ['{{(1)}}', '{{with 1}}{{end}}']) expect(() => parse(nested(body))).toThrow('max expression depth exceeded');
});

test.each(RECORDED.parser)('%s gives the same result as in Go', (source, ...expected) => {
  expect(outcome(source)).toEqual(expected);
});
