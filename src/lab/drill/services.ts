/** Which Services and Ingresses a drill visits, and which pods are behind them. Pure. */
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import type { DrillCause, DrillStart } from '#lab';
import { ingressPaths, isSystemObject, type RoutedIngress } from '#rules';
import { keyOf, type KubeObject, type PodObject } from '#diagnoses';

export type Target = DrillStart['targets'][number];

export interface Service extends KubeObject {
  readonly spec: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly externalTrafficPolicy?: string;
    readonly internalTrafficPolicy?: string;
    readonly publishNotReadyAddresses?: boolean;
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly { readonly port: number; readonly protocol?: string }[];
  };
}

export type Ingress = RoutedIngress;

export interface NetworkPolicy extends KubeObject {
  readonly spec: { readonly podSelector?: LabelSelector; readonly policyTypes?: readonly string[] };
}

export interface Routes {
  readonly services: readonly Service[];
  readonly ingresses: readonly Ingress[];
}

const INSTALLERS: readonly (string | undefined)[] = ['addon-manager', 'kubeadm', 'kube-apiserver'];

/** Whether the lab created an object. What the user has applied gets a row in the report, even if it is an add-on. */
export const isInstalledByLab = ({ metadata }: KubeObject): boolean =>
  (metadata.managedFields ?? []).some(({ manager, subresource }) => !subresource && INSTALLERS.includes(manager));

export const kindOf = ({ kind = 'Service' }: Target): string => kind;
export const nameOf = ({ namespace = 'default', name }: Target): string => `${namespace}/${name}`;
const isSameObject = (a: Target, b: Target): boolean => kindOf(a) === kindOf(b) && nameOf(a) === nameOf(b);

/** Visitors look up a name at this Service. */
export const DNS_TARGET: Target = { kind: 'Service', namespace: 'kube-system', name: 'kube-dns', port: 53, ignoresPolicies: true };
export const isDnsTarget = (target: Target): boolean => isSameObject(target, DNS_TARGET) && target.port === DNS_TARGET.port;

const isNamed = (object: KubeObject, name: string): boolean => keyOf(object) === name;

export const exists = (target: Target, { services, ingresses }: Routes): boolean =>
  [...(kindOf(target) === 'Ingress' ? ingresses : services)].some((object) => isNamed(object, nameOf(target)));

/** Returns a target for each path of an Ingress after its first. */
function furtherPathsOf(ingress: Ingress): Target[] {
  const { namespace, name } = ingress.metadata;
  const paths = new Map(ingressPaths(ingress).map((each) => [`${each.host}${each.path}`, each]));
  return [...paths.values()].slice(1).map(({ host, path }) => ({ kind: 'Ingress', namespace, name, ...(host && { host }), path }));
}

/** Returns the `visited` targets that still exist, and every other Service, Ingress and path that isn't the cluster's own. */
export function defaultTargets(visited: readonly Target[], { services, ingresses }: Routes): Target[] {
  const targetsOf = (kind: 'Service' | 'Ingress', objects: readonly KubeObject[]): Target[] =>
    objects
      .filter((object) => !isSystemObject({ kind, ...object.metadata }))
      .map(({ metadata: { namespace, name } }) => ({ kind, namespace, name }));
  const isChosen = (target: Target): boolean => visited.some((other) => isSameObject(target, other));
  // A visitor of one path doesn't stand for an Ingress's first one.
  const isCovered = (target: Target): boolean =>
    visited.some((other) => isSameObject(target, other) && (kindOf(target) === 'Service' || other.path === undefined));
  return [
    ...visited.filter((each) => exists(each, { services, ingresses })),
    ...[...targetsOf('Ingress', ingresses), ...targetsOf('Service', services)].filter((each) => !isCovered(each)),
    ...ingresses
      .filter((each) => !isSystemObject(each.metadata) || isChosen({ kind: 'Ingress', ...each.metadata }))
      .flatMap(furtherPathsOf),
  ];
}

/** Returns the target's Service, or the Services that its Ingress routes to. */
export function servicesOf(target: Target, { services, ingresses }: Routes): Service[] {
  if (kindOf(target) === 'Service') return services.filter((service) => isNamed(service, nameOf(target)));
  const ingress = ingresses.find((each) => isNamed(each, nameOf(target)));
  const paths = ingress ? ingressPaths(ingress) : [];
  const own = paths.filter(({ host, path }) => path === target.path && host === target.host);
  return (own.length > 0 ? own : paths).flatMap(({ backend: { service } }) =>
    service ? services.filter((each) => isNamed(each, nameOf({ ...target, name: service.name }))) : [],
  );
}

export function selects({ metadata, spec }: Service, pod: { readonly metadata: Partial<PodObject['metadata']> }): boolean {
  if (metadata.namespace !== pod.metadata.namespace) return false;
  const pairs = Object.entries(spec.selector ?? {});
  return pairs.length > 0 && pairs.every(([key, value]) => pod.metadata.labels?.[key] === value);
}

/** Returns the names of the policies that restrict traffic to any of `pods`. */
export function policiesFor(pods: readonly PodObject[], policies: readonly NetworkPolicy[]): string[] {
  const restricts = ({ metadata, spec }: NetworkPolicy, pod: PodObject): boolean =>
    metadata.namespace === pod.metadata.namespace &&
    spec.policyTypes?.includes('Ingress') === true &&
    selectorFromLabelSelector(spec.podSelector ?? {}).matches(pod.metadata.labels);
  return policies.filter((policy) => pods.some((pod) => restricts(policy, pod))).map(({ metadata }) => metadata.name);
}

/** Whether members find each other through it. Any other Service that lists unready pods sends requests to them. */
export const isPeerService = ({ spec }: Service): boolean => spec.publishNotReadyAddresses === true && spec.clusterIP === 'None';

export const tcpPortsOf = ({ spec }: Service): number[] =>
  (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP').map(({ port }) => port);

export interface Scalable extends KubeObject {
  readonly spec: {
    readonly replicas?: number;
    readonly strategy?: { readonly type?: string };
    readonly template: { readonly metadata?: Pick<KubeObject['metadata'], 'labels'> };
  };
  /** Only a DaemonSet has this. */
  readonly status?: { readonly desiredNumberScheduled?: number };
}

export interface Autoscaler extends KubeObject {
  readonly spec: {
    readonly scaleTargetRef: { readonly kind: string; readonly name: string };
    readonly minReplicas?: number;
    readonly maxReplicas: number;
  };
}

export type Controller = Scalable & { readonly kind: string };

/** Says why a Service isn't meant to serve visitors, if that's so. */
export function whyNotVisitable(service: Service, workloads: readonly Scalable[], pods: readonly PodObject[]): DrillCause | undefined {
  const { type, selector = {} } = service.spec;
  if (type === 'ExternalName') return 'externalName';
  if (Object.keys(selector).length === 0) return 'noSelector';
  if (tcpPortsOf(service).length === 0) return 'noTcpPort';
  const behind = workloads.filter(({ metadata: { namespace }, spec }) =>
    selects(service, { metadata: { namespace, labels: spec.template.metadata?.labels } }),
  );
  const hasPods = pods.some((pod) => selects(service, pod) && !pod.metadata.deletionTimestamp);
  return !hasPods && behind.length > 0 && behind.every(({ spec }) => spec.replicas === 0) ? 'scaledToZero' : undefined;
}
