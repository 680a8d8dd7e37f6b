/** The damage check covers the kinds that the cluster serves. */
// @covers src/lessons
import { taskOf } from '#lessons';
import { expect, test } from 'vitest';
import type { Play } from '../../src/lessons/engine/file/lesson.ts';
import { TaskSession } from '../../src/lessons/engine/practice/task-session.ts';
import { withAttempt } from './attempts.ts';

const task = (await taskOf('deployment-with-probe'))!;
const playsOf = (lines: string[]): Play[] => lines.map((line) => ({ do: 'run', line: [line], mayFail: false }));

const damageAfter = (setup: string[], work: string[], expendable: string[] = []): Promise<string[]> =>
  withAttempt({ ...task, setup: playsOf(setup), expendable }, async ({ play, grade }) => {
    await play(playsOf(work));
    return (await grade()).damage.map(({ what, name }) => `${what} ${name}`).sort();
  });

/** Defines a kind, and creates the objects `one` and `two`. */
const custom = (plural: string, group: string): string[] => [
  `echo '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ${plural}.${group}},
    spec: {group: ${group}, scope: Namespaced, names: {plural: ${plural}, kind: Thing},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}' | yq -P | kubectl create -f -`,
  `kubectl wait crd ${plural}.${group} --for=condition=Established`,
  ...['one', 'two'].map((name) => `echo '{"apiVersion":"${group}/v1","kind":"Thing","metadata":{"name":"${name}"}}' | kubectl create -f -`),
];

test('deleted ClusterRoles and ServiceAccounts are damage', async () => {
  expect(await damageAfter([], ['kubectl delete clusterrole system:kube-scheduler', 'kubectl -n kube-system delete sa coredns'])).toEqual([
    'deleted clusterroles/system:kube-scheduler',
    'deleted serviceaccounts/kube-system/coredns',
  ]);
});

test('a deleted Gateway is damage', async () => {
  const { damage } = await withAttempt((await taskOf('share-a-gateway'))!, async ({ student, grade }) => {
    await student.sh('kubectl -n edge delete gateway shared');
    return grade();
  });
  expect(damage).toContainEqual({ what: 'deleted', name: 'gateways.gateway.networking.k8s.io/edge/shared' });
});

test('groups can share a plural, and a pattern may leave out the group', async () => {
  const setup = [...custom('services', 'a.test'), ...custom('services', 'b.test'), 'kubectl create service clusterip one --tcp=80'];
  const work = ['kubectl delete services.a.test,services.b.test --all'];
  const expendable = ['services/default/two', 'services.b.test'];
  expect(await damageAfter(setup, work, expendable)).toEqual(['deleted services.a.test/default/one']);
});

test('a deleted CRD is reported once, and defining it again does not bring its objects back', async () => {
  const setup = [...custom('things', 'a.test'), ...custom('machines', 'b.test')];
  expect(await damageAfter(setup, ['kubectl delete crd --all', ...custom('machines', 'b.test').slice(0, -1)])).toEqual([
    'deleted customresourcedefinitions/things.a.test',
    'deleted machines.b.test/default/two',
  ]);
});

test('objects count even if the setup stops the API server after creating them', async () => {
  const stop = 'ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; while kubectl get ns; do sleep 5; done';
  const start = 'ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests; until kubectl get ns; do sleep 5; done';
  const setup = [...custom('things', 'a.test'), 'kubectl create sa robot', stop];
  expect(await damageAfter(setup, [start, 'kubectl delete things/one sa/robot'])).toEqual([
    'deleted serviceaccounts/default/robot',
    'deleted things.a.test/default/one',
  ]);
});

test('what expires, comes back or follows an expendable object is not damage', async () => {
  const expire = (job: string, seconds: number): string => `kubectl patch job ${job} -p '{"spec":{"ttlSecondsAfterFinished":${seconds}}}'`;
  const setup = [
    'for name in brief kept; do kubectl create job $name --image=busybox:1.36 -- true; done',
    expire('brief', 15),
    'kubectl create service clusterip old --tcp=80; sleep 1',
  ];
  const work = [
    expire('kept', 3_600),
    'kubectl delete events --all -A --wait=false',
    'kubectl delete service/old service/kubernetes sa/default flowschema/probes',
    'kubectl wait job brief --for=delete --timeout=1m',
  ];
  expect(await damageAfter(setup, work, ['services/default/old'])).toEqual([]);
});

test('a stored baseline is judged by the kinds that it has', async () => {
  const names = ['daemonsets/kube-system/kube-proxy', 'storageclasses/standard', 'configmaps/kube-system/kubeadm-config'];
  const inventory = Object.fromEntries([...names, 'deployments/kube-system/coredns'].map((name) => [name, true]));
  await withAttempt(task, async ({ session, student }) => {
    await student.sh('kubectl -n kube-system delete ds/kube-proxy sc/standard cm/kubeadm-config sa/kube-proxy');
    const resumed = new TaskSession(student.lab, task, 0, { before: session.baseline!.before, inventory });
    const { damage } = await student.settle(resumed.grade(), 300_000, 'the grading');
    resumed.close();
    expect(damage).toEqual(names.map((name) => ({ what: 'deleted', name })));
  });
});
