import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { cells } from '../kind-steps.ts';
import { quantity } from '../workload-fixtures.ts';

describe('limits of a namespace', () => {
  test('a quota shows what is used of what is allowed, limits apart', () => {
    const quota = {
      metadata: { name: 'q' },
      status: {
        hard: { pods: '4', 'limits.cpu': '2', 'requests.cpu': '1' },
        used: { pods: '1', 'limits.cpu': '500m', 'requests.cpu': '0' },
      },
    };
    expect(cells('v1', 'ResourceQuota', quota).slice(0, 3)).toEqual(['q', 'pods: 1/4, requests.cpu: 0/1', 'limits.cpu: 500m/2']);
  });
});

describe('validation', () => {
  test.each([
    [
      'v1',
      'ResourceQuota',
      { hard: { pods: '1500m' } },
      [`spec.hard[pods]: Invalid value: ${quantity(1500, -3, '1500m')}: must be an integer`],
    ],
    [
      'v1',
      'ResourceQuota',
      { hard: { cpu: '1' }, scopes: ['BestEffort', 'NotBestEffort'] },
      [
        'spec.scopes: Invalid value: []core.ResourceQuotaScope{"BestEffort", "NotBestEffort"}: unsupported scope applied to resource',
        'spec.scopes: Invalid value: []core.ResourceQuotaScope{"BestEffort", "NotBestEffort"}: conflicting scopes',
      ],
    ],
  ])('%s %s %j', (apiVersion, kind, spec, errors) => {
    const found = errorsOf(apiVersion, kind, { spec });
    expect(found.slice(0, errors.length)).toEqual(errors);
  });
});
