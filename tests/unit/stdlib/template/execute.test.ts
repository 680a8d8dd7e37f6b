import { expect, test } from 'vitest';
import { BUILTINS, executeTemplate, parseTemplate } from '../../../../src/stdlib/template/index.ts';
import { outcome, RECORDED } from './recorded.ts';

const DATA = { name: 'web', ports: ['http', 'dns'], labels: { b: '2', a: '1' }, none: [] };
const render = (source: string): string =>
  executeTemplate(parseTemplate('t', source, BUILTINS), DATA, { functions: BUILTINS, missingKey: 'error' });

test.each([
  ['{{.name | printf "%q"}} {{len .ports}} {{index .ports 1}}', '"web" 2 dns'],
  ['{{range $key, $value := .labels}}{{$key}}={{$value}};{{end}}', 'a=1;b=2;'],
  ['{{range .none}}item{{else}}empty{{end}}', 'empty'],
  ['{{range .ports}}{{.}}{{break}}{{end}}', 'http'],
  ['{{with .labels}}{{.a}} {{$.name}}{{end}}', '1 web'],
  ['{{if .none}}a{{else if eq .name "db" "web"}}b{{else}}c{{end}}', 'b'],
  ['{{$x := 1}}{{if true}}{{$x = 2}}{{end}}{{$x}}', '2'],
  ['{{define "item"}}<{{.}}>{{end}}{{template "item" .name}}', '<web>'],
])('%s prints %s', (source, output) => {
  expect(render(source)).toBe(output);
});

test('a missing key is reported with its position', () => {
  expect(() => render('{{.other}}')).toThrow('t:1:2: executing "t" at <.other>: map has no entry for key "other"');
});

test.each(RECORDED.execute)('%s gives the same result as in Go', (source, ...expected) => {
  expect(outcome(source)).toEqual(expected);
});

test('range counts up to a number', () => {
  expect(render('{{range $i := 3}}{{$i}}{{end}}')).toBe('012');
});

test.each([
  ['{{range 99999999999}}{{end}}', 'exceeded maximum number of steps'],
  ['{{$x := "a"}}{{range 99}}{{$x = print $x $x}}{{end}}', 'memory exhausted'],
  ['{{define "a"}}{{template "a"}}{{end}}{{template "a"}}', 'exceeded maximum template depth'],
])('%s is stopped', (source, message) => {
  expect(() => render(source)).toThrow(message);
});
