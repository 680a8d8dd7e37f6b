import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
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
