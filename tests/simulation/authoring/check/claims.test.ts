import { expect, it } from 'vitest';
import { check, fence, sh } from './check-course.ts';

const json = (kind: string, name: string, fields: object, apiVersion = 'v1'): string =>
  JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields });
const claim = (name: string, storageClassName?: string): string =>
  json('PersistentVolumeClaim', name, {
    spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
const pod = (name: string, claimName: string): string =>
  json('Pod', name, {
    spec: { containers: [{ name, image: 'nginx' }], volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] },
  });
const storageClass = (name: string, fields: object): string => json('StorageClass', name, fields, 'storage.k8s.io/v1');
const apply = (manifest: string): string => `echo '${manifest}' | kubectl apply -f -`;
const CLOUD = apply(storageClass('cloud', { provisioner: 'kubernetes.io/gce-pd' }));

it('notes the claims that never get a volume, once', async () => {
  const volume = { storageClassName: 'own', accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: '/a' } };
  const late = storageClass('late', { provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'WaitForFirstConsumer' });
  const { verdicts } = await check({
    '1.md': sh(CLOUD, apply(claim('data', 'cloud'))),
    '2.md': sh('kubectl get pvc'),
    '3.md': sh(apply(pod('db', 'data')), 'kubectl delete pod db', 'kubectl delete pvc data'),
    '4.md': sh(apply(claim('bound', 'own')), apply(json('PersistentVolume', 'own', { spec: volume }))),
    '5.md': sh(apply(late), apply(claim('unused', 'late'))),
    '6.md': fence('sh', '# tabernetes: fails', apply(pod('intended', 'none'))),
    '7.md': sh(apply(pod('web', 'typo'))),
  });
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "1.md: all commands ran (line 5: the PersistentVolumeClaim data stays Pending: Waiting for a volume to be created either by the external provisioner 'kubernetes.io/gce-pd' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered)",
      "2.md: all commands ran",
      "3.md: all commands ran (line 4: the pod db waits for the PersistentVolumeClaim data, which stays Pending: Waiting for a volume to be created either by the external provisioner 'kubernetes.io/gce-pd' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered; line 4: these pods don't become ready: db)",
      "4.md: all commands ran",
      "5.md: all commands ran",
      "6.md: all commands ran",
      "7.md: all commands ran (line 4: the pod web waits for the PersistentVolumeClaim typo, which doesn't exist; line 4: these pods don't become ready: web)",
    ]
  `);
});

it("notes a scenario's claim, without failing --strict", async () => {
  const { exitCode, verdicts } = await check(
    {
      'index.json': JSON.stringify({ details: { steps: [{ text: 's.md' }] }, backend: { imageid: 'kubernetes-kubeadm-1node' } }),
      's.md': [CLOUD, apply(claim('data', 'cloud')), apply(pod('db', 'data'))].map((each) => `\`${each}\`{{exec}}`).join('\n'),
    },
    '--strict',
  );
  expect(verdicts).toEqual([expect.stringContaining('line 3 of s.md: the pod db waits for the PersistentVolumeClaim data')]);
  expect(exitCode).toBe(0);
});
