import { describe, expect, test } from 'vitest';
import { defaulted, errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';

describe('HorizontalPodAutoscaler', () => {
  test('an autoscaler counts from one, and what version 1 says of the processor is a metric of version 2', () => {
    const target = { kind: 'Deployment', name: 'web', apiVersion: 'apps/v1' };
    expect(
      create('autoscaling/v2', 'HorizontalPodAutoscaler', { metadata: { name: 'h' }, spec: { maxReplicas: 0, scaleTargetRef: target } })
        .errors,
    ).toEqual([
      'spec.maxReplicas: Invalid value: 0: must be greater than 0',
      'spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`',
    ]);
    const old = { metadata: { name: 'h' }, spec: { maxReplicas: 3, scaleTargetRef: target, targetCPUUtilizationPercentage: 50 } };
    const { object, errors } = create('autoscaling/v1', 'HorizontalPodAutoscaler', old);
    expect(errors).toEqual([]);
    expect(cells('autoscaling/v1', 'HorizontalPodAutoscaler', object).slice(0, 3)).toEqual(['h', 'Deployment/web', 'cpu: <unknown>/50%']);
  });
});

const autoscaler = (spec: object) => ({
  spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, ...spec },
});

describe('autoscalers', () => {
  test('get the parts of a behavior that are left open', () => {
    const { spec } = defaulted(
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      autoscaler({ behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } }),
    ) as unknown as {
      spec: { behavior: object };
    };
    expect(spec.behavior).toEqual({
      scaleUp: {
        stabilizationWindowSeconds: 0,
        selectPolicy: 'Max',
        policies: [
          { type: 'Pods', value: 4, periodSeconds: 15 },
          { type: 'Percent', value: 100, periodSeconds: 15 },
        ],
      },
      scaleDown: { stabilizationWindowSeconds: 60, selectPolicy: 'Max', policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }] },
    });
  });
  test.each([
    [
      { minReplicas: 0 },
      ['spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas'],
    ],
    [{ minReplicas: -1 }, ['spec.minReplicas: Invalid value: -1: must be greater than or equal to 0']],
    [
      { metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization' } } }] },
      ['spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization'],
    ],
    [{ metrics: [{ type: 'Pods' }] }, ['spec.metrics[0].pods: Required value: must populate information for the given metric source']],
    [
      { behavior: { scaleUp: { policies: [{ type: 'Pods', value: 0, periodSeconds: 2000 }] } } },
      [
        'spec.behavior.scaleUp.policies[0].value: Invalid value: 0: must be greater than zero',
        'spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 2000: must be less than or equal to 1800',
      ],
    ],
  ])('%j', (spec, errors) => {
    expect(errorsOf('autoscaling/v2', 'HorizontalPodAutoscaler', autoscaler(spec))).toEqual(errors);
  });
  test('needs at least one replica before 1.37', () => {
    expect(errorsOf('autoscaling/v2', 'HorizontalPodAutoscaler', autoscaler({ minReplicas: 0 }), undefined, '1.36')).toEqual([
      'spec.minReplicas: Invalid value: 0: must be greater than or equal to 1',
      'spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas',
    ]);
  });
});
