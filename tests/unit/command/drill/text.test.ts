// @covers src/command/drill/report.ts
import { expect, test } from 'vitest';
import { readOptions } from '../../../../src/command/drill/options.ts';
import { concernsOf, limitsOf, type Report, type Row, type Trial } from '../../../../src/command/drill/report.ts';
import { formatReport } from '../../../../src/command/drill/text.ts';

const TRIAL = { action: 'power-off', machine: 'worker-1', role: 'worker' } as const;

function row(name: string, verdict: Row['verdict'], seconds: number, more: Partial<Row> = {}): Row {
  const words = { summary: 'A summary.', cause: seconds > 0 ? `Why ${name}.` : null, cure: seconds > 0 ? 'A cure.' : null };
  return { kind: 'Deployment', name, verdict, seconds, trial: verdict === 'unmeasured' ? null : TRIAL, warnings: [], ...words, ...more };
}

function linesOf(workloads: Row[], fields: Partial<Trial> = {}, more: Partial<Report> = {}): string[] {
  const trials = [{ ...TRIAL, blocked: false, services: {}, ingresses: {}, ...fields } as Trial];
  const lists = { unmeasured: [], standInImages: [], inertObjects: [], storage: [], assumptions: [], limits: [], skippedFiles: [] };
  const report = { ...lists, notes: [], warnings: [], supplied: [], ignored: [], failures: [], workloads, trials, ...more };
  return formatReport({ ...report, passed: true, cluster: readOptions(['-']).cluster, concerns: concernsOf(report) }).split('\n');
}

test('each workload has a row with its worst trial and its warnings, and equal cures are explained once', () => {
  const text = linesOf([
    row('a/db', 'outage', 350, { warnings: ['It loses /data.'] }),
    row('a/web', 'outage', 3),
    row('a/ui', 'survives', 49),
  ]).join('\n');
  expect(text).toMatch(/Deployment a\/db +outage of 350 s +Power off worker-1\n {2}- It loses \/data\.\n/);
  expect(text).toMatch(/Deployment a\/ui +survives, partly failing for 49 s +Power off worker-1\n/);
  expect(text).toContain('Deployment a/db (and likewise a/web)\n  Cause: Why a/db.');
});

test('the last line says "Passed" only if --strict would agree about the same trials', () => {
  expect(linesOf([row('a/ui', 'survives', 49)]).at(-1)).toBe('Passed 1 trial: every workload survives. No rolling drain was tried.');
  const workloads = [row('a/db', 'down', 600), row('a/web', 'outage', 3), row('a/new', 'unmeasured', 0)];
  const ingresses = { 'a/site': { outcome: 'recovered', seconds: 3 } } as const;
  expect(linesOf(workloads, { ingresses }, { unmeasured: [{ kind: 'Service', name: 'a/udp', reason: '' }] }).at(-1)).toBe(
    'The exit code is 0, but --strict would fail. Not back: Deployment a/db. Total outage: Deployment a/web, Ingress a/site. ' +
      'Not measured: Deployment a/new, Service a/udp. No rolling drain was tried.',
  );
});

test('a Service that keeps failing in part is named, and an incomplete drill has no verdict', () => {
  const services = { 'a/web': { outcome: 'degraded', seconds: 600, isStillDegraded: true } } as const;
  expect(linesOf([row('a/web', 'survives', 600)], { services }).at(-1)).toContain('Not back: Service a/web.');
  expect(linesOf([row('a/web', 'survives', 0)], {}, { error: 'A Secret is missing.' }).at(-1)).toMatch(/^Incomplete/);
});

test('a pass counts its remarks, and a workload that is scaled to zero is no concern', () => {
  const workloads = [
    row('a/ui', 'survives', 0, { warnings: ['It loses /data.'] }),
    row('a/old', 'unmeasured', 0, { isScaledToZero: true }),
  ];
  expect(linesOf(workloads).at(-1)).toMatch(/^Passed 1 trial: every workload survives. The report has 1 remark\./);
});

test('puts the result under a long name', () => {
  const lines = linesOf([row(`${'a'.repeat(63)}/${'b'.repeat(63)}`, 'survives', 49)]);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(lines).toContainEqual(expect.stringMatching(/^ +survives, partly/));
});

test('the last line counts what was ignored', () => {
  expect(linesOf([row('a/ui', 'survives', 0)], {}, { ignored: ['StatefulSet a/db'] }).at(-1)).toContain('--ignore left out 1 object.');
});

test("only a report with a StatefulSet says that replicas don't replicate their data by themselves", () => {
  expect(limitsOf([{ kind: 'Deployment' }, { kind: 'StatefulSet' }]).join()).toContain('separate databases');
  expect(limitsOf([{ kind: 'Deployment' }]).join()).not.toContain('separate databases');
});
