/** What each action offers, says and sends, outside the default namespace. */
import { expect, test } from 'vitest';
import { ACTIONS, actionsFor } from '../../../../../../../src/ui/features/inspect/dashboard/actions/index.ts';
import type { ApiWriteRequest } from '../../../../../../../src/ui/features/inspect/dashboard/api.svelte.ts';
import type { ShownObject } from '../../../../../../../src/ui/features/inspect/dashboard/context.ts';
import { shownOf } from '../shown.ts';

const INPUT = { replicas: 0, nowMs: Date.UTC(2026, 0, 5, 10) };
const WEB = '/apis/apps/v1/namespaces/shop/deployments/web';
const actionOf = (title: string) => ACTIONS.find((action) => action.title() === title)!;
const revision = (number: number) => ({ annotations: { 'deployment.kubernetes.io/revision': String(number) } });

/** Runs an action against a server that lists `items`, and refuses to evict the pod `guarded`. */
async function run(title: string, shown: ShownObject, items: object[] = []) {
  const reads: string[] = [];
  const sent: ApiWriteRequest[] = [];
  const result = await actionOf(title).act!(shown, INPUT, {
    async read<T>(path: string) {
      reads.push(path);
      return { items } as T;
    },
    async send(request) {
      if (request.path.includes('/guarded/')) throw new Error('over budget');
      sent.push(request);
      return '{}';
    },
  });
  return { result, reads, sent };
}

test.each([
  ['a new Deployment', shownOf('deployments', {}, revision(1)), 'Scale, Restart, Pause the rollout, Delete'],
  ['an updated Deployment', shownOf('deployments', {}, revision(2)), 'Scale, Restart, Pause the rollout, Roll back, Delete'],
  ['a paused Deployment', shownOf('deployments', { spec: { paused: true } }, revision(2)), 'Scale, Resume the rollout, Delete'],
  ['a StatefulSet', shownOf('statefulsets'), 'Scale, Restart, Delete'],
  ['a DaemonSet', shownOf('daemonsets'), 'Restart, Delete'],
  ['a ReplicaSet', shownOf('replicasets'), 'Scale, Delete'],
  ['a CronJob', shownOf('cronjobs'), 'Run now, Suspend, Delete'],
  ['a Job', shownOf('jobs'), 'Suspend, Delete'],
  ['a suspended Job', shownOf('jobs', { spec: { suspend: true } }), 'Resume, Delete'],
  ['a node', shownOf('nodes'), 'Cordon, Drain, Delete'],
  ['a cordoned node', shownOf('nodes', { spec: { unschedulable: true } }), 'Uncordon, Drain, Delete'],
  ['a waiting pod', shownOf('pods', { status: { containerStatuses: [{ state: { waiting: {} } }] } }), 'Logs, Delete'],
  [
    'a partly running pod',
    shownOf('pods', { status: { containerStatuses: [{ state: {} }, { state: { running: {} } }] } }),
    'Logs, Shell, Delete',
  ],
])('%s has the actions that fit it', (_, shown, titles) => {
  const offered = actionsFor(shown.resource.kind).filter((action) => action.isPossible?.(shown) ?? true);
  expect(offered.map((action) => action.title()).join(', ')).toBe(titles);
});

test.each([
  ['Scale', 'statefulsets', 'kubectl scale statefulset/web --replicas=0 -n shop', 'patch scale'],
  ['Restart', 'daemonsets', 'kubectl rollout restart daemonset/web -n shop', 'patch'],
  ['Pause the rollout', 'deployments', 'kubectl rollout pause deployment/web -n shop', 'patch'],
  ['Resume the rollout', 'deployments', 'kubectl rollout resume deployment/web -n shop', 'patch'],
  ['Roll back', 'deployments', 'kubectl rollout undo deployment/web -n shop', 'patch'],
  ['Suspend', 'jobs', `kubectl patch job/web -n shop -p '{"spec":{"suspend":true}}'`, 'patch'],
  ['Resume', 'jobs', `kubectl patch job/web -n shop -p '{"spec":{"suspend":false}}'`, 'patch'],
  ['Run now', 'cronjobs', /^kubectl create job web-by-hand-\w+ --from=cronjob\/web -n shop$/, 'create batch jobs'],
  ['Drain', 'nodes', 'kubectl drain web --ignore-daemonsets --delete-emptydir-data --force', 'create pods eviction'],
  ['Logs', 'pods', 'kubectl logs web -n shop --all-containers --tail=20 -f', 'get log'],
  ['Shell', 'pods', 'kubectl exec -it web -n shop -- sh', 'create exec'],
  ['Delete', 'secrets', 'kubectl delete secret/web -n shop', 'delete'],
])('%s on %s shows %s, and needs the permission "%s"', (title, plural, line, access) => {
  const shown = shownOf(plural);
  const { verb, group, resource, subresource } = actionOf(title).needs(shown);
  expect(actionOf(title).line(shown, INPUT)).toMatch(line);
  expect([verb, group, resource, subresource].filter(Boolean).join(' ')).toBe(access);
});

test.each([
  ['Scale', 'PATCH', `${WEB}/scale`, { spec: { replicas: 0 } }],
  [
    'Restart',
    'PATCH',
    WEB,
    { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': '2026-01-05T10:00:00Z' } } } } },
  ],
  ['Delete', 'DELETE', WEB, { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' }],
])('%s sends a %s to %s', async (title, method, path, body) => {
  expect((await run(title, shownOf('deployments', { spec: { replicas: 3 } }))).result).toEqual({ method, path, body });
});

test.each([
  ['pods', [], 'This deletes web. No controller will replace it.'],
  ['pods', [{ kind: 'StatefulSet', name: 'db' }], 'This deletes web. StatefulSet db will create a replacement.'],
  ['deployments', [], 'This deletes web and its dependents.'],
])('Delete on %s with the owners %j warns: %s', (plural, ownerReferences, text) => {
  expect(actionOf('Delete').question!(shownOf(plural, {}, { ownerReferences }))).toEqual({ text });
});

test('Roll back returns to the template of the previous revision, without its hash', async () => {
  const spec = (number: number) => ({ containers: [{ image: `nginx:${number}` }] });
  const set = (number: number, owner = 'web') => ({
    metadata: { ...revision(number), ownerReferences: [{ kind: 'Deployment', name: owner }] },
    spec: { template: { metadata: { labels: { app: owner, 'pod-template-hash': 'abc' } }, spec: spec(number) } },
  });
  const value = { metadata: { labels: { app: 'web' } }, spec: spec(9) };
  expect(await run('Roll back', shownOf('deployments'), [set(9), set(2), set(11, 'other'), set(10), set(8)])).toEqual({
    result: 'Rolling back to revision 9.',
    reads: ['/apis/apps/v1/namespaces/shop/replicasets'],
    sent: [{ method: 'PATCH', path: WEB, type: 'application/json-patch+json', body: [{ op: 'replace', path: '/spec/template', value }] }],
  });
  expect(await run('Roll back', shownOf('deployments'), [set(2)])).toMatchObject({ result: 'There’s no earlier revision.', sent: [] });
});

test('Run now makes a Job from the template, which the CronJob owns', async () => {
  const jobTemplate = { metadata: { labels: { app: 'report' }, annotations: { team: 'a' } }, spec: { backoffLimit: 2 } };
  expect((await run('Run now', shownOf('cronjobs', { spec: { jobTemplate } }, { uid: '7' }))).result).toMatchObject({
    path: '/apis/batch/v1/namespaces/shop/jobs',
    body: {
      metadata: {
        labels: { app: 'report' },
        annotations: { team: 'a', 'cronjob.kubernetes.io/instantiate': 'manual' },
        ownerReferences: [{ kind: 'CronJob', name: 'web', uid: '7', controller: true }],
      },
      spec: { backoffLimit: 2 },
    },
  });
});

test('Drain cordons first, leaves the pods that belong to the node, and continues after a refusal', async () => {
  const pod = (name: string, kind?: string, deletionTimestamp?: string) => ({
    metadata: { name, namespace: 'shop', deletionTimestamp, ownerReferences: kind && [{ kind }] },
  });
  const pods = [
    pod('proxy', 'DaemonSet'),
    pod('etcd', 'Node'),
    pod('leaving', 'Job', 'now'),
    pod('guarded'),
    pod('bare'),
    pod('cart', 'ReplicaSet'),
  ];
  expect(await run('Drain', shownOf('nodes'), pods)).toMatchObject({
    result: 'Evicted 2 of 3 pods. DaemonSet pods and static pods stay. Refused: guarded: over budget',
    reads: ['/api/v1/pods?fieldSelector=spec.nodeName%3Dweb'],
    sent: [
      { path: '/api/v1/nodes/web', body: { spec: { unschedulable: true } } },
      { path: '/api/v1/namespaces/shop/pods/bare/eviction' },
      { path: '/api/v1/namespaces/shop/pods/cart/eviction' },
    ],
  });
});
