/** Controllers create and delete objects together with those that they belong to. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student, hereDocument } from '../../student.ts';

const CLAIM = 'accessModes: [ReadWriteOnce], storageClassName: "", ';
const TOGETHER = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: tap}
spec: {${CLAIM}resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: barrel}
spec: {${CLAIM}capacity: {storage: 1Gi}, hostPath: {path: /data}}
`;

const OWNED = `
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec: {replicas: 2, selector: {app: old}, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: main, image: nginx}]}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: v1
kind: Secret
metadata: {name: robot, annotations: {kubernetes.io/service-account.name: robot}}
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: main, image: busybox, command: [sleep, "1000"], volumeMounts: [{name: data, mountPath: /data}]}]
  volumes:
  - name: data
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
`;

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('controllers', { controlPlanes: 1, workers: 2 });
});
afterAll(() => student.lab.close());

const apply = async (file: string, text: string): Promise<void> => {
  await student.sh(hereDocument(file, text));
  await student.sh(`kubectl apply -f ${file}`);
};

it('a bound claim and its volume go when they are deleted together', async () => {
  await apply('together.yaml', TOGETHER);
  await student.eventually(
    'it is bound',
    20_000,
    async () => (await student.sh("kubectl get pvc tap -o jsonpath='{.status.phase}'")) === 'Bound',
  );
  await student.sh('kubectl delete -f together.yaml', 30_000);
  expect(await student.sh('kubectl get pv,pvc -o name')).toBe('');
});

it('pods, tokens and claims come and go with their owners', async () => {
  await apply('owned.yaml', OWNED);
  await student.eventually(
    'all is there',
    60_000,
    async () =>
      (await student.sh("kubectl get rc old -o jsonpath='{.status.availableReplicas}'")) === '2' &&
      (await student.sh("kubectl get pod/scratch pvc/scratch-data -o jsonpath='{.items[*].status.phase}'")) === 'Running Bound',
  );
  await student.sh("kubectl config set-credentials robot --token=$(kubectl get secret robot -o jsonpath='{.data.token}' | base64 -d)");
  expect(await student.sh('kubectl --user=robot auth whoami')).toMatch(/^Username +system:serviceaccount:default:robot$/m);
  await student.sh('kubectl delete rc/old sa/robot pod/scratch');
  await student.eventually(
    'all is gone',
    30_000,
    async () => (await student.sh('kubectl get secret/robot pvc/scratch-data --ignore-not-found -o name')) === '',
  );
  await student.eventually('the volume is gone', 30_000, async () => (await student.sh('kubectl get pv -o name')) === '');
  expect((await student.attempt('kubectl --user=robot auth whoami', 10_000))!.stderr).toContain('Unauthorized');
});
