import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { text } from '../workload-fixtures.ts';

describe('validation', () => {
  test.each([
    [
      'policy/v1',
      'PodDisruptionBudget',
      { minAvailable: '120%', selector: {} },
      [`spec.minAvailable: Invalid value: ${text('120%')}: must not be greater than 100%`],
    ],
  ])('%s %s %j', (apiVersion, kind, spec, errors) => {
    const found = errorsOf(apiVersion, kind, { spec });
    expect(found.slice(0, errors.length)).toEqual(errors);
  });
  test('a budget says one number', () => {
    const [error] = errorsOf('policy/v1', 'PodDisruptionBudget', { spec: { minAvailable: 1, maxUnavailable: 1 } });
    expect(error).toMatch(
      /^spec: Invalid value: policy\.PodDisruptionBudgetSpec\{MinAvailable:\(\*intstr\.IntOrString\)\(0xc0[0-9a-f]{8}\), Selector:\(\*v1\.LabelSelector\)\(nil\), .*: minAvailable and maxUnavailable cannot be both set$/,
    );
  });
});
