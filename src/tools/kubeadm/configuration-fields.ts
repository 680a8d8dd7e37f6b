/** The fields of kubeadm's configuration documents, to find misspelled names, values of the wrong type, and fields that the lab ignores. */
import { quoteGo, tryParseDuration } from '#stdlib';
import { CommandError } from './command-error.ts';

/** The expected type of a field. `arguments` is a list of names and values in v1beta4, and a map in v1beta3. `opaque` isn't checked. */
type Shape = 'bool' | 'int32' | 'string' | 'duration' | 'arguments' | 'opaque' | readonly [Shape] | { readonly [field: string]: Shape };
type Fields = Readonly<Record<string, Shape>>;

const fieldsOf = (shape: Shape, names: string): Fields => Object.fromEntries(names.split(' ').map((name) => [name, shape]));

const STRINGS: Shape = ['string'];
const WORKFLOW: Fields = { dryRun: 'bool', skipPhases: STRINGS, patches: { directory: 'string' } };
const PULLING: Fields = { imagePullPolicy: 'string', imagePullSerial: 'bool' };
const IMAGE = fieldsOf('string', 'imageRepository imageTag');
const PROCESS: Fields = { extraArgs: 'arguments', extraEnvs: [{ name: 'string', value: 'string', valueFrom: 'opaque' }] };
const COMPONENT: Fields = { ...PROCESS, extraVolumes: [{ ...fieldsOf('string', 'hostPath mountPath name pathType'), readOnly: 'bool' }] };

const timeouts = fieldsOf(
  'duration',
  'controlPlaneComponentHealthCheck discovery etcdAPICall kubeletHealthCheck kubernetesAPICall tlsBootstrap upgradeManifests',
);
const localAPIEndpoint: Fields = { advertiseAddress: 'string', bindPort: 'int32' };
const nodeRegistration: Fields = {
  ...PULLING,
  ...fieldsOf('string', 'criSocket name'),
  ignorePreflightErrors: STRINGS,
  kubeletExtraArgs: 'arguments',
  taints: [fieldsOf('string', 'effect key timeAdded value')],
};
const upgrade: Fields = {
  ...WORKFLOW,
  ...PULLING,
  ...fieldsOf('bool', 'allowExperimentalUpgrades allowRCUpgrades certificateRenewal etcdUpgrade forceUpgrade printConfig'),
  ignorePreflightErrors: STRINGS,
  kubernetesVersion: 'string',
};

const KINDS: Readonly<Record<string, Fields>> = {
  ClusterConfiguration: {
    ...fieldsOf('string', 'certificatesDir clusterName controlPlaneEndpoint encryptionAlgorithm imageRepository kubernetesVersion'),
    ...fieldsOf('duration', 'caCertificateValidityPeriod certificateValidityPeriod'),
    apiServer: { ...COMPONENT, certSANs: STRINGS, timeoutForControlPlane: 'duration' },
    controllerManager: COMPONENT,
    dns: { ...IMAGE, disabled: 'bool' },
    etcd: {
      local: { ...IMAGE, ...PROCESS, dataDir: 'string', peerCertSANs: STRINGS, serverCertSANs: STRINGS },
      external: { ...fieldsOf('string', 'caFile certFile keyFile'), endpoints: STRINGS },
    },
    featureGates: 'opaque',
    networking: fieldsOf('string', 'dnsDomain podSubnet serviceSubnet'),
    proxy: { disabled: 'bool' },
    scheduler: COMPONENT,
  },
  InitConfiguration: {
    ...WORKFLOW,
    bootstrapTokens: [{ ...fieldsOf('string', 'description expires token'), groups: STRINGS, ttl: 'duration', usages: STRINGS }],
    certificateKey: 'string',
    localAPIEndpoint,
    nodeRegistration,
    timeouts,
  },
  JoinConfiguration: {
    ...WORKFLOW,
    caCertPath: 'string',
    controlPlane: { certificateKey: 'string', localAPIEndpoint },
    discovery: {
      bootstrapToken: { ...fieldsOf('string', 'apiServerEndpoint token'), caCertHashes: STRINGS, unsafeSkipCAVerification: 'bool' },
      file: { kubeConfigPath: 'string' },
      timeout: 'duration',
      tlsBootstrapToken: 'string',
    },
    nodeRegistration,
    timeouts,
  },
  ResetConfiguration: {
    ...fieldsOf('bool', 'cleanupTmpDir dryRun force'),
    ...fieldsOf('string', 'certificatesDir criSocket'),
    ...fieldsOf(STRINGS, 'ignorePreflightErrors skipPhases unmountFlags'),
    timeouts,
  },
  UpgradeConfiguration: {
    apply: upgrade,
    diff: { contextLines: 'int32', kubernetesVersion: 'string' },
    node: upgrade,
    plan: upgrade,
    timeouts,
  },
};

/** The paths of valid fields that the lab doesn't act on. */
const IGNORED: readonly string[] = ['featureGates', 'unmountFlags'];

/** The paths of a document's fields that kubeadm doesn't know, and of those that have no effect in the lab. */
export interface FieldReport {
  readonly unknown: string[];
  readonly ignored: string[];
}

interface Walk extends FieldReport {
  readonly kind: string;
  readonly version: string;
}

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

const jsonTypeOf = (value: unknown): string => (Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value);

const isEmpty = (value: unknown): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0);

/** Whether the lab ignores a field's value. That includes `ECDSA-P384`, because the lab's only elliptic curve is P-256. */
const hasNoEffect = (path: string, value: unknown): boolean =>
  path === 'encryptionAlgorithm' ? value === 'ECDSA-P384' : IGNORED.includes(path) && !isEmpty(value);

export const decodingError = (kind: string, version: string, cause: string): string =>
  `error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"${version}", Kind:"${kind}"}: ${cause}`;

export const unknownFieldsCause = (paths: readonly string[]): string =>
  `strict decoding error: ${paths.map((path) => `unknown field ${quoteGo(path)}`).join(', ')}`;

function checkValue(walk: Walk, path: string, value: unknown, shape: Shape): void {
  if (value === null || shape === 'opaque') return;
  const refuse = (cause: string): CommandError => new CommandError(decodingError(walk.kind, walk.version, cause));
  const expect = (jsonType: string, goType: string): void => {
    if (jsonTypeOf(value) !== jsonType)
      throw refuse(`json: cannot unmarshal ${jsonTypeOf(value)} into Go struct field ${walk.kind}.${path} of type ${goType}`);
  };
  if (shape === 'arguments' && walk.version === 'v1beta3') return expect('object', 'map[string]string');
  if (shape === 'arguments') {
    expect('array', '[]v1beta4.Arg');
    return checkValue(walk, path, value, [fieldsOf('string', 'name value')]);
  }
  if (shape === 'duration') {
    expect('string', 'string');
    if (tryParseDuration(value as string) === undefined) throw refuse(`time: invalid duration ${quoteGo(value as string)}`);
    return;
  }
  if (typeof shape === 'string') return expect(shape === 'int32' ? 'number' : shape, shape);
  if (isList(shape)) {
    expect('array', shape[0] === 'string' ? '[]string' : '[]struct');
    for (const item of value as unknown[]) checkValue(walk, path, item, shape[0]);
    return;
  }
  expect('object', 'struct');
  for (const [name, inner] of Object.entries(value as object)) {
    const innerPath = path === '' ? name : `${path}.${name}`;
    if (Object.hasOwn(shape, name)) checkValue(walk, innerPath, inner, shape[name]!);
    else walk.unknown.push(innerPath);
    if (Object.hasOwn(shape, name) && hasNoEffect(innerPath, inner)) walk.ignored.push(innerPath);
  }
}

/** Checks a document of kubeadm's own API group. Throws CommandError for a value of the wrong type. */
export function checkFields(kind: string, version: string, document: object): FieldReport {
  const walk: Walk = { kind, version, unknown: [], ignored: [] };
  if (Object.hasOwn(KINDS, kind)) checkValue(walk, '', document, { ...KINDS[kind], apiVersion: 'string', kind: 'string' });
  return walk;
}
