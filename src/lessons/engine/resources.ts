/** The built-in API resources that a check's expression can name. */

/** The API path that lists each resource across all namespaces, by plural. */
export const RESOURCES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '/api/v1': [
      ...['namespaces', 'nodes', 'pods', 'services', 'endpoints', 'configmaps', 'secrets', 'serviceaccounts', 'events'],
      ...['persistentvolumeclaims', 'persistentvolumes', 'resourcequotas', 'limitranges'],
    ],
    '/apis/apps/v1': ['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'controllerrevisions'],
    '/apis/batch/v1': ['jobs', 'cronjobs'],
    '/apis/discovery.k8s.io/v1': ['endpointslices'],
    '/apis/networking.k8s.io/v1': ['networkpolicies', 'ingresses', 'ingressclasses'],
    '/apis/coordination.k8s.io/v1': ['leases'],
    '/apis/rbac.authorization.k8s.io/v1': ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'],
    '/apis/certificates.k8s.io/v1': ['certificatesigningrequests'],
    '/apis/policy/v1': ['poddisruptionbudgets'],
    '/apis/autoscaling/v2': ['horizontalpodautoscalers'],
    '/apis/scheduling.k8s.io/v1': ['priorityclasses'],
    '/apis/storage.k8s.io/v1': ['storageclasses', 'csidrivers', 'volumeattachments'],
    '/apis/node.k8s.io/v1': ['runtimeclasses'],
    '/apis/apiextensions.k8s.io/v1': ['customresourcedefinitions'],
    '/apis/apiregistration.k8s.io/v1': ['apiservices'],
  }).flatMap(([root, plurals]) => plurals.map((plural) => [plural, `${root}/${plural}`] as const)),
);
