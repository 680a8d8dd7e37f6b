/** Designs that could pass in silence, or get a cure that does harm. Each runs only the trials that show its problem. */
// @covers src/lab/drill/remarks.ts
// @covers src/lab/drill/budgets.ts
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { drill } from '../../../../src/command/drill/index.ts';
import type { Report } from '../../../../src/command/drill/report.ts';
import { sampleOf } from '../../../sample.ts';

const ROLLING = '--strict --action rolling-drain';
const DRAIN = '--strict --action drain --node worker-1';
const has = (text: string | RegExp) => expect.stringMatching(text);
const including = (...items: object[]) => expect.arrayContaining(items.map((item) => expect.objectContaining(item)));
const warning = (text: string | RegExp) => ({ warnings: expect.arrayContaining([has(text)]) });
const named = (names: string, row: object) => names.split(' ').map((name) => ({ name: `default/${name}`, ...row }));

const DESIGNS: [file: string, options: string, code: number, report: object][] = [
  ['blue-green', DRAIN, 0, { workloads: including({ name: 'default/web-green', isScaledToZero: true }), concerns: [] }],
  [
    'budget-typo',
    ROLLING,
    0,
    {
      notes: [{ kind: 'PodDisruptionBudget', name: 'default/billing', text: has('selects no pod') }],
      workloads: [{ verdict: 'survives', ...warning(/No PodDisruptionBudget protects it, so a start slower than \d\d s/) }],
    },
  ],
  ['local-traffic', ROLLING, 0, { workloads: including({ name: 'default/flags', ...warning('internalTrafficPolicy: Local') }) }],
  ['long-job', DRAIN, 0, { notes: [{ kind: 'CronJob', name: 'default/export', text: has('wasn’t tried.*backoffLimit: 0') }] }],
  ['slow-starts', ROLLING, 1, { workloads: including(...named('probe sidecar init poststart', { verdict: 'outage' })) }],
  ['prestop-forms', ROLLING, 0, { workloads: including(...named('s60 s1m senv', { verdict: 'survives' })) }],
  [
    'hostpath-data',
    ROLLING,
    1,
    { workloads: [{ cure: has('won’t share the files in `/var/lib/postgresql/data`'), ...warning('stays behind') }] },
  ],
  ['cure-hostpath-data', ROLLING, 0, { workloads: [{ verdict: 'survives', ...warning('a replica on another node doesn’t have it') }] }],
  [
    'shared-budget',
    ROLLING,
    1,
    {
      workloads: including({
        cause: has('`shop` doesn’t protect `web`'),
        cure: has('^Narrow the selector of the PodDisruptionBudget `shop`'),
      }),
    },
  ],
  ['cure-shared-budget', ROLLING, 1, { trials: [{ blocked: true, cure: has('only one budget') }] }],
  // Draining worker-1 would remove the Job's pod, and the problem with it.
  [
    'job-in-budget',
    DRAIN.replace('worker-1', 'worker-2'),
    1,
    { trials: [{ blocked: true, cause: has('selects the pod `migrate-'), cure: has('^Narrow the selector') }] },
  ],
  [
    'pinned-primary',
    '--action power-off',
    1,
    { workloads: [{ verdict: 'down', cause: has('`kv-primary` selects only one pod'), cure: has('^More replicas won’t help') }] },
  ],
];

test.each(sampleOf(DESIGNS, 4))('%s gets its report', async (file, options, code, expected) => {
  const [log] = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => undefined));
  const path = fileURLToPath(new URL(`designs/${file}.yaml`, import.meta.url));
  const exitCode = await drill([path, '--json', ...options.split(' ')]);
  const report = JSON.parse(log!.mock.calls.join('\n')) as Report;
  vi.restoreAllMocks();
  expect(report).toMatchObject(expected);
  expect(exitCode).toBe(code);
});
