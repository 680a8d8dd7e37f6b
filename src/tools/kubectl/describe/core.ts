/** `kubectl describe` for Services, ConfigMaps, Secrets, ServiceAccounts and RBAC objects, and the generic fallback for other kinds. */
import { cellsOf, rowsOf } from '../policy-rules.ts';
import { StatusError } from '#apimachinery';
import type { ClusterRole, ConfigMap, EndpointSlice, RoleBinding, Secret, Service, ServiceAccount } from '#api';
import { decodeBase64, decodeBase64Text, isObject } from '#stdlib';
import type { Release } from '#releases';
import type { Description } from './description.ts';
import { clusterHead, commaList, inlinePairs, namespacedHead, sortedEntries } from './fields.ts';
import { field, header, row, section, stacked, type Outline } from './outline.ts';

const TOKEN_TYPE = 'kubernetes.io/service-account-token';

const banner = (title: string): Outline => ['', title, '===='];
const sizeText = (base64: string): string => `${decodeBase64(base64).length} bytes`;

export const describeConfigMap: Description<ConfigMap> = ({ metadata, data, binaryData }) => [
  namespacedHead(metadata),
  banner('Data'),
  sortedEntries(data).map(([key, value]) => [`${key}:`, '----', value, '']),
  banner('BinaryData'),
  sortedEntries(binaryData).map(([key, value]) => `${key}: ${sizeText(value)}`),
  '',
];

/** Describes a Secret. It shows only the size of each value, except for a service account token. */
export const describeSecret: Description<Secret> = ({ metadata, type, data }) => [
  namespacedHead(metadata),
  '',
  { Type: type },
  banner('Data'),
  sortedEntries(data).map(([key, value]) => field(key, key === 'token' && type === TOKEN_TYPE ? decodeBase64Text(value) : sizeText(value))),
];

export const describeServiceAccount: Description<ServiceAccount> = async (object, { session }) => {
  const { name, namespace = '', uid } = object.metadata;
  const showsTokens = !session.release.has('describeOmitsTokens');
  let secrets: readonly Secret[] | undefined;
  try {
    if (showsTokens)
      secrets = (await session.json<{ items: Secret[] }>({ method: 'GET', path: `/api/v1/namespaces/${namespace}/secrets` })).items;
  } catch (error) {
    // Ignore Forbidden, so that a user who can't list Secrets still sees the rest of the description.
    if (!(error instanceof StatusError) || error.status.reason !== 'Forbidden') throw error;
  }
  const referenceText = ({ name = '' }: { readonly name?: string }): string =>
    secrets?.every(({ metadata }) => metadata.name !== name) ? `${name} (not found)` : name;
  const isToken = ({ type, metadata: { annotations = {} } }: Secret): boolean =>
    type === TOKEN_TYPE &&
    annotations['kubernetes.io/service-account.name'] === name &&
    annotations['kubernetes.io/service-account.uid'] === uid;
  return {
    ...namespacedHead(object.metadata),
    'Image pull secrets': stacked(object.imagePullSecrets?.map(referenceText)),
    ...(showsTokens && {
      'Mountable secrets': stacked(object.secrets?.map(referenceText)),
      Tokens: stacked(secrets?.filter(isToken).map(({ metadata }) => metadata.name)),
    }),
  };
};

/** Formats the ready endpoints of one Service port: the first three, and then `+ N more...`. */
export function endpointsOf(slices: readonly EndpointSlice[], portName = ''): string {
  if (slices.length === 0) return '<none>';
  const found = slices.flatMap(({ ports, endpoints }) => {
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).map(({ addresses }) => addresses[0] ?? '');
    if (!ports?.length) return ready;
    const port = ports.find(({ name }) => (name ?? '') === portName);
    return port ? ready.map((address) => `${address.includes(':') ? `[${address}]` : address}:${port.port ?? ''}`) : [];
  });
  return `${found.slice(0, 3).join(',')}${found.length > 3 ? ` + ${found.length - 3} more...` : ''}`;
}

export const describeService: Description<Service> = async (object, { session }) => {
  const { spec = {} } = object;
  const slices = await session.json<{ items: EndpointSlice[] }>({
    method: 'GET',
    path: `/apis/discovery.k8s.io/v1/namespaces/${object.metadata.namespace ?? ''}/endpointslices`,
    query: { labelSelector: `kubernetes.io/service-name=${object.metadata.name}`, limit: 500 },
  });
  return [
    {
      ...namespacedHead(object.metadata),
      Selector: inlinePairs(spec.selector),
      Type: spec.type,
      'IP Family Policy?': spec.ipFamilyPolicy,
      'IP Families': commaList(spec.ipFamilies),
      IP: spec.clusterIP,
      IPs: commaList(spec.clusterIPs),
      'External IPs?': spec.externalIPs?.join(','),
      'Desired LoadBalancer IP?': spec.loadBalancerIP,
      'External Name?': spec.externalName,
    },
    !!object.status?.loadBalancer?.ingress?.length && {
      'LoadBalancer Ingress': object.status.loadBalancer.ingress
        .map(({ ip, ipMode, hostname }) => (ip && ipMode ? `${ip} (${ipMode})` : ip || hostname))
        .join(', '),
    },
    spec.ports?.map(({ name, port, protocol = 'TCP', targetPort, nodePort, appProtocol }) => ({
      Port: row(name || '<unset>', `${port}/${protocol}`),
      TargetPort: `${targetPort ?? port}/${protocol}`,
      'AppProtocol?': session.release.has('describeAppProtocol') && appProtocol,
      'NodePort?': nodePort && row(name || '<unset>', `${nodePort}/${protocol}`),
      Endpoints: endpointsOf(slices.items, name),
    })),
    {
      'Session Affinity': spec.sessionAffinity ?? 'None',
      'External Traffic Policy?': spec.externalTrafficPolicy,
      'Internal Traffic Policy?': spec.internalTrafficPolicy,
      'HealthCheck NodePort?': spec.healthCheckNodePort,
      'LoadBalancer Source Ranges?': spec.loadBalancerSourceRanges?.join(','),
      'Traffic Distribution?': session.release.has('describeTrafficDistribution') && spec.trafficDistribution,
    },
  ];
};

/** Describes a Role or ClusterRole, with one table row per resource. */
export const describeRole: Description<ClusterRole> = ({ metadata, rules }) => ({
  ...clusterHead(metadata),
  PolicyRule: [
    header(['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs']),
    rowsOf(rules ?? []).map((rule) => row(...cellsOf(rule))),
  ],
});

/** Describes a RoleBinding or ClusterRoleBinding. */
export const describeRoleBinding: Description<RoleBinding> = ({ metadata, roleRef, subjects }) => ({
  ...clusterHead(metadata),
  Role: { Kind: roleRef.kind, Name: roleRef.name },
  Subjects: [header(['Kind', 'Name', 'Namespace']), subjects?.map(({ kind, name, namespace }) => row(kind, name, namespace))],
});

const ACRONYMS = ['API', 'URL', 'UID', 'OSB', 'GUID'];

/** Splits a camelCase field name into a heading. In older releases, a plural acronym splits too: `URLs` becomes `UR Ls`. */
function heading(release: Release, key: string): string {
  if (!/^[\p{L}-]+$/u.test(key)) return key;
  const joins = release.has('describeJoinsCapitals');
  const words = key.match(joins ? /[A-Z]{3,}[a-z]+|[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-+/g : /[A-Z]+(?![a-z])|[A-Z][a-z]+|[a-z]+|-+/g) ?? [key];
  return words
    .map((word) => (release.has('describeTitleCase') && !joins ? word.toLowerCase() : word))
    .map((word) => (ACRONYMS.includes(word.toUpperCase()) ? word.toUpperCase() : word.charAt(0).toUpperCase() + word.slice(1)))
    .join(' ');
}

/** A value as Go prints it with `%v`. */
function valueText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(' ')}]`;
  if (typeof value !== 'object') return String(value as string);
  if (value === null) return '<nil>';
  const fields = Object.entries(value).map(([key, inner]) => `${key}:${valueText(inner)}`);
  return `map[${fields.sort().join(' ')}]`;
}

/** Converts arbitrary JSON to an outline. A list's items are printed without a separator, and a nested list goes on one line. */
function jsonOutline(value: unknown, release: Release): Outline {
  if (!isObject(value)) return valueText(value);
  return sortedEntries(value as Record<string, unknown>).map(([key, inner]) => {
    const body = [inner].flat().map((item) => jsonOutline(item, release));
    return typeof inner === 'object' && inner ? section(heading(release, key), body) : field(heading(release, key), valueText(inner));
  });
}

/** The generic description for any other kind: its metadata, and then its fields sorted by name. */
export const describeAnything: Description = ({ metadata, ...rest }, { session }) => {
  const shown = Object.fromEntries(
    Object.entries(metadata).filter(([key]) => !['name', 'namespace', 'labels', 'annotations', 'managedFields'].includes(key)),
  );
  return [namespacedHead(metadata), jsonOutline({ metadata: shown, ...rest }, session.release)];
};
