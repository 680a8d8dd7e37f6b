/** What kubectl adds to Go's templates. go-templates.json holds a real kubectl's output. */
// @covers src/stdlib/template/format.ts
// @covers src/stdlib/template/nodes.ts
// @covers src/stdlib/template/strings.ts
import { expect, it } from 'vitest';
import { parseOutputTemplate, runOutputTemplate, templateWriter } from '../../../../../src/tools/kubectl/printers/go-template.ts';
import { outcome } from '../../../stdlib/template/recorded.ts';
import cases from './go-templates.json';

const runner = (allowMissingKeys: boolean) => (source: string, data: unknown) =>
  runOutputTemplate(parseOutputTemplate(source), data, allowMissingKeys);

it.each(cases as [string, string, string?][])('%s', (source, ...expected) => {
  expect(outcome(source, runner(true))).toEqual(expected);
});

it('refuses missing keys only where it is told to', () => {
  expect(templateWriter('{{.nope}}', true)({})).toBe('<no value>');
  expect(outcome('{{.nope}}', runner(false))).toEqual([
    '',
    'template: output:1:2: executing "output" at <.nope>: map has no entry for key "nope"',
  ]);
});
