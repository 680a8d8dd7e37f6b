/** CEL, JSONPath and Go templates run in one go, so each of them has to end with its own error. */
import { describe, expect, it } from 'vitest';
import { compileCel, parseJsonPath } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { parseOutputTemplate, runOutputTemplate } from '../../src/tools/kubectl/printers/go-template.ts';

describe('CEL', () => {
  it.each([`1${'+1'.repeat(20_000)}`, `${'!'.repeat(20_000)}true`, `self${'.a'.repeat(20_000)}`])('refuses a long chain (%#)', (text) => {
    expect(() => compileCel(text, ['self'], createRegexps())).toThrow('max recursion depth exceeded');
  });

  it.each(['"x"', '[1]'])('stops doubling %s', (start) => {
    const program = compileCel(`[${start}]${'.map(a, a + a)'.repeat(40)}.size() == 1`, [], createRegexps());
    expect(() => program.evaluate(() => undefined)).toThrow('actual cost limit exceeded');
  });
});

it('JSONPath stops when unions keep doubling the values', () => {
  const data: unknown = JSON.parse(`${'['.repeat(40)}${']'.repeat(40)}`);
  expect(() => parseJsonPath(`{${'[0,0,0,0,0,0,0,0]'.repeat(12)}}`).execute(data)).toThrow('finds more than 5000000 values');
}, 60_000);

describe('a Go template', { timeout: 60_000 }, () => {
  const run = (source: string): string => runOutputTemplate(parseOutputTemplate(source), {}, true);

  it.each([
    ['{{range 99999999999}}{{end}}', 'exceeded maximum number of steps'],
    ['{{$x := "a"}}{{range 99}}{{$x = print $x $x}}{{end}}', 'memory exhausted'],
    ['{{define "a"}}{{template "a"}}{{end}}{{template "a"}}', 'exceeded maximum template depth'],
  ])('%s is stopped', (source, message) => {
    expect(() => run(source)).toThrow(message);
  });

  it('does not pad to any width', () => {
    expect(run('{{printf "%*d" 999999999 1}}')).toContain('%!(BADWIDTH)');
  });
});
