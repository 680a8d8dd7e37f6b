/** The default roles of the cluster components that get a certificate from kubeadm, and of the add-ons that every cluster has. */
import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding } from '#api';
import { nodeRules } from './node-rules.ts';
import { account, clusterBinding, clusterRole, group, namespacedBinding, namespacedRole, rule, since, until, user } from './policy.ts';

const read = 'get list watch';
const events: PolicyRule = rule('create patch update', 'core events.k8s.io', 'events');

const schedulerRules: readonly PolicyRule[] = [
  events,
  rule('create', 'coordination.k8s.io', 'leases'),
  rule('get list update watch', 'coordination.k8s.io', 'leases', 'kube-scheduler'),
  rule('create delete deletecollection get list patch update watch', 'coordination.k8s.io', 'leasecandidates'),
  rule(read, 'core', 'nodes'),
  rule('delete get list watch', 'core', 'pods'),
  rule('create', 'core', 'bindings pods/binding'),
  rule('patch update', 'core', 'pods/status'),
  rule(read, 'core', 'replicationcontrollers services'),
  rule(read, 'apps extensions', 'replicasets'),
  rule(read, 'apps', 'statefulsets'),
  rule(read, 'policy', 'poddisruptionbudgets'),
  rule(read, 'core', 'persistentvolumeclaims persistentvolumes'),
  rule('create', 'authentication.k8s.io', 'tokenreviews'),
  rule('create', 'authorization.k8s.io', 'subjectaccessreviews'),
  rule(read, 'storage.k8s.io', 'csinodes'),
  rule(read, 'storage.k8s.io', 'volumeattachments'),
  rule(read, 'core', 'namespaces'),
  rule(read, 'storage.k8s.io', 'csidrivers'),
  rule(read, 'storage.k8s.io', 'csistoragecapacities'),
  ...since(
    'DynamicResourceAllocation',
    rule(read, 'resource.k8s.io', 'deviceclasses'),
    rule('get list patch update watch', 'resource.k8s.io', 'resourceclaims'),
    rule('get list patch update watch', 'resource.k8s.io', 'resourceclaims/status'),
    rule('update', 'core', 'pods/finalizers'),
    rule(read, 'resource.k8s.io', 'resourceslices'),
  ),
  ...since('rolesCoverBetaDeviceFeatures', rule('create delete', 'resource.k8s.io', 'resourceclaims')),
  ...since('rolesCoverTrustTaintsAndMigration', rule(read, 'resource.k8s.io', 'devicetaintrules')),
  ...since('rolesCoverBetaDeviceFeatures', rule('patch update', 'resource.k8s.io', 'resourceclaims/binding')),
];

const controllerManagerRules: readonly PolicyRule[] = [
  events,
  rule('create', 'coordination.k8s.io', 'leases'),
  rule('get update', 'coordination.k8s.io', 'leases', 'kube-controller-manager'),
  rule('create', 'core', 'secrets serviceaccounts'),
  rule('delete', 'core', 'secrets'),
  rule('get', 'core', 'configmaps namespaces secrets serviceaccounts'),
  rule('update', 'core', 'secrets serviceaccounts'),
  rule('create', 'authentication.k8s.io', 'tokenreviews'),
  rule('create', 'authorization.k8s.io', 'subjectaccessreviews'),
  rule('list watch', '*', '*'),
  rule('create', 'core', 'serviceaccounts/token'),
];

export const componentRoles: readonly ClusterRole[] = Object.freeze([
  // `system:node` has a few rules besides `nodeRules`, which the Node authorizer grants to every kubelet. The lab's Node authorizer omits
  // the extra rules: a real one allows them only for the node's own objects, and the lab's kubelet never needs them.
  clusterRole('system:node', [
    ...nodeRules,
    ...since(
      'DynamicResourceAllocation',
      rule('get', 'resource.k8s.io', 'resourceclaims'),
      rule('deletecollection', 'resource.k8s.io', 'resourceslices'),
    ),
    ...since('rolesCoverTrustTaintsAndMigration', rule(read, 'certificates.k8s.io', 'clustertrustbundles')),
    ...since('KubeletServiceAccountTokenForCredentialProviders', rule('get', 'core', 'serviceaccounts')),
    ...since('rolesCoverTrustTaintsAndMigration', rule('create get list watch', 'certificates.k8s.io', 'podcertificaterequests')),
  ]),
  ...since(
    'rolesCoverTrustTaintsAndMigration',
    clusterRole('system:cluster-trust-bundle-discovery', [rule(read, 'certificates.k8s.io', 'clustertrustbundles')]),
  ),
  clusterRole('system:node-problem-detector', [rule('get', 'core', 'nodes'), rule('patch', 'core', 'nodes/status'), events]),
  clusterRole('system:node-proxier', [
    rule('list watch', 'core', 'endpoints services'),
    rule(read, 'core', 'nodes'),
    events,
    rule('list watch', 'networking.k8s.io', 'servicecidrs'),
    rule('list watch', 'discovery.k8s.io', 'endpointslices'),
  ]),
  clusterRole('system:kubelet-api-admin', [
    rule(read, 'core', 'nodes'),
    rule('proxy', 'core', 'nodes'),
    rule('*', 'core', 'nodes/log nodes/metrics nodes/proxy nodes/stats'),
    rule('*', 'core', 'nodes/configz nodes/healthz nodes/pods'),
  ]),
  clusterRole('system:node-bootstrapper', [rule('create get list watch', 'certificates.k8s.io', 'certificatesigningrequests')]),
  clusterRole('system:auth-delegator', [
    rule('create', 'authentication.k8s.io', 'tokenreviews'),
    rule('create', 'authorization.k8s.io', 'subjectaccessreviews'),
  ]),
  clusterRole('system:kube-aggregator', [rule(read, 'core', 'endpoints services')]),
  clusterRole('system:kube-controller-manager', controllerManagerRules),
  clusterRole('system:kube-dns', [rule('list watch', 'core', 'endpoints services')]),
  clusterRole('system:persistent-volume-provisioner', [
    rule('create delete get list watch', 'core', 'persistentvolumes'),
    rule('get list update watch', 'core', 'persistentvolumeclaims'),
    rule(read, 'storage.k8s.io', 'storageclasses'),
    rule('watch', 'core', 'events'),
    events,
  ]),
  clusterRole('system:kube-scheduler', schedulerRules),
  clusterRole('system:volume-scheduler', [
    rule('get list patch update watch', 'core', 'persistentvolumes'),
    rule(read, 'storage.k8s.io', 'storageclasses'),
    rule('get list patch update watch', 'core', 'persistentvolumeclaims'),
  ]),
  clusterRole('system:certificates.k8s.io:certificatesigningrequests:nodeclient', [
    rule('create', 'certificates.k8s.io', 'certificatesigningrequests/nodeclient'),
  ]),
  clusterRole('system:certificates.k8s.io:certificatesigningrequests:selfnodeclient', [
    rule('create', 'certificates.k8s.io', 'certificatesigningrequests/selfnodeclient'),
  ]),
  ...['kube-apiserver-client', 'kube-apiserver-client-kubelet', 'kubelet-serving'].map((signer) =>
    clusterRole(`system:certificates.k8s.io:${signer}-approver`, [
      rule('approve', 'certificates.k8s.io', 'signers', `kubernetes.io/${signer}`),
    ]),
  ),
  clusterRole('system:certificates.k8s.io:legacy-unknown-approver', [
    rule('approve', 'certificates.k8s.io', 'signers', 'kubernetes.io/legacy-unknown'),
  ]),
  clusterRole('system:heapster', [rule('get list watch', 'core', 'events namespaces nodes pods'), rule(read, 'extensions', 'deployments')]),
]);

export const componentBindings: readonly ClusterRoleBinding[] = Object.freeze([
  clusterBinding('system:node', []),
  ...since('rolesCoverTrustTaintsAndMigration', clusterBinding('system:cluster-trust-bundle-discovery', [group('system:serviceaccounts')])),
  clusterBinding('system:node-proxier', [user('system:kube-proxy')]),
  clusterBinding('system:kube-controller-manager', [user('system:kube-controller-manager')]),
  clusterBinding('system:kube-dns', [account('kube-system', 'kube-dns')]),
  clusterBinding('system:kube-scheduler', [user('system:kube-scheduler')]),
  clusterBinding('system:volume-scheduler', [user('system:kube-scheduler')]),
]);

const system = 'kube-system';
const lockRole = (name: string, lock: string): Role =>
  namespacedRole(system, name, [
    ...until('leaderRolesOmitConfigMaps', rule('watch', 'core', 'configmaps'), rule('get update', 'core', 'configmaps', lock)),
    ...['leases', 'leasecandidates'].map((resource) => rule('create get list update watch', 'coordination.k8s.io', resource)),
  ]);

/** Roles inside kube-system and kube-public. */
export const namespacedRoles: readonly Role[] = Object.freeze([
  namespacedRole(system, 'extension-apiserver-authentication-reader', [
    rule(read, 'core', 'configmaps', 'extension-apiserver-authentication'),
  ]),
  namespacedRole(system, 'system:controller:bootstrap-signer', [rule(read, 'core', 'secrets')]),
  namespacedRole(system, 'system:controller:cloud-provider', [rule('create get list watch', 'core', 'configmaps')]),
  namespacedRole(system, 'system:controller:token-cleaner', [rule('delete get list watch', 'core', 'secrets'), events]),
  lockRole('system::leader-locking-kube-controller-manager', 'kube-controller-manager'),
  lockRole('system::leader-locking-kube-scheduler', 'kube-scheduler'),
  namespacedRole('kube-public', 'system:controller:bootstrap-signer', [
    rule(read, 'core', 'configmaps'),
    rule('update', 'core', 'configmaps', 'cluster-info'),
    events,
  ]),
]);

const leaderElectionSubjects = (component: string) => [user(`system:${component}`), account(system, component)];

export const namespacedBindings: readonly RoleBinding[] = Object.freeze([
  namespacedBinding(system, 'system::extension-apiserver-authentication-reader', 'extension-apiserver-authentication-reader', [
    user('system:kube-controller-manager'),
    user('system:kube-scheduler'),
  ]),
  namespacedBinding(system, 'system::leader-locking-kube-controller-manager', 'system::leader-locking-kube-controller-manager', [
    ...leaderElectionSubjects('kube-controller-manager'),
    account(system, 'leader-election-controller'),
  ]),
  namespacedBinding(
    system,
    'system::leader-locking-kube-scheduler',
    'system::leader-locking-kube-scheduler',
    leaderElectionSubjects('kube-scheduler'),
  ),
  namespacedBinding(system, 'system:controller:bootstrap-signer', 'system:controller:bootstrap-signer', [
    account(system, 'bootstrap-signer'),
  ]),
  namespacedBinding(system, 'system:controller:cloud-provider', 'system:controller:cloud-provider', [account(system, 'cloud-provider')]),
  namespacedBinding(system, 'system:controller:token-cleaner', 'system:controller:token-cleaner', [account(system, 'token-cleaner')]),
  namespacedBinding('kube-public', 'system:controller:bootstrap-signer', 'system:controller:bootstrap-signer', [
    account(system, 'bootstrap-signer'),
  ]),
]);
