/** The objects, requests and bursts that both API servers get in the comparison of flow control. */
import type { ApiRequest } from './server.ts';

export const SCHEMAS = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';
export const LEVELS = '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations';
export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
export const AUTO_UPDATE = 'apf.kubernetes.io/autoupdate-spec';

const REJECT = { type: 'Reject' };
const queue = (queues: number, handSize: number, queueLengthLimit: number): object => ({
  type: 'Queue',
  queuing: { queues, handSize, queueLengthLimit },
});
const ANY_RESOURCE = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true };

export function schemaRequest(
  name: string,
  level: string,
  group: string,
  precedence = 700,
  rule: object = { resourceRules: [ANY_RESOURCE] },
): ApiRequest {
  const spec = {
    priorityLevelConfiguration: { name: level },
    matchingPrecedence: precedence,
    distinguisherMethod: { type: 'ByUser' },
    rules: [{ subjects: [{ kind: 'Group', group: { name: group } }], ...rule }],
  };
  return { method: 'POST', path: SCHEMAS, body: { metadata: { name }, spec } };
}

/** Creates a level for the group of the same name. */
function levelRequests(name: string, nominalConcurrencyShares: number, limitResponse: object, more: object = {}): ApiRequest[] {
  const spec = { type: 'Limited', limited: { nominalConcurrencyShares, limitResponse, borrowingLimitPercent: 0, ...more } };
  return [{ method: 'POST', path: LEVELS, body: { metadata: { name }, spec } }, schemaRequest(name, name, name)];
}

const only = (rule: object): object => ({ resourceRules: [{ ...ANY_RESOURCE, ...rule }] });

export const OBJECTS: readonly ApiRequest[] = [
  ...levelRequests('no-seats', 0, REJECT),
  ...levelRequests('rejecting', 4, REJECT),
  ...levelRequests('queuing', 2, queue(64, 2, 4)),
  ...levelRequests('patient', 1, queue(1, 1, 50)),
  ...levelRequests('borrowing', 2, queue(8, 2, 50), { lendablePercent: 60, borrowingLimitPercent: 200 }),
  ...levelRequests('listing', 20, REJECT),
  ...levelRequests('narrow', 4, queue(8, 2, 5)),
  schemaRequest('dangling', 'missing', 'team', 10),
  schemaRequest('tie-b', 'system', 'team', 20, only({ resources: ['pods', 'nodes'] })),
  schemaRequest('tie-a', 'workload-low', 'team', 20, only({ verbs: ['list'], namespaces: ['default'], clusterScope: false })),
  schemaRequest('status', 'catch-all', 'team', 30, only({ resources: ['pods/status'] })),
  schemaRequest('paths', 'exempt', 'team', 30, { nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/apis/*'] }] }),
];

/** Each is a user's name, followed by a group if it has one. */
export const USERS: readonly string[] = [
  'ann',
  'ann team',
  'root system:masters',
  'system:anonymous',
  'system:node:one system:nodes',
  'system:kube-scheduler',
  'system:kube-controller-manager',
  'system:serviceaccount:kube-system:agent',
  'system:serviceaccount:default:app',
];

export const PATHS: readonly string[] = [
  '/livez/ping',
  '/version',
  '/apis/apps',
  '/api/v1/nodes',
  '/api/v1/namespaces/default/pods',
  '/api/v1/namespaces/default/pods/web',
  '/api/v1/namespaces/default/pods/web/status',
  '/api/v1/namespaces/default/pods/web/log',
  '/api/v1/namespaces/default/endpoints/web',
  '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/lock',
];

/**
 * These are queries for ConfigMaps, with the level that gets them. They name a version, because with etcd 3.4, kube-apiserver 1.33 would
 * otherwise read from etcd what it reads from its cache with 3.5.
 */
export const LISTS: readonly (readonly [level: string, query: string])[] = [
  ['listing', 'resourceVersion=0'],
  ['narrow', 'resourceVersion=0'],
  ['listing', 'resourceVersion=0&limit=60'],
  ['listing', 'resourceVersion=0&labelSelector=none'],
  ['listing', 'fieldSelector=metadata.name=none'],
  ['listing', 'resourceVersion=1&limit=60'],
  ['listing', 'resourceVersion=1&limit=60&labelSelector=none'],
  ['listing', 'watch=1&timeoutSeconds=1&labelSelector=none'],
  ['listing', 'watch=1&timeoutSeconds=1&labelSelector=none&sendInitialEvents=true&resourceVersionMatch=NotOlderThan'],
];

export interface Burst {
  readonly user: string;
  readonly count: number;
  readonly holdMs: number;
}

/** They start in this order, a second apart. The quiet user arrives when the noisy one's queues are full. */
export const BURSTS: readonly Burst[] = [
  { user: 'noisy borrowing', count: 40, holdMs: 25_000 },
  { user: 'noisy patient', count: 20, holdMs: 6_000 },
  { user: 'noisy no-seats', count: 30, holdMs: 4_000 },
  { user: 'noisy rejecting', count: 30, holdMs: 4_000 },
  { user: 'noisy queuing', count: 30, holdMs: 4_000 },
  { user: 'quiet queuing', count: 2, holdMs: 0 },
  { user: 'root system:masters', count: 20, holdMs: 4_000 },
];

/** These go to a server without API Priority and Fairness that takes this many writes at a time. */
export const PLAIN_WRITES_MAX = 8;
export const PLAIN_BURSTS: readonly Burst[] = [
  { user: 'noisy', count: 20, holdMs: 4_000 },
  { user: 'root system:masters', count: 10, holdMs: 0 },
];
