import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';
import { template } from '../workload-fixtures.ts';

describe('jobs', () => {
  test('a CronJob has no selector of its own, and old ones may keep long names', () => {
    const cron = (spec: object, name = 'x') => ({
      metadata: { name },
      spec: { schedule: '* * * * *', jobTemplate: { spec: { template: template({ restartPolicy: 'Never' }), ...spec } } },
    });
    expect(errorsOf('batch/v1', 'CronJob', cron({ selector: { matchLabels: { a: 'b' } } }))).toEqual([
      'spec.jobTemplate.spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: `selector` will be auto-generated',
    ]);
    const long = cron({}, 'a'.repeat(60));
    expect(errorsOf('batch/v1', 'CronJob', long)).toEqual([
      `metadata.name: Invalid value: "${'a'.repeat(60)}": must be no more than 52 characters`,
    ]);
    expect(errorsOf('batch/v1', 'CronJob', long, long)).toEqual([]);
  });
});

const nightly = {
  metadata: { name: 'nightly' },
  spec: {
    schedule: '0 3 * * *',
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'backup', image: 'busybox' }] } } } },
  },
};

test('a new CronJob allows concurrent Jobs, and keeps three successful Jobs and one failed Job', () => {
  expect(create('batch/v1', 'CronJob', nightly)).toMatchObject({
    errors: [],
    object: { spec: { concurrencyPolicy: 'Allow', suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 } },
  });
});

test('the table shows the active Jobs and the time since the last one was due', () => {
  const spec = { ...nightly.spec, timeZone: 'Etc/UTC', suspend: true };
  const status = { active: [{ name: 'nightly-1' }], lastScheduleTime: '2026-01-02T03:00:00Z' };
  expect(cells('batch/v1', 'CronJob', { ...nightly, spec, status })).toEqual([
    'nightly',
    '0 3 * * *',
    'Etc/UTC',
    'True',
    1,
    '4m5s',
    '<unknown>',
    'backup',
    'busybox',
    '<none>',
  ]);
});
