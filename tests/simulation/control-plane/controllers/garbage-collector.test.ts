/** The garbage collector learns of a new kind only at its next discovery. */
import { expect, onTestFinished, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: sites.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: sites, kind: Site }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`;

test('it deletes the dependents of an owner that was gone before its kind was discovered', async () => {
  const student = await resumedCluster('new-kind', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const create = (text: string) => student.sh(`echo '${text}' | kubectl create -f - -o jsonpath={.metadata.uid}`);
  await create(DEFINITION);
  await student.sh('kubectl wait crd sites.example.com --for condition=Established');
  const type = { apiVersion: 'example.com/v1', kind: 'Site' };
  for (const name of ['gone', 'kept']) {
    const uid = await create(JSON.stringify({ ...type, metadata: { name } }));
    await create(JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name, ownerReferences: [{ ...type, name, uid }] } }));
  }
  await student.sh('kubectl delete site gone');
  await student.simulation.run(40_000);
  expect(await student.sh('kubectl get secrets -o name')).toBe('secret/kept\n');
});
