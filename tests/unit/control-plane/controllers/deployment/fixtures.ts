/** Deployments and their ReplicaSets. Revision N has the image nginx:N, and the Deployment's own image is nginx:2. */
import type { Deployment, ReplicaSet } from '#api';
import { ago, labels, objectOf, selector, templateOf, type Fields } from '../workloads/bench.ts';

export const REVISION = 'deployment.kubernetes.io/revision';
export const DESIRED = 'deployment.kubernetes.io/desired-replicas';
export const MAX = 'deployment.kubernetes.io/max-replicas';
export const RECREATE = { strategy: { type: 'Recreate' } };

/** A Deployment of 4 replicas, whose rollouts stay between 3 available pods and 5 pods in all. */
export const deploymentOf = (spec: object = {}, status?: object, fields: Fields = {}): Deployment =>
  objectOf<Deployment>('deployments', 'web', {
    spec: { replicas: 4, selector, template: templateOf('nginx:2'), progressDeadlineSeconds: 600, ...spec },
    status,
    ...fields,
  });

export const replicaSetOf = (revision: number, replicas = 0, available = replicas, { status, ...fields }: Fields = {}): ReplicaSet =>
  objectOf<ReplicaSet>('replicasets', `web-${revision}`, {
    owner: deploymentOf(),
    labels,
    creationTimestamp: ago(100 - revision),
    annotations: { [REVISION]: String(revision), [DESIRED]: '4', [MAX]: '5' },
    spec: { replicas, template: templateOf(`nginx:${revision}`) },
    status: { observedGeneration: 1, replicas, readyReplicas: available, availableReplicas: available, ...status },
    ...fields,
  });

/** A status with a Progressing condition that was last updated `seconds` ago. */
export const progressing = (reason: string, seconds = 0, status = 'True') => ({
  conditions: [{ type: 'Progressing', status, reason, lastUpdateTime: ago(seconds) }],
});
