/** Go templates: what a real kubectl printed for each of go-templates.json, over the Service of `kubectl create service clusterip web --tcp=80:8080 --tcp=443`. */
import { describe, expect, it } from 'vitest';
import { TemplateError } from '#stdlib/template';
import { parseOutputTemplate, runOutputTemplate } from '../../../../../src/tools/kubectl/printers/go-template.ts';
import cases from './go-templates.json';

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

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { creationTimestamp: null, labels: { app: 'web' }, name: 'web' },
  spec: {
    ports: [
      { name: '80-8080', port: 80, protocol: 'TCP', targetPort: 8080 },
      { name: '443', port: 443, protocol: 'TCP', targetPort: 443 },
    ],
    selector: { app: 'web' },
    type: 'ClusterIP',
  },
  status: { loadBalancer: {} },
};

/** What is printed, and the complaint behind it. */
function outcome(source: string, allowMissingKeys = true): string[] {
  try {
    return [runOutputTemplate(parseOutputTemplate(source), SERVICE, allowMissingKeys)];
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return [error instanceof TemplateError ? error.printed : '', error.message];
  }
}

describe('a Go template', () => {
  it.each(cases as [string, string, string?][])('%s', (source, ...expected) => {
    expect(outcome(source)).toEqual(expected);
  });

  it('counts to a number', () => expect(outcome('{{range $i := 3}}{{$i}}{{end}}')).toEqual(['012']));

  it('refuses missing keys where it is told to', () =>
    expect(outcome('{{.nope}}', false)).toEqual([
      '',
      'template: output:1:2: executing "output" at <.nope>: map has no entry for key "nope"',
    ]));
});
