import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { stepsOf } from '../kind-steps.ts';
import { text, workload } from '../workload-fixtures.ts';

// The expected values were recorded from this release.
const { cells, change, create } = stepsOf('1.33');

describe('deployments', () => {
  const body = (spec: object = {}) => ({
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] } },
      ...spec,
    },
  });
  test('get the defaults of a real API server', () => {
    const { object, errors } = create('apps/v1', 'Deployment', body());
    expect(errors).toEqual([]);
    expect(object['spec']).toEqual({
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' }, creationTimestamp: null },
        spec: {
          containers: [
            {
              name: 'c',
              image: 'nginx:1.27',
              resources: {},
              terminationMessagePath: '/dev/termination-log',
              terminationMessagePolicy: 'File',
              imagePullPolicy: 'IfNotPresent',
            },
          ],
          restartPolicy: 'Always',
          terminationGracePeriodSeconds: 30,
          dnsPolicy: 'ClusterFirst',
          securityContext: {},
          schedulerName: 'default-scheduler',
        },
      },
      replicas: 1,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '25%', maxSurge: '25%' } },
      revisionHistoryLimit: 10,
      progressDeadlineSeconds: 600,
    });
  });
  test('are refused in the recorded words', () => {
    expect(create('apps/v1', 'Deployment', body({ selector: { matchLabels: { app: 'a' } } })).errors).toEqual([
      'spec.template.metadata.labels: Invalid value: map[string]string{"app":"web"}: `selector` does not match template `labels`',
    ]);
    expect(change('apps/v1', 'Deployment', body(), (object) => (object.spec.selector.matchLabels = { app: 'x' }))).toEqual([
      'spec.template.metadata.labels: Invalid value: map[string]string{"app":"web"}: `selector` does not match template `labels`',
      'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"app":"x"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
    ]);
    expect(change('apps/v1', 'Deployment', body(), (object) => (object.spec.replicas = -2))).toEqual([
      'spec.replicas: Invalid value: -2: must be greater than or equal to 0',
    ]);
    expect(change('apps/v1', 'Deployment', body(), (object) => (object.spec.strategy.type = 'Recreate'))).toEqual([
      "spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'",
    ]);
  });
  test('are shown as recorded', () => {
    const status = { readyReplicas: 3, updatedReplicas: 3, availableReplicas: 3 };
    expect(cells('apps/v1', 'Deployment', { ...body({ replicas: 3 }), status })).toEqual([
      'web',
      '3/3',
      3,
      3,
      '<unknown>',
      'c',
      'nginx:1.27',
      'app=web',
    ]);
  });
});
const zero = 'intstr.IntOrString{Type:0, IntVal:0, StrVal:""}';
const percentRule =
  "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";

describe('workloads are refused in the words of Kubernetes', () => {
  test.each([
    [
      'Deployment',
      { selector: undefined },
      [
        'spec.selector: Required value',
        'spec.template.metadata.labels: Invalid value: map[string]string{"app":"x"}: `selector` does not match template `labels`',
      ],
    ],
    [
      'Deployment',
      { selector: {} },
      [
        'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string(nil), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: empty selector is invalid for deployment',
      ],
    ],
    [
      'Deployment',
      { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 0 } } },
      [`spec.strategy.rollingUpdate.maxUnavailable: Invalid value: ${zero}: may not be 0 when \`maxSurge\` is 0`],
    ],
    [
      'Deployment',
      { strategy: { rollingUpdate: { maxSurge: 'a lot', maxUnavailable: '101%' } } },
      [
        `spec.strategy.rollingUpdate.maxSurge: Invalid value: ${text('a lot')}: ${percentRule}`,
        `spec.strategy.rollingUpdate.maxUnavailable: Invalid value: ${text('101%')}: must not be greater than 100%`,
      ],
    ],
    [
      'Deployment',
      { strategy: { type: 'Sometimes' } },
      [
        'spec.strategy: Unsupported value: apps.DeploymentStrategy{Type:"Sometimes", RollingUpdate:(*apps.RollingUpdateDeployment)(nil)}: supported values: "Recreate", "RollingUpdate"',
      ],
    ],
  ])('%s %j', (kind, spec, errors) => {
    expect(errorsOf('apps/v1', kind, workload(spec))).toEqual(errors);
  });
});
