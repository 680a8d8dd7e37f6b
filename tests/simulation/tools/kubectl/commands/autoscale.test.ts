import { expect, test } from 'vitest';
import { resumedCluster } from '../../../student.ts';
import { apply } from '../../../workload.ts';

const definition = (subresources: object): object => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'pools.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'pools', kind: 'Pool' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        subresources,
      },
    ],
  },
});

test('a custom kind can be autoscaled once it has a scale subresource, but is no workload for other commands', async () => {
  const student = await resumedCluster('autoscale', { controlPlanes: 1, workers: 1 });
  await apply(student, definition({}));
  await student.sh('kubectl wait crd pools.example.com --for=condition=Established');
  await apply(student, { apiVersion: 'example.com/v1', kind: 'Pool', metadata: { name: 'p' }, spec: { replicas: 1 } });
  expect(await student.sh('! kubectl autoscale pool p --max 5 2>&1')).toBe(
    'error: cannot autoscale a Pool: could not find scale subresource for example.com/v1, Resource=pools in discovery information\n',
  );
  await apply(student, definition({ scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' } }));
  expect(await student.sh('sleep 1; kubectl autoscale pool p --max 5')).toBe('horizontalpodautoscaler.autoscaling/p autoscaled\n');
  const autoscaler = await student.read('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/p');
  expect(autoscaler?.spec.scaleTargetRef).toEqual({ apiVersion: 'example.com/v1', kind: 'Pool', name: 'p' });
  for (const command of ['logs', 'expose', 'rollout status'])
    expect(await student.sh(`! kubectl ${command} pool/p 2>&1`)).toBe(
      'error: no kind "Pool" is registered for version "example.com/v1" in scheme "pkg/scheme/scheme.go:28"\n',
    );
});
