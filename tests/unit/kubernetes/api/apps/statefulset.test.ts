import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { change } from '../kind-steps.ts';
import { template, workload } from '../workload-fixtures.ts';

describe('StatefulSet', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image: 'busybox' }] } };
  test('a StatefulSet changes in the fields it may change in', () => {
    const set = { metadata: { name: 'db' }, spec: { serviceName: 'db', selector: { matchLabels: { app: 'a' } }, template } };
    expect(change('apps/v1', 'StatefulSet', set, (object) => (object.spec.replicas = 3))).toEqual([]);
    expect(change('apps/v1', 'StatefulSet', set, (object) => (object.spec.serviceName = 'x'))).toEqual([
      "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    ]);
  });
});

describe('workloads are refused in the words of Kubernetes', () => {
  test.each([
    [
      'StatefulSet',
      { updateStrategy: { type: 'OnDelete', rollingUpdate: { partition: 1 } }, podManagementPolicy: 'Any' },
      [
        "spec.podManagementPolicy: Invalid value: \"Any\": must be 'OrderedReady' or 'Parallel'",
        "spec.updateStrategy.rollingUpdate: Invalid value: apps.RollingUpdateStatefulSetStrategy{Partition:1, MaxUnavailable:(*intstr.IntOrString)(nil)}: only allowed for updateStrategy 'RollingUpdate'",
      ],
    ],
    // Before 1.34, a template is validated only when its pods are created.
    ['StatefulSet', { template: template({ containers: [{ name: 'Bad Name' }] }) }, []],
  ])('%s %j', (kind, spec, errors) => {
    expect(errorsOf('apps/v1', kind, workload(spec), undefined, '1.33')).toEqual(errors);
  });
});
