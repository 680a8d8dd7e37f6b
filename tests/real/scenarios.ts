/** Scenarios for the controllers and the scheduler. Each one runs in a namespace of its own, which has the scenario's name. */
import { valueAt, type JsonMap } from './json.ts';
import type { Manifest } from './server.ts';

export type Predicate = (object: JsonMap) => boolean;

/** Objects are named like `Deployment/web`. */
export interface Client {
  serves(kind: string): boolean;
  create(object: Manifest): Promise<void>;
  patch(name: string, patch: JsonMap): Promise<void>;
  delete(name: string, propagationPolicy: string): Promise<void>;
  evict(podName: string): Promise<void>;
  waitFor(name: string, predicate: Predicate): Promise<void>;
}

type Scenario = (client: Client) => Promise<void>;

const labels = { app: 'web' };
const selector = { matchLabels: labels };
const topologyKey = 'kubernetes.io/hostname';

const manifest = (apiVersion: string, kind: string, name: string, spec: JsonMap): Manifest => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const podSpec = (spec?: JsonMap, container?: JsonMap): JsonMap => ({
  terminationGracePeriodSeconds: 1,
  containers: [{ name: 'app', image: 'nginx:1.27', ...container }],
  ...spec,
});
const pod = (name: string, spec = podSpec()): Manifest => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec });
const workload = (kind: string, spec: JsonMap, ofPod = podSpec()): Manifest =>
  manifest('apps/v1', kind, 'web', { selector, template: { metadata: { labels }, spec: ofPod }, ...spec });
const claim = (name: string, storageClassName?: string): Manifest =>
  manifest('v1', 'PersistentVolumeClaim', name, {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    storageClassName,
  });
const withClaim = (claimName: string): JsonMap => podSpec({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });
const withImage = (image: string, spec?: JsonMap): JsonMap => ({
  spec: { template: { spec: { containers: [{ name: 'app', image }] } }, ...spec },
});
const spreadOver = (key: string): JsonMap =>
  podSpec({ topologySpreadConstraints: [{ maxSkew: 1, topologyKey: key, whenUnsatisfiable: 'DoNotSchedule', labelSelector: selector }] });
const withAffinity = (type: string, labelSelector: JsonMap): JsonMap =>
  podSpec({ affinity: { [type]: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector }] } } });

function hasStatus(expected: JsonMap): Predicate {
  return (object) => Object.entries(expected).every(([field, value]) => valueAt(object, ['status', field]) === value);
}

export function hasCondition(type: string, status = 'True'): Predicate {
  return (object) =>
    ((valueAt(object, ['status', 'conditions']) ?? []) as JsonMap[]).some((each) => each.type === type && each.status === status);
}

const isUnschedulable = hasCondition('PodScheduled', 'False');

async function deploy(client: Client, kind: string, replicas: number, spec?: JsonMap, ofPod?: JsonMap): Promise<void> {
  await client.create(workload(kind, { replicas, ...(kind === 'StatefulSet' ? { serviceName: 'web' } : {}), ...spec }, ofPod));
  await client.waitFor(`${kind}/web`, hasStatus({ replicas, readyReplicas: replicas }));
}

function rollout(strategy: JsonMap): Scenario {
  return async (client) => {
    await deploy(client, 'Deployment', 3, { strategy });
    await client.patch('Deployment/web', withImage('nginx:1.26'));
    await client.waitFor('Deployment/web', hasStatus({ observedGeneration: 2, replicas: 3, readyReplicas: 3, updatedReplicas: 3 }));
  };
}

function job(script: string, spec: JsonMap, finalCondition: string): Scenario {
  return async (client) => {
    const template = { spec: podSpec({ restartPolicy: 'Never' }, { image: 'busybox:1.36', command: ['sh', '-c', script] }) };
    await client.create(manifest('batch/v1', 'Job', 'task', { ...spec, template }));
    await client.waitFor('Job/task', hasCondition(finalCondition));
  };
}

/** Asks for three pods, of which each of the two workers can take only one. */
function onePerNode(ofPod: JsonMap): Scenario {
  return async (client) => {
    await client.create(workload('StatefulSet', { replicas: 3, serviceName: 'web' }, ofPod));
    await client.waitFor('Pod/web-2', isUnschedulable);
  };
}

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'rollout-surge': rollout({ rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }),
  'rollout-unavailable': rollout({ rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }),
  'rollout-recreate': rollout({ type: 'Recreate' }),
  async 'rollout-failed'(client) {
    await deploy(client, 'Deployment', 4, { progressDeadlineSeconds: 25 });
    await client.patch('Deployment/web', withImage('nginx:nonexistent'));
    await client.waitFor('Deployment/web', hasCondition('Progressing', 'False'));
  },
  async 'rollout-paused'(client) {
    await deploy(client, 'Deployment', 1);
    await client.patch('Deployment/web', { spec: { paused: true } });
    await client.patch('Deployment/web', withImage('nginx:1.26', { replicas: 2 }));
    await client.waitFor('Deployment/web', hasStatus({ readyReplicas: 2 }));
  },
  async 'rollout-partition'(client) {
    await deploy(client, 'StatefulSet', 3, { updateStrategy: { rollingUpdate: { partition: 2 } } });
    await client.patch('StatefulSet/web', withImage('nginx:1.26'));
    await client.waitFor('StatefulSet/web', hasStatus({ observedGeneration: 2, readyReplicas: 3, updatedReplicas: 1 }));
  },
  async 'rollout-daemonset'(client) {
    await client.create(workload('DaemonSet', {}));
    await client.waitFor('DaemonSet/web', hasStatus({ numberReady: 2 }));
    await client.patch('DaemonSet/web', withImage('nginx:1.26'));
    await client.waitFor('DaemonSet/web', hasStatus({ observedGeneration: 2, updatedNumberScheduled: 2, numberReady: 2 }));
  },
  async 'rollout-history-limit'(client) {
    await deploy(client, 'Deployment', 1, { revisionHistoryLimit: 1 });
    for (const [index, image] of ['nginx:1.26', 'nginx:1.25', 'nginx:1.26'].entries()) {
      await client.patch('Deployment/web', withImage(image));
      await client.waitFor(
        'Deployment/web',
        hasStatus({ observedGeneration: index + 2, replicas: 1, readyReplicas: 1, updatedReplicas: 1 }),
      );
    }
  },
  async 'rollout-scaled-while-stuck'(client) {
    await deploy(client, 'Deployment', 2, { strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } } });
    await client.patch('Deployment/web', withImage('nginx:nonexistent'));
    await client.waitFor('Deployment/web', hasStatus({ replicas: 3, updatedReplicas: 2 }));
    await client.patch('Deployment/web', { spec: { replicas: 5 } });
  },
  async 'rollout-stuck-statefulset'(client) {
    await deploy(client, 'StatefulSet', 2);
    await client.patch('StatefulSet/web', withImage('nginx:nonexistent'));
    await client.waitFor('StatefulSet/web', hasStatus({ updatedReplicas: 1 }));
    await client.patch('StatefulSet/web', withImage('nginx:1.26'));
  },
  async 'rollout-on-delete'(client) {
    await deploy(client, 'StatefulSet', 2, {
      updateStrategy: { type: 'OnDelete' },
      ordinals: { start: 3 },
      podManagementPolicy: 'Parallel',
    });
    await client.patch('StatefulSet/web', withImage('nginx:1.26'));
    await client.waitFor('StatefulSet/web', hasStatus({ observedGeneration: 2 }));
    await client.delete('Pod/web-3', 'Background');
  },

  'job-backoff': job('exit 1', { backoffLimit: 1 }, 'Failed'),
  'job-indexed': job('exit 0', { completionMode: 'Indexed', completions: 3, parallelism: 2 }, 'Complete'),
  'job-policy': job(
    'exit 42',
    { podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } }] } },
    'Failed',
  ),
  'job-per-index': job('exit 1', { completionMode: 'Indexed', completions: 2, parallelism: 2, backoffLimitPerIndex: 0 }, 'Failed'),
  'job-deadline': job('sleep 600', { activeDeadlineSeconds: 15 }, 'Failed'),
  'job-suspended': job('exit 0', { suspend: true }, 'Suspended'),
  'job-expired': job('exit 0', { ttlSecondsAfterFinished: 5 }, 'Complete'),
  'job-success-policy': job(
    'exit 0',
    { completionMode: 'Indexed', completions: 1, successPolicy: { rules: [{ succeededIndexes: '0' }] } },
    'Complete',
  ),

  async 'delete-orphan'(client) {
    await deploy(client, 'Deployment', 2);
    await client.delete('Deployment/web', 'Orphan');
  },
  async 'delete-foreground'(client) {
    await deploy(client, 'Deployment', 1, { template: { metadata: { labels, finalizers: ['example.com/hold'] }, spec: podSpec() } });
    await client.delete('Deployment/web', 'Foreground');
  },
  async adoption(client) {
    await client.create(pod('stray'));
    await client.waitFor('Pod/stray', hasCondition('Ready'));
    await deploy(client, 'ReplicaSet', 2);
  },
  async release(client) {
    await client.create(pod('stray'));
    await client.waitFor('Pod/stray', hasCondition('Ready'));
    await deploy(client, 'ReplicaSet', 1);
    await client.patch('Pod/stray', { metadata: { labels: { app: 'debug' } } });
  },
  async 'missing-service-account'(client) {
    await client.create(workload('Deployment', { replicas: 1 }, podSpec({ serviceAccountName: 'absent' })));
    await client.waitFor('Deployment/web', hasCondition('ReplicaFailure'));
  },

  'schedule-anti-affinity': onePerNode(withAffinity('podAntiAffinity', selector)),
  'schedule-spread': onePerNode(spreadOver(topologyKey)),
  'schedule-host-port': onePerNode(podSpec({}, { ports: [{ containerPort: 80, hostPort: 8088 }] })),
  async 'schedule-nowhere'(client) {
    await client.create(pod('selector', podSpec({ nodeSelector: { disk: 'none' } })));
    await client.create(pod('large', podSpec({}, { resources: { requests: { cpu: '500', memory: '900Gi' } } })));
    await client.create(pod('tainted', podSpec({ nodeSelector: { 'node-role.kubernetes.io/control-plane': '' } })));
    await client.create(pod('lonely', withAffinity('podAffinity', { matchLabels: { app: 'none' } })));
    await client.create(pod('rackless', spreadOver('example.com/rack')));
    await client.create(pod('unclaimed', withClaim('absent')));
    await client.create(pod('gated', podSpec({ schedulingGates: [{ name: 'example.com/wait' }] })));
    await client.create(
      pod('critical', podSpec({ priorityClassName: 'system-cluster-critical' }, { resources: { limits: { 'example.com/gpu': '1' } } })),
    );
    await client.waitFor('Pod/unclaimed', isUnschedulable);
  },
  async 'schedule-pod-level'(client) {
    await client.create(pod('large', podSpec({ resources: { requests: { cpu: '500' } } })));
  },
  async 'schedule-preemption'(client) {
    const [nodeSelector, container] = [{ [topologyKey]: 'worker-1' }, { ports: [{ containerPort: 80, hostPort: 8089 }] }];
    await client.create(pod('victim', podSpec({ nodeSelector }, container)));
    await client.waitFor('Pod/victim', hasCondition('Ready'));
    await client.create(pod('urgent', podSpec({ nodeSelector, priorityClassName: 'system-cluster-critical' }, container)));
    await client.waitFor('Pod/urgent', hasCondition('Ready'));
  },

  async 'disruption-budget'(client) {
    await deploy(client, 'StatefulSet', 2);
    await client.create(manifest('policy/v1', 'PodDisruptionBudget', 'web', { minAvailable: '100%', selector }));
    await client.create(
      manifest('policy/v1', 'PodDisruptionBudget', 'idle', { maxUnavailable: 1, selector: { matchLabels: { app: 'none' } } }),
    );
    await client.waitFor('PodDisruptionBudget/web', hasStatus({ currentHealthy: 2 }));
    await client.evict('web-0');
  },
  async 'quota-exceeded'(client) {
    await client.create(
      manifest('v1', 'ResourceQuota', 'small', { hard: { pods: '5', 'requests.cpu': '25m', 'count/deployments.apps': '1' } }),
    );
    await client.waitFor('ResourceQuota/small', (quota) => valueAt(quota, ['status', 'used', 'count/deployments.apps']) !== undefined);
    await client.create(workload('Deployment', { replicas: 3 }, podSpec({}, { resources: { requests: { cpu: '10m' } } })));
    await client.waitFor('Deployment/web', hasCondition('ReplicaFailure'));
    await client.waitFor('Deployment/web', hasStatus({ readyReplicas: 2 }));
    await client.create(pod('unmeasured'));
  },
  async 'service-endpoints'(client) {
    await deploy(client, 'StatefulSet', 1, {}, podSpec({}, { ports: [{ name: 'http', containerPort: 80 }] }));
    await client.create(
      manifest('v1', 'Service', 'web', { clusterIP: 'None', selector: labels, ports: [{ name: 'http', port: 8080, targetPort: 'http' }] }),
    );
    await client.create(manifest('v1', 'Service', 'idle', { selector: { app: 'none' }, ports: [{ port: 80 }] }));
  },
  async 'service-not-ready'(client) {
    await client.create(pod('broken', podSpec({}, { image: 'nginx:nonexistent' })));
    await client.waitFor('Pod/broken', (object) => valueAt(object, ['status', 'podIP']) !== undefined);
    await client.create(manifest('v1', 'Service', 'web', { selector: labels, ports: [{ port: 80 }] }));
    await client.create(manifest('v1', 'Service', 'eager', { selector: labels, publishNotReadyAddresses: true, ports: [{ port: 80 }] }));
    await client.create(manifest('v1', 'Service', 'misnamed', { selector: labels, ports: [{ port: 80, targetPort: 'absent' }] }));
  },
  async 'service-same-node'(client) {
    await deploy(client, 'StatefulSet', 1);
    await client.create(
      manifest('v1', 'Service', 'web', { selector: labels, trafficDistribution: 'PreferSameNode', ports: [{ port: 80 }] }),
    );
  },
  async 'device-claims'(client) {
    if (!client.serves('ResourceClaim')) return;
    const devices = { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] };
    await client.create(manifest('resource.k8s.io/v1', 'ResourceClaimTemplate', 'gpu', { metadata: { labels }, spec: { devices } }));
    // The gate keeps the scheduler out, because the lab's has its own message.
    const schedulingGates = [{ name: 'example.com/wait' }];
    for (const [name, resourceClaimTemplateName] of Object.entries({ kept: 'gpu', misnamed: 'absent', deleted: 'gpu' }))
      await client.create(pod(name, podSpec({ schedulingGates, resourceClaims: [{ name: 'gpu', resourceClaimTemplateName }] })));
    await client.waitFor('Pod/deleted', (object) => valueAt(object, ['status', 'resourceClaimStatuses']) !== undefined);
    await client.delete('Pod/deleted', 'Background');
  },
  async 'volume-attributes'(client) {
    if (!client.serves('VolumeAttributesClass')) return;
    const [plain, gold] = [claim('', 'manual').spec as JsonMap, { volumeAttributesClassName: 'gold' }];
    const volume = { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, csi: { driver: 'example.com', volumeHandle: 'one' } };
    for (const name of ['one', 'two'])
      await client.create(manifest('v1', 'PersistentVolume', name, { ...volume, ...gold, storageClassName: 'manual' }));
    await client.create(manifest('v1', 'PersistentVolumeClaim', 'plain', { ...plain, volumeName: 'one' }));
    await client.create(manifest('v1', 'PersistentVolumeClaim', 'gold', { ...plain, ...gold, volumeName: 'two' }));
  },
  async 'ephemeral-claim'(client) {
    await client.create(claim('data', ''));
    await client.create(
      pod('scratch', podSpec({ volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claim('', '').spec } } }] })),
    );
    await client.waitFor('PersistentVolumeClaim/scratch-data', hasStatus({ phase: 'Pending' }));
    await client.delete('PersistentVolumeClaim/data', 'Background');
  },
  async 'unbound-claims'(client) {
    await client.create(claim('classless', ''));
    await client.create(claim('misnamed', 'absent'));
    await client.create(claim('unused'));
    await client.create(pod('user', withClaim('classless')));
    await client.waitFor('Pod/user', isUnschedulable);
  },
  async 'missing-metrics'(client) {
    await deploy(client, 'Deployment', 1);
    for (const [name, minReplicas] of Object.entries({ web: 2, absent: 1 })) {
      const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name };
      await client.create(manifest('autoscaling/v2', 'HorizontalPodAutoscaler', name, { scaleTargetRef, minReplicas, maxReplicas: 4 }));
    }
    await client.waitFor('HorizontalPodAutoscaler/web', hasCondition('ScalingActive', 'False'));
  },
};

/** The scenarios that `npm test` replays: one for each controller, where it takes little lab time. */
export const RECORDED_SCENARIOS = [
  'rollout-surge',
  'rollout-paused',
  'rollout-partition',
  'rollout-daemonset',
  'job-indexed',
  'job-policy',
  'delete-foreground',
  'schedule-nowhere',
  'schedule-preemption',
  'disruption-budget',
  'quota-exceeded',
  'service-endpoints',
  'unbound-claims',
];
