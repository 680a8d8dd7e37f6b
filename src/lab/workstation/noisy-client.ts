/** Deploys and removes the application of the fault `noisy-client`. It's an ordinary workload, so the user can also delete it. */
import { CONTROL_PLANE_ROLE } from '#releases';
import { ignoreFailure } from '#stdlib';
import type { Lab } from '../api/lab.ts';
import type { FaultList } from '../state/fault-list.ts';
import type { LabState } from '../state/lab-state.ts';

const NAMESPACE = 'noisy-client';
const NAME = 'stock-sync';
const NAMESPACE_PATH = `/api/v1/namespaces/${NAMESPACE}`;
const DEPLOYMENT_PATH = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments/${NAME}`;
const METADATA = `metadata: {name: ${NAME}, namespace: ${NAMESPACE}}`;
const DEFAULT_QPS = 150;
const QPS_MAX = 1_000;

/**
 * The noisy client's manifest. A pod talks to one API server over a single connection, so each pod must be able to overload a server on its
 * own. It runs on a control plane node only as a last resort.
 */
const manifestFor = (qps: number): string => `apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: ${NAMESPACE}}}
- {apiVersion: v1, kind: ServiceAccount, ${METADATA}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  ${METADATA}
  rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list, create, update]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  ${METADATA}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${NAME}}
  subjects: [{kind: ServiceAccount, name: ${NAME}, namespace: ${NAMESPACE}}]
- apiVersion: apps/v1
  kind: Deployment
  ${METADATA}
  spec:
    replicas: 1
    selector: {matchLabels: {app: ${NAME}}}
    template:
      metadata: {labels: {app: ${NAME}}}
      spec:
        serviceAccountName: ${NAME}
        tolerations: [{key: ${CONTROL_PLANE_ROLE}, effect: NoSchedule}]
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: ${CONTROL_PLANE_ROLE}, operator: DoesNotExist}]}}
        containers:
        - name: ${NAME}
          image: tabernetes.example/noisy-client:v1.0.0
          args: [--namespace=${NAMESPACE}, --objects=20, --size=200000, --qps=${qps}, --concurrency=1000, --ignore-retry-after]
`;

/** Implements `lab.faults.setNoisyClient`. */
export function createNoisyClient(
  lab: Pick<Lab, 'run' | 'fetch' | 'on'>,
  state: LabState,
  faults: FaultList,
): Lab['faults']['setNoisyClient'] {
  /** Increases with every save and every new cluster, so that a `noticeDeletion` in progress can tell that it's outdated. */
  let generation = 0;
  const kubectl = async (args: string, stdin = ''): Promise<void> => {
    const { exitCode, stderr } = await lab.run(`kubectl ${args}`, { session: 'lab', stdin });
    if (exitCode !== 0) throw new Error(`kubectl ${args} failed: ${stderr.trim()}`);
  };
  const presenceOf = async (path: string): Promise<'missing' | 'terminating' | undefined> => {
    const response = await lab.fetch(path, { headers: { 'x-lab-internal': 'true' } });
    const text = await response.text();
    if (response.status === 404) return 'missing';
    return text.includes('"deletionTimestamp":') ? 'terminating' : undefined;
  };
  const save = (isDeployed: boolean): Promise<void> => {
    generation++;
    const saved = state.save({ hasNoisyClient: isDeployed || undefined });
    faults.publish();
    return saved;
  };
  const noticeDeletion = async (): Promise<void> => {
    const before = generation;
    const isGone = (await presenceOf(NAMESPACE_PATH)) ?? (await presenceOf(DEPLOYMENT_PATH));
    if (isGone && generation === before) await save(false);
  };
  lab.on('cluster', () => generation++);
  lab.on('change', () => {
    if (state.stored.hasNoisyClient) void ignoreFailure(noticeDeletion(), 'the fault stays listed until the next change');
  });
  faults.addSource(() => (state.stored.hasNoisyClient ? [{ kind: 'client', namespace: NAMESPACE, name: NAME }] : []));
  return async (isDeployed, qps) => {
    if (typeof qps === 'number' && !isDeployed) throw new Error("removing the noisy client doesn't take qps");
    if (qps !== undefined && !(typeof qps === 'number' && qps >= 1 && qps <= QPS_MAX))
      throw new Error(`the noisy client's qps must be a number from 1 to ${QPS_MAX}, not ${String(qps)}`);
    if (isDeployed) {
      if ((await presenceOf(NAMESPACE_PATH)) === 'terminating') await kubectl(`wait --for=delete namespace/${NAMESPACE} --timeout=1m`);
      await kubectl('apply -f -', manifestFor(qps ?? DEFAULT_QPS));
    } else if (state.stored.hasNoisyClient) {
      // Delete the RoleBinding first. The client's requests are then refused cheaply, even if no controller or kubelet can stop its pods.
      await kubectl(`delete -n ${NAMESPACE} rolebinding/${NAME} deployment/${NAME} namespace/${NAMESPACE} --ignore-not-found --wait=false`);
    }
    await save(isDeployed);
  };
}
