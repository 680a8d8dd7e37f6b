import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { template, workload } from '../workload-fixtures.ts';

describe('workloads are refused in the words of Kubernetes', () => {
  test.each([
    [
      'ReplicaSet',
      { template: template({ restartPolicy: 'Never', activeDeadlineSeconds: 3 }) },
      [
        'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
        'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported',
      ],
    ],
    [
      'DaemonSet',
      { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } } },
      [
        'spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: intstr.IntOrString{Type:0, IntVal:1, StrVal:""}: may not be set when maxUnavailable is non-zero',
      ],
    ],
  ])('%s %j', (kind, spec, errors) => {
    expect(errorsOf('apps/v1', kind, workload(spec))).toEqual(errors);
  });
});
