/** kubectl describe for the small kinds: service, configmap, secret, service account, roles and bindings; and of anything else. */
import { cellsOf, rowsOf } from '../policy-rules.ts';
import { StatusError, type KubeObject } from '#apimachinery';
import type { ClusterRole, ConfigMap, EndpointSlice, RoleBinding, Secret, Service, ServiceAccount } from '#api';
import { decodeBase64, decodeBase64Text } from '#stdlib';
import type { Description } from './description.ts';
import { writeEvents, type DescriptionWriter } from './writer.ts';

const TOKEN_TYPE = 'kubernetes.io/service-account-token';

/** Name, namespace, labels, annotations. */
export function writeHead(writer: DescriptionWriter, { metadata }: KubeObject, withNamespace = true): void {
  writer.line(0, `Name:\t${metadata.name}`);
  if (withNamespace) writer.line(0, `Namespace:\t${metadata.namespace ?? ''}`);
  writer.pairs('Labels', metadata.labels);
  writer.annotations(metadata.annotations);
}

/** A config map with its data. */
export const describeConfigMap: Description<ConfigMap> = (writer, object, { events, nowMs }) => {
  writeHead(writer, object);
  writer.line(0, '\nData\n====');
  for (const [key, value] of Object.entries((object.data ?? {}) as Record<string, string>).sort(([a], [b]) => (a < b ? -1 : 1)))
    writer.line(0, `${key}:\n----\n${value}\n`);
  writer.line(0, '\nBinaryData\n====');
  for (const [key, value] of Object.entries((object.binaryData ?? {}) as Record<string, string>).sort(([a], [b]) => (a < b ? -1 : 1)))
    writer.line(0, `${key}: ${decodeBase64(value).length} bytes`);
  writer.line(0, '');
  writeEvents(writer, events, nowMs);
};

/** A secret: sizes only, except for tokens. */
export const describeSecret: Description<Secret> = (writer, object) => {
  writeHead(writer, object);
  writer.line(0, `\nType:\t${object.type ?? ''}`);
  writer.line(0, '\nData\n====');
  for (const [key, value] of Object.entries((object.data ?? {}) as Record<string, string>).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const shown = key === 'token' && object.type === TOKEN_TYPE;
    writer.line(0, shown ? `${key}:\t${decodeBase64Text(value)}` : `${key}:\t${decodeBase64(value).length} bytes`);
  }
};

/** A service account. */
export const describeServiceAccount: Description<ServiceAccount> = async (writer, object, { session, events, nowMs }) => {
  const { name, namespace = '', uid } = object.metadata;
  const showsTokens = !writer.release.has('describeOmitsTokens');
  let secrets: readonly Secret[] | undefined;
  try {
    if (showsTokens)
      secrets = (await session.json<{ items: Secret[] }>({ method: 'GET', path: `/api/v1/namespaces/${namespace}/secrets` })).items;
  } catch (error) {
    // A user who may not list Secrets still gets the rest.
    if (!(error instanceof StatusError) || error.status.reason !== 'Forbidden') throw error;
  }
  writeHead(writer, object);
  const list = (label: string, references: readonly { readonly name?: string }[] = []): void => {
    if (references.length === 0) writer.line(0, `${label}:\t<none>`);
    for (const [at, { name = '' }] of references.entries()) {
      const isMissing = secrets?.every(({ metadata }) => metadata.name !== name);
      writer.line(0, `${at === 0 ? `${label}:` : ''}\t${name}${isMissing ? ' (not found)' : ''}`);
    }
  };
  const isToken = ({ type, metadata: { annotations = {} } }: Secret): boolean =>
    type === TOKEN_TYPE &&
    annotations['kubernetes.io/service-account.name'] === name &&
    annotations['kubernetes.io/service-account.uid'] === uid;
  list('Image pull secrets', object.imagePullSecrets);
  if (showsTokens) {
    list('Mountable secrets', object.secrets);
    list(
      'Tokens',
      secrets?.filter(isToken).map(({ metadata }) => metadata),
    );
  }
  writeEvents(writer, events, nowMs);
};

/** The first three ready endpoints behind a port of a Service. */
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

/** A service with its endpoints. */
export const describeService: Description<Service> = async (writer, object, { session, events, nowMs }) => {
  const { spec = {} } = object;
  const slices = await session.json<{ items: EndpointSlice[] }>({
    method: 'GET',
    path: `/apis/discovery.k8s.io/v1/namespaces/${object.metadata.namespace ?? ''}/endpointslices`,
    query: { labelSelector: `kubernetes.io/service-name=${object.metadata.name}`, limit: 500 },
  });
  writeHead(writer, object);
  const selector = Object.entries((spec.selector ?? {}) as Record<string, string>)
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(',');
  writer.line(0, `Selector:\t${selector || '<none>'}`);
  writer.line(0, `Type:\t${spec.type ?? ''}`);
  if (spec.ipFamilyPolicy) writer.line(0, `IP Family Policy:\t${spec.ipFamilyPolicy}`);
  writer.line(0, `IP Families:\t${spec.ipFamilies?.join(',') || '<none>'}`);
  writer.line(0, `IP:\t${spec.clusterIP ?? ''}`);
  writer.line(0, `IPs:\t${spec.clusterIPs?.join(',') || '<none>'}`);
  if (spec.externalIPs?.length) writer.line(0, `External IPs:\t${spec.externalIPs.join(',')}`);
  if (spec.loadBalancerIP) writer.line(0, `Desired LoadBalancer IP:\t${spec.loadBalancerIP}`);
  if (spec.externalName) writer.line(0, `External Name:\t${spec.externalName}`);
  const ingress = object.status?.loadBalancer?.ingress ?? [];
  const addresses = ingress.map(({ ip, ipMode, hostname = '' }) => (ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname));
  if (ingress.length) writer.line(0, `LoadBalancer Ingress:\t${addresses.join(', ')}`);
  for (const { name, port, protocol = 'TCP', targetPort, nodePort, appProtocol } of spec.ports ?? []) {
    writer.line(0, `Port:\t${name || '<unset>'}\t${port}/${protocol}`);
    writer.line(0, `TargetPort:\t${String(targetPort ?? port)}/${protocol}`);
    if (appProtocol && writer.release.has('describeAppProtocol')) writer.line(0, `AppProtocol:\t${appProtocol}`);
    if (nodePort) writer.line(0, `NodePort:\t${name || '<unset>'}\t${nodePort}/${protocol}`);
    writer.line(0, `Endpoints:\t${endpointsOf(slices.items, name)}`);
  }
  writer.line(0, `Session Affinity:\t${spec.sessionAffinity ?? 'None'}`);
  if (spec.externalTrafficPolicy) writer.line(0, `External Traffic Policy:\t${spec.externalTrafficPolicy}`);
  if (spec.internalTrafficPolicy) writer.line(0, `Internal Traffic Policy:\t${spec.internalTrafficPolicy}`);
  if (spec.healthCheckNodePort) writer.line(0, `HealthCheck NodePort:\t${spec.healthCheckNodePort}`);
  if (spec.loadBalancerSourceRanges?.length) writer.line(0, `LoadBalancer Source Ranges:\t${spec.loadBalancerSourceRanges.join(',')}`);
  if (spec.trafficDistribution && writer.release.has('describeTrafficDistribution'))
    writer.line(0, `Traffic Distribution:\t${spec.trafficDistribution}`);
  writeEvents(writer, events, nowMs);
};

/** A role or cluster role: one line per resource. */
export const describeRole: Description<ClusterRole> = (writer, object) => {
  writer.line(0, `Name:\t${object.metadata.name}`);
  writer.pairs('Labels', object.metadata.labels);
  writer.annotations(object.metadata.annotations);
  writer.line(0, 'PolicyRule:');
  writer.line(1, 'Resources\tNon-Resource URLs\tResource Names\tVerbs');
  writer.line(1, '---------\t-----------------\t--------------\t-----');
  for (const row of rowsOf(object.rules ?? [])) writer.line(1, cellsOf(row).join('\t'));
};

/** A role binding or cluster role binding. */
export const describeRoleBinding: Description<RoleBinding> = (writer, object) => {
  writer.line(0, `Name:\t${object.metadata.name}`);
  writer.pairs('Labels', object.metadata.labels);
  writer.annotations(object.metadata.annotations);
  writer.line(0, 'Role:');
  writer.line(1, `Kind:\t${object.roleRef.kind}`);
  writer.line(1, `Name:\t${object.roleRef.name}`);
  writer.line(0, 'Subjects:');
  writer.line(1, 'Kind\tName\tNamespace');
  writer.line(1, '----\t----\t---------');
  for (const { kind, name, namespace = '' } of object.subjects ?? []) writer.line(1, `${kind}\t${name}\t${namespace}`);
};

const ACRONYMS = ['API', 'URL', 'UID', 'OSB', 'GUID'];

/** A field's name as a label: its words apart, where it is made of letters alone. A plural of capitals comes apart as well: `URLs` is `UR Ls`. */
function heading({ release }: DescriptionWriter, key: string): string {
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

function writeFields(writer: DescriptionWriter, value: Readonly<Record<string, unknown>>, level: number): void {
  for (const key of Object.keys(value).sort()) {
    const item = value[key];
    if (Array.isArray(item)) {
      writer.line(level, `${heading(writer, key)}:`);
      for (const one of item as unknown[]) {
        if (typeof one === 'object' && one !== null && !Array.isArray(one)) writeFields(writer, one as Record<string, unknown>, level + 1);
        else writer.line(level + 1, valueText(one));
      }
    } else if (typeof item === 'object' && item !== null) {
      writer.line(level, `${heading(writer, key)}:`);
      writeFields(writer, item as Record<string, unknown>, level + 1);
    } else writer.line(level, `${heading(writer, key)}:\t${valueText(item)}`);
  }
}

/** Any other kind: metadata, then its fields by name (the generic description of kubectl). */
export const describeAnything: Description = (writer, object, { events, nowMs }) => {
  writeHead(writer, object);
  const { metadata, ...rest } = object as KubeObject & Record<string, unknown>;
  const shown = Object.fromEntries(
    Object.entries(metadata).filter(([key]) => !['name', 'namespace', 'labels', 'annotations', 'managedFields'].includes(key)),
  );
  writeFields(writer, { metadata: shown, ...rest }, 0);
  writeEvents(writer, events, nowMs);
};
