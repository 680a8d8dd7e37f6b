/** The roles of the controllers in kube-controller-manager, each bound to the controller's own service account in kube-system. */
import type { ClusterRole, ClusterRoleBinding, PolicyRule } from '#api';
import type { Change } from '#releases';
import { account, clusterBinding, clusterRole, rule, since, until } from './policy.ts';

const read = 'get list watch';
const manage = 'create delete get list patch update watch';
const events: PolicyRule = rule('create patch update', 'core events.k8s.io', 'events');

/**
 * The rules that let a controller update a workload's `status` and `finalizers` subresources. In Kubernetes, `finalizers` is the permission
 * to set `blockOwnerDeletion` in an owner reference to the workload.
 */
const ownerRules = (groups: string, resource: string): PolicyRule[] =>
  ['status', 'finalizers'].map((subresource) => rule('update', groups, `${resource}/${subresource}`));

/** Rules by service account name, in the order in which a real server lists them. */
const rules: readonly (readonly [string, readonly PolicyRule[], since?: Change])[] = [
  [
    'attachdetach-controller',
    [
      rule('list watch', 'core', 'persistentvolumeclaims persistentvolumes'),
      rule(read, 'core', 'nodes'),
      rule('patch update', 'core', 'nodes/status'),
      rule('list watch', 'core', 'pods'),
      events,
      rule('create delete get list watch', 'storage.k8s.io', 'volumeattachments'),
      rule(read, 'storage.k8s.io', 'csidrivers'),
      rule(read, 'storage.k8s.io', 'csinodes'),
    ],
  ],
  [
    'certificate-controller',
    [
      rule('delete get list watch', 'certificates.k8s.io', 'certificatesigningrequests'),
      rule('update', 'certificates.k8s.io', 'certificatesigningrequests/approval certificatesigningrequests/status'),
      rule('approve', 'certificates.k8s.io', 'signers', 'kubernetes.io/kube-apiserver-client-kubelet'),
      rule(
        'sign',
        'certificates.k8s.io',
        'signers',
        'kubernetes.io/kube-apiserver-client kubernetes.io/kube-apiserver-client-kubelet kubernetes.io/kubelet-serving kubernetes.io/legacy-unknown',
      ),
      rule('create', 'authorization.k8s.io', 'subjectaccessreviews'),
      events,
    ],
  ],
  ['clusterrole-aggregation-controller', [rule('escalate get list patch update watch', 'rbac.authorization.k8s.io', 'clusterroles')]],
  [
    'cronjob-controller',
    [
      rule('get list update watch', 'batch', 'cronjobs'),
      rule(manage, 'batch', 'jobs'),
      ...ownerRules('batch', 'cronjobs'),
      rule('delete list watch', 'core', 'pods'),
      events,
    ],
  ],
  [
    'daemon-set-controller',
    [
      rule(read, 'apps extensions', 'daemonsets'),
      ...ownerRules('apps extensions', 'daemonsets'),
      rule('list watch', 'core', 'nodes'),
      rule('create delete list patch watch', 'core', 'pods'),
      rule('create', 'core', 'pods/binding'),
      rule(manage, 'apps', 'controllerrevisions'),
      events,
    ],
  ],
  [
    'deployment-controller',
    [
      rule('get list update watch', 'apps extensions', 'deployments'),
      ...ownerRules('apps extensions', 'deployments'),
      rule(manage, 'apps extensions', 'replicasets'),
      rule('get list update watch', 'core', 'pods'),
      events,
    ],
  ],
  [
    'device-taint-eviction-controller',
    [
      rule('delete get list watch', 'core', 'pods'),
      rule('patch update', 'core', 'pods/status'),
      ...['resourceclaims', 'resourceslices', 'deviceclasses'].map((resource) => rule(read, 'resource.k8s.io', resource)),
      events,
      ...since(
        'rolesCoverTrustTaintsAndMigration',
        rule('patch update', 'resource.k8s.io', 'devicetaintrules/status'),
        rule(read, 'resource.k8s.io', 'devicetaintrules'),
      ),
    ],
    'rolesCoverBetaDeviceFeatures',
  ],
  [
    'disruption-controller',
    [
      rule(read, 'apps extensions', 'deployments'),
      rule(read, 'apps extensions', 'replicasets'),
      rule(read, 'core', 'replicationcontrollers'),
      rule(read, 'policy', 'poddisruptionbudgets'),
      rule(read, 'apps', 'statefulsets'),
      rule('update', 'policy', 'poddisruptionbudgets/status'),
      rule('patch update', 'core', 'pods/status'),
      rule('get', '*', '*/scale'),
      events,
    ],
  ],
  [
    'endpoint-controller',
    [
      rule(read, 'core', 'pods services'),
      rule('create delete get list update watch', 'core', 'endpoints'),
      rule('create', 'core', 'endpoints/restricted'),
      events,
    ],
  ],
  [
    'endpointslice-controller',
    [
      rule(read, 'core', 'nodes pods services'),
      rule('update', 'core', 'services/finalizers'),
      rule('create delete get list update watch', 'discovery.k8s.io', 'endpointslices'),
      events,
    ],
  ],
  [
    'endpointslicemirroring-controller',
    [
      rule(read, 'core', 'endpoints services'),
      rule('update', 'core', 'services/finalizers'),
      rule('update', 'core', 'endpoints/finalizers'),
      rule('create delete get list update watch', 'discovery.k8s.io', 'endpointslices'),
      events,
    ],
  ],
  [
    'ephemeral-volume-controller',
    [
      rule(read, 'core', 'pods'),
      rule('update', 'core', 'pods/finalizers'),
      rule('create get list watch', 'core', 'persistentvolumeclaims'),
      events,
    ],
  ],
  [
    'expand-controller',
    [
      rule('get list patch update watch', 'core', 'persistentvolumes'),
      rule('patch update', 'core', 'persistentvolumeclaims/status'),
      rule(read, 'core', 'persistentvolumeclaims'),
      events,
      ...until('volumeRolesOmitServices', rule('get', 'core', 'services')),
    ],
  ],
  ['generic-garbage-collector', [rule('delete get list patch update watch', '*', '*'), events]],
  [
    'horizontal-pod-autoscaler',
    [
      rule(read, 'autoscaling', 'horizontalpodautoscalers'),
      rule('update', 'autoscaling', 'horizontalpodautoscalers/status'),
      rule('get update', '*', '*/scale'),
      rule('list watch', 'core', 'pods'),
      rule('list watch', 'metrics.k8s.io', 'pods'),
      rule(read, 'custom.metrics.k8s.io', '*'),
      rule(read, 'external.metrics.k8s.io', '*'),
      events,
    ],
  ],
  [
    'job-controller',
    [
      rule('get list patch update watch', 'batch', 'jobs'),
      ...ownerRules('batch', 'jobs'),
      rule('create delete list patch watch', 'core', 'pods'),
      events,
    ],
  ],
  [
    'kube-apiserver-serving-clustertrustbundle-publisher',
    [
      rule('attest', 'certificates.k8s.io', 'signers', 'kubernetes.io/kube-apiserver-serving'),
      rule('create delete list update watch', 'certificates.k8s.io', 'clustertrustbundles'),
      events,
    ],
    'rolesCoverTrustTaintsAndMigration',
  ],
  [
    'legacy-service-account-token-cleaner',
    [rule('get', 'core', 'configmaps', 'kube-apiserver-legacy-service-account-token-tracking'), rule('delete patch', 'core', 'secrets')],
  ],
  [
    'namespace-controller',
    [
      rule('delete get list watch', 'core', 'namespaces'),
      rule('update', 'core', 'namespaces/finalize namespaces/status'),
      rule('delete deletecollection get list watch', '*', '*'),
    ],
  ],
  [
    'node-controller',
    [
      rule('delete get list patch update watch', 'core', 'nodes'),
      rule('patch update', 'core', 'nodes/status'),
      rule('patch update', 'core', 'pods/status'),
      rule('delete get list watch', 'core', 'pods'),
      ...since('nodeControllerReadsLeases', rule(read, 'coordination.k8s.io', 'leases')),
      events,
    ],
  ],
  [
    'persistent-volume-binder',
    [
      rule('create delete get list update watch', 'core', 'persistentvolumes'),
      rule('update', 'core', 'persistentvolumes/status'),
      rule('get list update watch', 'core', 'persistentvolumeclaims'),
      rule('update', 'core', 'persistentvolumeclaims/status'),
      rule('create delete get list watch', 'core', 'pods'),
      rule(read, 'storage.k8s.io', 'storageclasses'),
      rule('list watch', 'core', 'nodes'),
      events,
      rule('watch', 'core', 'events'),
      ...until('volumeRolesOmitServices', rule('get', 'core', 'services')),
    ],
  ],
  ['pod-garbage-collector', [rule('delete list watch', 'core', 'pods'), rule(read, 'core', 'nodes'), rule('patch', 'core', 'pods/status')]],
  [
    'podcertificaterequestcleaner',
    [rule('delete get list watch', 'certificates.k8s.io', 'podcertificaterequests')],
    'rolesCoverTrustTaintsAndMigration',
  ],
  ['pv-protection-controller', [rule('get list update watch', 'core', 'persistentvolumes'), events]],
  [
    'pvc-protection-controller',
    [
      rule('get list update watch', 'core', 'persistentvolumeclaims'),
      ...since('claimProtectionWritesStatus', rule('update', 'core', 'persistentvolumeclaims/status')),
      rule(read, 'core', 'pods'),
      events,
    ],
  ],
  [
    'replicaset-controller',
    [
      rule('get list update watch', 'apps extensions', 'replicasets'),
      ...ownerRules('apps extensions', 'replicasets'),
      rule('create delete list patch watch', 'core', 'pods'),
      events,
    ],
  ],
  [
    'replication-controller',
    [
      rule('get list update watch', 'core', 'replicationcontrollers'),
      ...ownerRules('core', 'replicationcontrollers'),
      rule('create delete list patch watch', 'core', 'pods'),
      events,
    ],
  ],
  [
    'resource-claim-controller',
    [
      rule(read, 'core', 'pods'),
      rule('update', 'core', 'pods/finalizers'),
      rule('create delete get list watch', 'resource.k8s.io', 'resourceclaims'),
      rule('patch update', 'resource.k8s.io', 'resourceclaims resourceclaims/status'),
      rule('patch update', 'core', 'pods/status'),
      events,
      ...since('rolesCoverBetaDeviceFeatures', rule('patch update', 'resource.k8s.io', 'resourceclaims/binding')),
    ],
    'DynamicResourceAllocation',
  ],
  ['resourcequota-controller', [rule('list watch', '*', '*'), rule('update', 'core', 'resourcequotas/status'), events]],
  ['root-ca-cert-publisher', [rule('create update', 'core', 'configmaps'), events]],
  ['route-controller', [rule('list watch', 'core', 'nodes'), rule('patch', 'core', 'nodes/status'), events]],
  [
    'selinux-warning-controller',
    [
      events,
      rule(read, 'core', 'persistentvolumes'),
      rule(read, 'core', 'persistentvolumeclaims'),
      rule(read, 'core', 'pods'),
      rule(read, 'storage.k8s.io', 'csidrivers'),
    ],
  ],
  ['service-account-controller', [rule('create', 'core', 'serviceaccounts'), events]],
  [
    'service-cidrs-controller',
    [
      rule('get list patch update watch', 'networking.k8s.io', 'servicecidrs'),
      rule('patch update', 'networking.k8s.io', 'servicecidrs/finalizers'),
      rule('patch update', 'networking.k8s.io', 'servicecidrs/status'),
      rule(read, 'networking.k8s.io', 'ipaddresses'),
      events,
    ],
  ],
  [
    'service-controller',
    [rule(read, 'core', 'services'), rule('patch update', 'core', 'services/status'), rule('list watch', 'core', 'nodes'), events],
  ],
  [
    'statefulset-controller',
    [
      rule('list watch', 'core', 'pods'),
      rule(read, 'apps', 'statefulsets'),
      ...ownerRules('apps', 'statefulsets'),
      rule('create delete get patch update', 'core', 'pods'),
      rule(manage, 'apps', 'controllerrevisions'),
      rule('create get list watch', 'core', 'persistentvolumeclaims'),
      ...until('statefulSetRoleEndsWithEvents', events),
      rule('delete update', 'core', 'persistentvolumeclaims'),
      rule('update', 'core', 'pods/finalizers'),
      ...since('statefulSetRoleEndsWithEvents', events),
    ],
  ],
  [
    'storage-version-migrator-controller',
    [
      rule('list patch', '*', '*'),
      rule('get', 'apiextensions.k8s.io', 'customresourcedefinitions'),
      rule('patch', 'apiextensions.k8s.io', 'customresourcedefinitions/status'),
      rule('update', 'storagemigration.k8s.io', 'storageversionmigrations/status'),
    ],
    'rolesCoverTrustTaintsAndMigration',
  ],
  ['ttl-after-finished-controller', [rule('delete get list watch', 'batch', 'jobs'), events]],
  ['ttl-controller', [rule('list patch update watch', 'core', 'nodes'), events]],
  [
    'validatingadmissionpolicy-status-controller',
    [
      rule(read, 'admissionregistration.k8s.io', 'validatingadmissionpolicies'),
      rule('get patch update', 'admissionregistration.k8s.io', 'validatingadmissionpolicies/status'),
      events,
    ],
  ],
  [
    'volumeattributesclass-protection-controller',
    [
      rule(read, 'core', 'persistentvolumeclaims'),
      rule(read, 'core', 'persistentvolumes'),
      rule('get list update watch', 'storage.k8s.io', 'volumeattributesclasses'),
      events,
    ],
    'VolumeAttributesClass',
  ],
];

/** system:controller:<name> roles. */
export const controllerRoles: readonly ClusterRole[] = Object.freeze(
  rules.map(([name, list, since]) => ({ ...clusterRole(`system:controller:${name}`, list), since })),
);

export const controllerBindings: readonly ClusterRoleBinding[] = Object.freeze(
  rules.map(([name, , since]) => ({ ...clusterBinding(`system:controller:${name}`, [account('kube-system', name)]), since })),
);
