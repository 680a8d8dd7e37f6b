import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { create } from '../kind-steps.ts';
import { quantity } from '../workload-fixtures.ts';

describe('limits of a namespace', () => {
  test('the most a container may have is its default, and that its default request', () => {
    const { object, errors } = create('v1', 'LimitRange', {
      metadata: { name: 'l' },
      spec: { limits: [{ type: 'Container', max: { cpu: '1' }, min: { memory: '64Mi' } }] },
    });
    expect(errors).toEqual([]);
    expect(object.spec.limits[0]).toMatchObject({ default: { cpu: '1' }, defaultRequest: { cpu: '1', memory: '64Mi' } });
  });
});

describe('validation', () => {
  test.each([
    [
      'v1',
      'LimitRange',
      { limits: [{ type: 'Container', min: { memory: '200Mi' }, max: { memory: '100Mi' } }] },
      [
        `spec.limits[0].min[memory]: Invalid value: ${quantity(209715200, 0, '200Mi', 'BinarySI')}: min value 200Mi is greater than max value 100Mi`,
        `spec.limits[0].defaultRequest[memory]: Invalid value: ${quantity(104857600, 0, '100Mi', 'BinarySI')}: min value 200Mi is greater than default request value 100Mi`,
        `spec.limits[0].default[memory]: Invalid value: ${quantity(209715200, 0, '200Mi', 'BinarySI')}: min value 200Mi is greater than default value 100Mi`,
      ],
    ],
    [
      'v1',
      'LimitRange',
      { limits: [{ type: 'Pods', max: { cpu: '1' } }] },
      ['spec.limits[0].type: Invalid value: "Pods": must be a standard limit type or fully qualified'],
    ],
  ])('%s %s %j', (apiVersion, kind, spec, errors) => {
    const found = errorsOf(apiVersion, kind, { spec });
    expect(found.slice(0, errors.length)).toEqual(errors);
  });
});
