/** The control plane's scenes are compared with what the components told kubectl, under faults too. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { accessRequestOf, mainRequestOf } from '../../src/ui/features/cluster/scenes/access/access-request.ts';
import { filterTableOf, scoreTableOf } from '../../src/ui/features/cluster/scenes/scheduling/decision-rows.ts';
import { attachmentsOf } from '../../src/ui/features/cluster/scenes/workloads/attachments.ts';
import { countsOf, hasGap, podGroups, podsOf, rootsOf, WORKLOAD_PATHS } from '../../src/ui/features/cluster/scenes/workloads/owner-tree.ts';
import { verdictOf } from '../../src/ui/model/activity.ts';
import { isActive } from '../../src/ui/model/cluster-summary.ts';
import type { PodObject } from '../../src/ui/model/objects.ts';
import type { Span } from '../../src/ui/model/trace/followed-request.ts';
import { commandsIn } from '../../src/ui/model/trace/hops.ts';
import { resumedCluster, type Student } from './student.ts';

let student: Student;
const spans: Span[] = [];

async function access(line: string) {
  const output = await student.run(`kubectl ${line}`);
  await student.simulation.run(1_500);
  return { ...output, ...accessRequestOf(mainRequestOf(commandsIn(spans)[0]!, spans)!) };
}

const decisionOn = (pod: string) =>
  verdictOf(spans.findLast(({ name, attributes }) => name === 'schedule' && attributes['k8s.pod.name'] === pod))!;

async function workload(key: string) {
  const lists = [];
  for (const [kind, path] of Object.entries(WORKLOAD_PATHS)) lists.push([kind, await student.list(path)] as const);
  return rootsOf(lists, (await student.list('/api/v1/pods')) as readonly PodObject[]).find((root) => root.key === key)!;
}

beforeAll(async () => {
  student = await resumedCluster('scenes', { controlPlanes: 1, workers: 2 });
  student.lab.on('span', (span) => spans.push(span));
  await student.sh('kubectl create role reader --verb=get,list --resource=pods && kubectl create rolebinding ada --role=reader --user=ada');
});
afterAll(() => student.lab.close());

test.each([
  ['create configmap one', 'good good good good'],
  ['create configmap one', 'good good good faulty'],
  ['create configmap two --dry-run=server', 'good good good absent'],
  ['create configmap Two', 'good good faulty absent'],
  ['create configmap two -n nowhere', 'good good faulty absent'],
  ['get configmap one', 'good good absent good'],
  ['get configmap one --as=ada', 'good faulty absent absent'],
  ['auth can-i list pods --as=ada', 'good good absent absent'],
  [
    'get pods --kubeconfig=/dev/null --server=https://10.0.0.10:6443 --insecure-skip-tls-verify --token=wrong',
    'faulty absent absent absent',
  ],
])('kubectl %s has the stages %s', async (line, expected) => {
  const { stages, exitCode } = await access(line);
  expect([stages.map(({ state }) => state).join(' '), exitCode]).toEqual([expected, Number(expected.includes('faulty'))]);
});

test.each([
  ['delete pod web', ['verb']],
  ['get pods -n kube-system', ['namespace']],
  ['auth can-i list deployments', ['resource', 'group']],
  ['get pods', []],
])('the nearest rule for %s misses %j', async (line, misses) => {
  const { authorization, exitCode } = await access(`${line} --as=ada`);
  expect(authorization!.rules[0]).toMatchObject({ binding: 'RoleBinding ada', role: 'Role reader', misses });
  expect(authorization!.isAllowed).toBe(exitCode === 0);
});

test('a refusal names the admission plugin, or validation', async () => {
  expect((await access('create configmap two -n nowhere')).stages[2]).toMatchObject({ name: undefined, detail: 'NamespaceLifecycle' });
  expect((await access('create configmap Two')).stages[2]).toMatchObject({ name: 'Validation' });
});

test("admission's changes and the scheduler's choice are those of the stored pod", async () => {
  const { decision } = await access('run small --image=nginx:1.27');
  const { spec } = (await student.read('/api/v1/namespaces/default/pods/small'))!;
  expect(decision.changes['ServiceAccount']!.join()).toContain(spec.volumes[0].name);
  expect(decision.changes['DefaultTolerationSeconds']).toHaveLength(spec.tolerations.length);
  expect(scoreTableOf(decisionOn('small')).rows[0]!.name).toBe(spec.nodeName);
});

test("each node fails the filter that the scheduler's event names", async () => {
  await student.sh('kubectl cordon worker-1');
  await access(
    `run big --image=x --overrides='{"spec":{"containers":[{"name":"big","image":"nginx","resources":{"requests":{"cpu":"64"}}}]}}'`,
  );
  const { columns, rows } = filterTableOf(decisionOn('big'));
  expect(rows.map(({ rejection }) => columns.indexOf(rejection!.plugin))).toEqual([1, 0, 3]);
  expect(rows[2]!.rejection!.shortages).toMatchObject([{ resource: 'cpu', wanted: 64_000 }]);
  const events = await student.sh('kubectl events --for pod/big');
  for (const { rejection } of rows) expect(events).toContain(`1 ${rejection!.reasons[0]}`);
});

test('a gap stays open while the controller manager is frozen', async () => {
  await student.sh('kubectl create deployment web --image=nginx:1.27 --replicas=2 && kubectl create secret generic db --from-literal=a=b');
  await student.sh('kubectl set env deployment web --from=secret/db && kubectl rollout status deployment web && sleep 5');
  const look = async () => {
    const web = await workload('default/Deployment/web');
    return [countsOf(web).current, hasGap(web), isActive(await student.settle(student.lab.machines.list()), 'kube-controller-manager')];
  };
  expect(await look()).toEqual([2, false, true]);
  expect(attachmentsOf(podsOf(await workload('default/Deployment/web')))).toEqual([{ kind: 'Secret', name: 'db' }]);
  await student.settle(student.lab.machines.freeze('control-plane', 'kube-controller-manager'));
  await student.sh('kubectl delete pod -l app=web');
  expect(await look()).toEqual([0, true, false]);
});

test('60 nodes and 500 pods take only a few rows', async () => {
  const { scores, ...decision } = decisionOn('small');
  const large = { ...decision, node: 'node-40', scores: Array.from({ length: 59 }, (_, at) => ({ ...scores![0]!, name: `node-${at}` })) };
  expect(
    filterTableOf(large)
      .rows.map(({ nodes }) => nodes.length)
      .sort(),
  ).toEqual([1, 59]);
  expect(scoreTableOf(large).rows.map(({ name }) => name)).toEqual([40, 0, 1, 2, 3, 4].map((at) => `node-${at}`));
  const pods = (await student.list('/api/v1/namespaces/default/pods')) as readonly PodObject[];
  expect(podGroups(Array.from({ length: 500 }, (_, at) => pods[at % 2]!)).map(({ length }) => length)).toEqual([250, 250]);
});
