import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';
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

test('a new budget allows no disruption, whatever status the client sent', () => {
  const budget = { metadata: { name: 'web' }, spec: { minAvailable: 1 }, status: { disruptionsAllowed: 5 } };
  expect(create('policy/v1', 'PodDisruptionBudget', budget)).toMatchObject({ errors: [], object: { status: { disruptionsAllowed: 0 } } });
});

test.each([
  [{ minAvailable: 2 }, ['2', 'N/A']],
  [{ maxUnavailable: '25%' }, ['N/A', '25%']],
])('the table shows %j as %j', (spec, limits) => {
  const budget = { metadata: { name: 'web' }, spec, status: { disruptionsAllowed: 1 } };
  expect(cells('policy/v1', 'PodDisruptionBudget', budget)).toEqual(['web', ...limits, 1, '<unknown>']);
});
