/** The cloud-controller-manager as a provider installs it: a DaemonSet on the control plane nodes, a ServiceAccount and RBAC. */
import type { ApiObject, ClusterConfiguration } from '#kubeadm';
import { CONTROL_PLANE_ROLE } from '#releases';

const name = 'cloud-controller-manager';
const RBAC = 'rbac.authorization.k8s.io';

export const CLOUD_MANAGER_REPOSITORY = `registry.k8s.io/cloud-provider-lab/${name}`;

const rule = (verbs: string, resource: string, group = '') => ({ apiGroups: [group], resources: [resource], verbs: verbs.split(' ') });

/**
 * Returns the cloud-controller-manager's pod spec. It must run before any node is initialized, so it tolerates every taint and needs
 * neither the pod network nor kube-proxy.
 */
const podSpec = ({ kubernetesVersion, podSubnet }: ClusterConfiguration, cloudAddress: string) => ({
  serviceAccountName: name,
  hostNetwork: true,
  priorityClassName: 'system-node-critical',
  nodeSelector: { [CONTROL_PLANE_ROLE]: '' },
  tolerations: [{ operator: 'Exists' }],
  containers: [
    {
      name,
      image: `${CLOUD_MANAGER_REPOSITORY}:${kubernetesVersion}`,
      args: [
        '--cloud-provider=lab',
        `--cloud-address=${cloudAddress}`,
        `--cluster-cidr=${podSubnet}`,
        '--configure-cloud-routes=true',
        '--leader-elect=true',
        '--bind-address=127.0.0.1',
      ],
      env: [
        { name: 'KUBERNETES_SERVICE_HOST', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
        { name: 'KUBERNETES_SERVICE_PORT', value: '6443' },
      ],
      livenessProbe: {
        httpGet: { host: '127.0.0.1', path: '/healthz', port: 10258, scheme: 'HTTPS' },
        timeoutSeconds: 15,
        failureThreshold: 8,
      },
    },
  ],
});

/** Returns the cloud-controller-manager's API objects. `cloudAddress` is the address of the cloud provider's API. */
export function cloudManagerObjects(cluster: ClusterConfiguration, cloudAddress: string): ApiObject[] {
  const own = { name, namespace: 'kube-system' };
  const role = { name: `system:${name}` };
  const labels = { 'k8s-app': name };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: own },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRole',
      metadata: role,
      rules: [
        rule('get list watch patch delete', 'nodes'),
        rule('patch', 'nodes/status'),
        rule('list watch patch', 'services'),
        rule('patch', 'services/status'),
        rule('create patch update', 'events'),
        rule('create', 'leases', 'coordination.k8s.io'),
        { ...rule('get update', 'leases', 'coordination.k8s.io'), resourceNames: [name] },
      ],
    },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: role,
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', ...role },
      subjects: [{ kind: 'ServiceAccount', ...own }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { ...own, labels },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec(cluster, cloudAddress) } },
    },
  ] as unknown as ApiObject[];
}
