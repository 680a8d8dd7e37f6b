/**
 * The default FlowSchemas and PriorityLevelConfigurations (apiserver pkg/apis/flowcontrol/bootstrap). Two of each are mandatory, and the
 * rest are suggested for the cluster's own components.
 */
import { allRequestsOf, fixedLevelSpec, fixedSchemaSpec, type FlowSchema, type PriorityLevelConfiguration } from '#api';
import { isRemovedIn, type Change, type Release } from '#releases';
import { danglingCondition } from './dangling.ts';

type Rules = NonNullable<NonNullable<FlowSchema['spec']>['rules']>;
type FlowSubject = Rules[number]['subjects'][number];
type ResourceRule = NonNullable<Rules[number]['resourceRules']>[number];

export const AUTO_UPDATE = 'apf.kubernetes.io/autoupdate-spec';

export const isMandatory = (name: string): boolean => name === 'exempt' || name === 'catch-all';

const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';
const meta = (name: string): { name: string; annotations: Record<string, string> } => ({
  name,
  annotations: { [AUTO_UPDATE]: 'true' },
});

const users = (...names: string[]): FlowSubject[] => names.map((name) => ({ kind: 'User', user: { name } }));
const groups = (...names: string[]): FlowSubject[] => names.map((name) => ({ kind: 'Group', group: { name } }));
const systemAccounts = (...names: string[]): FlowSubject[] =>
  names.map((name) => ({ kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name } }));

function resources(verbs: string, apiGroups: string, names: string, clusterScope = false): ResourceRule {
  return {
    verbs: verbs.split(' '),
    apiGroups: apiGroups.split(' ').map((group) => (group === 'core' ? '' : group)),
    resources: names.split(' '),
    ...(clusterScope && { clusterScope }),
    namespaces: ['*'],
  };
}

const mandatorySchema = (name: string): FlowSchema => ({
  kind: 'FlowSchema',
  apiVersion,
  metadata: meta(name),
  spec: fixedSchemaSpec(name)!,
});

function schema(name: string, level: string, matchingPrecedence: number, method: '' | 'ByUser' | 'ByNamespace', rules: Rules): FlowSchema {
  return {
    kind: 'FlowSchema',
    apiVersion,
    metadata: meta(name),
    spec: {
      priorityLevelConfiguration: { name: level },
      matchingPrecedence,
      ...(method && { distinguisherMethod: { type: method } }),
      rules,
    },
  };
}

const everybody = groups('system:unauthenticated', 'system:authenticated');
const election = 'get create update';
const controllerManager = users('system:kube-controller-manager');
const scheduler = users('system:kube-scheduler');

/** In order of matching precedence. */
export const defaultFlowSchemas: readonly FlowSchema[] = Object.freeze([
  mandatorySchema('exempt'),
  schema('probes', 'exempt', 2, '', [
    { subjects: everybody, nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }] },
  ]),
  schema('system-leader-election', 'leader-election', 100, 'ByUser', [
    {
      subjects: [...controllerManager, ...scheduler, ...systemAccounts('*')],
      resourceRules: [resources(election, 'coordination.k8s.io', 'leases')],
    },
  ]),
  schema('endpoint-controller', 'workload-high', 150, 'ByUser', [
    {
      subjects: [...controllerManager, ...systemAccounts('endpoint-controller', 'endpointslicemirroring-controller')],
      resourceRules: [resources(election, 'core', 'endpoints')],
    },
  ]),
  schema('workload-leader-election', 'leader-election', 200, 'ByUser', [
    {
      subjects: systemAccounts('*'),
      resourceRules: [resources(election, 'core', 'endpoints configmaps'), resources(election, 'coordination.k8s.io', 'leases')],
    },
  ]),
  schema('system-node-high', 'node-high', 400, 'ByUser', [
    {
      subjects: groups('system:nodes'),
      resourceRules: [resources('*', 'core', 'nodes nodes/status', true), resources('*', 'coordination.k8s.io', 'leases')],
    },
  ]),
  schema('system-nodes', 'system', 500, 'ByUser', allRequestsOf(groups('system:nodes'))),
  schema('kube-controller-manager', 'workload-high', 800, 'ByNamespace', allRequestsOf(controllerManager)),
  schema('kube-scheduler', 'workload-high', 800, 'ByNamespace', allRequestsOf(scheduler)),
  schema('kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', allRequestsOf(systemAccounts('*'))),
  schema('service-accounts', 'workload-low', 9_000, 'ByUser', allRequestsOf(groups('system:serviceaccounts'))),
  schema('global-default', 'global-default', 9_900, 'ByUser', allRequestsOf(everybody)),
  mandatorySchema('catch-all'),
]);

const RETIRED_BY: Readonly<Record<string, Change>> = {
  'endpoint-controller': 'endpointsElectionFlowSchemasRemoved',
  'workload-leader-election': 'endpointsElectionFlowSchemasRemoved',
};

export const isRetiredIn = (release: Release, name: string): boolean => isRemovedIn(release, { until: RETIRED_BY[name] });

/** Builds a Limited priority level, which queues the requests that exceed its concurrency share. */
function limited(
  name: string,
  nominalConcurrencyShares: number,
  lendablePercent: number,
  queues: number,
  handSize: number,
): PriorityLevelConfiguration {
  const limitResponse = { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } };
  return {
    kind: 'PriorityLevelConfiguration',
    apiVersion,
    metadata: meta(name),
    spec: { type: 'Limited', limited: { nominalConcurrencyShares, limitResponse, lendablePercent } },
  };
}

export const defaultPriorityLevels: readonly PriorityLevelConfiguration[] = Object.freeze([
  {
    kind: 'PriorityLevelConfiguration',
    apiVersion,
    metadata: meta('exempt'),
    spec: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  },
  { kind: 'PriorityLevelConfiguration', apiVersion, metadata: meta('catch-all'), spec: fixedLevelSpec('catch-all')! },
  limited('system', 30, 33, 64, 6),
  limited('node-high', 40, 25, 64, 6),
  limited('leader-election', 10, 0, 16, 4),
  limited('workload-high', 40, 50, 128, 6),
  limited('workload-low', 100, 90, 128, 6),
  limited('global-default', 20, 50, 128, 6),
]);

/** Returns a default FlowSchema with the condition Dangling=False, so that dangling.ts doesn't need a second write to set it. */
export function withDanglingCondition(flowSchema: FlowSchema, now: string): FlowSchema {
  const level = flowSchema.spec?.priorityLevelConfiguration.name ?? '';
  return { ...flowSchema, status: { conditions: [{ ...danglingCondition(level, true), lastTransitionTime: now }] } };
}
