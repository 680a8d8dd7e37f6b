/** The names that kubectl accepts for the kinds of objects. */

/** The cluster-scoped kinds, each followed by its short names after commas. */
const CLUSTER_WIDE = `Namespace,ns Node,no PersistentVolume,pv ClusterRole ClusterRoleBinding CertificateSigningRequest,csr StorageClass,sc
  PriorityClass,pc IngressClass GatewayClass,gc RuntimeClass CustomResourceDefinition,crd,crds APIService`;
const NAMESPACED = `Pod,po Service,svc Endpoints,ep ConfigMap,cm Secret ServiceAccount,sa Event,ev PersistentVolumeClaim,pvc Lease Role
  ResourceQuota,quota LimitRange,limits Deployment,deploy ReplicaSet,rs StatefulSet,sts DaemonSet,ds Job CronJob,cj EndpointSlice RoleBinding
  NetworkPolicy,netpol Ingress,ing PodDisruptionBudget,pdb HorizontalPodAutoscaler,hpa Gateway,gtw HTTPRoute`;

const pluralOf = (word: string): string =>
  word.endsWith('ss') ? `${word}es` : word.endsWith('s') ? word : `${word.replace(/(?<![aeiou])y$/, 'ie')}s`;

const KINDS = [CLUSTER_WIDE, NAMESPACED].flatMap((list) =>
  list.split(/\s+/).map((entry) => {
    const names = entry.toLowerCase().split(',');
    const resource = pluralOf(names[0]!);
    return { kind: entry.split(',')[0]!, resource, names: [...names, resource], isClusterWide: list === CLUSTER_WIDE };
  }),
);

export const KIND_NAMES = KINDS.flatMap(({ names }) => names);

/** Returns `deployments` for `deploy`, `Deployment` or `deployments.apps`. */
export function resourceOf(word: string): string {
  const name = word.toLowerCase().split('.')[0]!;
  const known = KINDS.find(({ names }) => names.includes(name));
  return known?.resource ?? (KIND_NAMES.includes(pluralOf(name)) ? name : pluralOf(name));
}

/** Returns `Deployment` for `deployments`. An unknown resource, such as a custom one, is returned unchanged. */
export const kindOf = (resource: string): string => KINDS.find((each) => each.resource === resource)?.kind ?? resource;

export const isClusterWide = (resource: string): boolean => KINDS.some((each) => each.resource === resource && each.isClusterWide);
