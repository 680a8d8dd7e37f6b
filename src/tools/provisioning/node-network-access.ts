/**
 * The pod network's user and RBAC, which let it read the objects that determine routes and network policies.
 * It needs its own identity because kubeadm installs no network plugin, and a kubelet can't read other nodes.
 */
import type { ApiObject } from '#kubeadm';

/** The user name in the pod network's client certificate on every node. */
export const NODE_NETWORK_USER = 'node-network';
/** The pod network's kubeconfig is next to the CNI configuration. */
export const NODE_NETWORK_KUBECONFIG = '/etc/cni/net.d/node-network-kubeconfig';

const IMPERSONATOR = `${NODE_NETWORK_USER}:impersonator`;

/**
 * Returns the pod network's RBAC objects. They also let nodes impersonate the pod network's user, which nodes do after a CA rotation.
 * Impersonation gives nodes no new access, because the user's key is already on every node's disk.
 */
export const nodeNetworkObjects = (): ApiObject[] =>
  [
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: NODE_NETWORK_USER },
      rules: [
        { apiGroups: [''], resources: ['nodes', 'pods', 'namespaces'], verbs: ['get', 'list', 'watch'] },
        { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['get', 'list', 'watch'] },
      ],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: NODE_NETWORK_USER },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: NODE_NETWORK_USER },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: NODE_NETWORK_USER }],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: IMPERSONATOR },
      rules: [{ apiGroups: [''], resources: ['users'], resourceNames: [NODE_NETWORK_USER], verbs: ['impersonate'] }],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: IMPERSONATOR },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: IMPERSONATOR },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'system:nodes' }],
    },
  ] as unknown as ApiObject[];
