/** A cluster's PKI, as kubeadm's certs phase creates it: three CAs, the service account key, and each machine's certificates. */
import type { Certificate, CertificateTemplate, Crypto, Files, Identity, PrivateKey, Process } from '#host';
import { isDottedQuad, memoize } from '#stdlib';
import { addressInSubnet, clusterRelease, type ClusterConfiguration, type GeneratedFile, type NodeConfiguration } from './configuration.ts';

export const PKI_DIRECTORY = '/etc/kubernetes/pki';
/** The path, without `.crt` or `.key`, of the kubelet credentials that the lab signs for a new worker node before it boots. */
export const PRESIGNED_CREDENTIALS = '/var/lib/cloud/data/kubelet-client';

/** The user name with which the API server calls the kubelets. */
export const KUBELET_CLIENT = 'kube-apiserver-kubelet-client';

/** How long certificates and CAs are valid by default. */
export const VALIDITY_MS = 365 * 24 * 60 * 60 * 1000;
export const CA_VALIDITY_MS = 10 * VALIDITY_MS;
/** Certificates are backdated so that they're also valid on a machine whose clock is behind. */
const BACKDATE_MS = 5 * 60 * 1000;

export interface Authority {
  readonly certificate: Certificate;
  readonly key: PrivateKey;
}

/** The CAs and the service account key, which all control plane nodes share. */
export interface ClusterPki {
  readonly ca: Authority;
  readonly frontProxyCa: Authority;
  readonly etcdCa: Authority;
  readonly serviceAccountKey: PrivateKey;
  /** Generates a missing RSA key, such as `etcd/ca` or `sa`, in advance, so that its first use doesn't block the simulated machine. */
  readonly prepare?: (process: Process, name: string) => Promise<void>;
}

/** The cluster's CA certificate, without its private key. */
export interface KnownCa {
  readonly ca: Pick<Authority, 'certificate'>;
}

/**
 * A Crypto that generates a single key, which every call to `generateKey` returns. RSA keys are slow to generate, so `prepare` does that in
 * advance without blocking the machine.
 */
type OneKeyCrypto = Crypto & { readonly prepare: Prepare };
type Prepare = NonNullable<GeneratedFile['prepare']>;

/** Creates a OneKeyCrypto whose key uses the cluster's `encryptionAlgorithm`. */
export function oneKeyCrypto(crypto: Crypto, { encryptionAlgorithm = '' }: ClusterConfiguration): OneKeyCrypto {
  const bits = Number(/^RSA-(\d+)$/.exec(encryptionAlgorithm)?.[1] ?? 0);
  let key: PrivateKey | undefined;
  return {
    ...crypto,
    generateKey: () => (key ??= bits ? crypto.generateRsaKey(bits) : crypto.generateKey()),
    async prepare(process) {
      if (bits) key ??= await crypto.generateRsaKeyInTurns(bits, () => process.yield());
    },
  };
}

/** Returns a Crypto whose `generateKey` returns a key that was generated in advance. */
export async function prepareKey(process: Process, cluster: ClusterConfiguration): Promise<Crypto> {
  const generator = oneKeyCrypto(process.crypto, cluster);
  await generator.prepare(process);
  return generator;
}

const once = <T>(make: () => T): (() => T) => memoize<void, T>(make);

/**
 * Returns a file whose content is created when it's first read. RSA keys are slow to generate, and a phase writes only some of the files.
 */
export function lazyFile(path: string, mode: number, make: () => string, prepare?: Prepare): GeneratedFile {
  const content = once(make);
  return {
    path,
    mode,
    prepare,
    get content() {
      return content();
    },
  };
}

/** Returns authorities that are each created on first use. */
function lazyPki(authority: (name: string, commonName: string) => Authority, key: () => PrivateKey): ClusterPki {
  const ca = once(() => authority('ca', 'kubernetes'));
  const frontProxyCa = once(() => authority('front-proxy-ca', 'front-proxy-ca'));
  const etcdCa = once(() => authority('etcd/ca', 'etcd-ca'));
  const serviceAccountKey = once(key);
  return {
    get ca() {
      return ca();
    },
    get frontProxyCa() {
      return frontProxyCa();
    },
    get etcdCa() {
      return etcdCa();
    },
    get serviceAccountKey() {
      return serviceAccountKey();
    },
  };
}

/** Creates a self-signed CA. */
export function createAuthority(crypto: Crypto, nowMs: number, commonName: string, validityMs = CA_VALIDITY_MS): Authority {
  const key = crypto.generateKey();
  const template: CertificateTemplate = {
    subject: { commonName, organizations: [] },
    notBeforeMs: nowMs - BACKDATE_MS,
    notAfterMs: nowMs + validityMs,
    isCa: true,
    dnsNames: [commonName],
  };
  return { certificate: crypto.issueCertificate(template, key.publicKey, key), key };
}

/**
 * Derives a new cluster's authorities from a seed. Each one has its own random stream (`cryptoOf`) and is created on first use,
 * because a machine that only trusts the API server's CA doesn't need the others.
 */
export function derivedClusterPki(cryptoOf: (part: string) => Crypto, nowMs: number): ClusterPki {
  return lazyPki(
    (name, commonName) => createAuthority(cryptoOf(name.replace('/', '-')), nowMs, commonName),
    () => cryptoOf('sa').generateKey(),
  );
}

export interface CertificateRequest {
  readonly commonName: string;
  readonly organizations?: readonly string[];
  readonly usages: readonly ('client auth' | 'server auth')[];
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
}

/** Generates a key and issues a certificate for it, valid for one year by default. */
export function issue(
  crypto: Crypto,
  nowMs: number,
  authority: Authority,
  request: CertificateRequest,
  validityMs = VALIDITY_MS,
): Identity {
  const key = crypto.generateKey();
  const { commonName, organizations = [], ...rest } = request;
  const template: CertificateTemplate = {
    subject: { commonName, organizations },
    notBeforeMs: nowMs - BACKDATE_MS,
    notAfterMs: nowMs + validityMs,
    ...rest,
  };
  return { chain: [crypto.issueCertificate(template, key.publicKey, authority.key, authority.certificate)], key };
}

const file = (name: string, make: () => string, mode: number, prepare?: Prepare): GeneratedFile =>
  lazyFile(`${PKI_DIRECTORY}/${name}`, mode, make, prepare);
const pair = (crypto: Crypto, name: string, identity: () => Identity, prepare: Prepare): GeneratedFile[] => [
  file(`${name}.crt`, () => crypto.certificatesToPem(identity().chain), 0o644, prepare),
  file(`${name}.key`, () => crypto.keyToPem(identity().key), 0o600, prepare),
];

/** Returns the files that control plane nodes share (kubeadm's upload-certs). With external etcd, the etcd CA's key is omitted. */
export function sharedPkiFiles(crypto: Crypto, pki: ClusterPki, withEtcdKey: boolean): GeneratedFile[] {
  const preparing =
    (name: string): Prepare =>
    async (process) =>
      pki.prepare?.(process, name);
  const authorityFiles = (name: string, authority: () => Authority): GeneratedFile[] =>
    pair(crypto, name, () => ({ chain: [authority().certificate], key: authority().key }), preparing(name));
  return [
    ...authorityFiles('ca', () => pki.ca),
    ...authorityFiles('front-proxy-ca', () => pki.frontProxyCa),
    ...(withEtcdKey
      ? authorityFiles('etcd/ca', () => pki.etcdCa)
      : [file('etcd/ca.crt', () => crypto.certificatesToPem([pki.etcdCa.certificate]), 0o644)]),
    file('sa.key', () => crypto.keyToPem(pki.serviceAccountKey), 0o600, preparing('sa')),
    file('sa.pub', () => crypto.publicKeyToPem(pki.serviceAccountKey.publicKey), 0o600, preparing('sa')),
  ];
}

/** Names and addresses of an API server's certificate. */
function apiServerNames(cluster: ClusterConfiguration, node: NodeConfiguration): { dnsNames: string[]; ipAddresses: string[] } {
  const endpoint = cluster.controlPlaneEndpoint.split(':')[0]!;
  const names = [
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
    `kubernetes.default.svc.${cluster.dnsDomain}`,
    node.name,
    ...cluster.certSANs,
    ...(endpoint ? [endpoint] : []),
  ];
  return alternativeNames(names, [addressInSubnet(cluster.serviceSubnet, 1), node.address]);
}

function alternativeNames(names: readonly string[], addresses: readonly string[]) {
  return {
    dnsNames: [...new Set(names.filter((name) => !isDottedQuad(name)))],
    ipAddresses: [...new Set([...addresses, ...names.filter(isDottedQuad)])],
  };
}

/** A certificate's path under the PKI directory (without the extension), its signing CA and its request. */
type PlannedCertificate = readonly [name: string, authority: 'ca' | 'frontProxyCa' | 'etcdCa', request: CertificateRequest];

const client = (commonName: string, ...organizations: string[]): CertificateRequest => ({
  commonName,
  organizations,
  usages: ['client auth'],
});

export const apiServerRequests = (cluster: ClusterConfiguration, node: NodeConfiguration): PlannedCertificate[] => [
  ['apiserver', 'ca', { commonName: 'kube-apiserver', usages: ['server auth'], ...apiServerNames(cluster, node) }],
  [
    'apiserver-kubelet-client',
    'ca',
    clusterRelease(cluster).has('kubeadmBindsKubeletClient') ? client(KUBELET_CLIENT) : client(KUBELET_CLIENT, 'kubeadm:cluster-admins'),
  ],
  ['front-proxy-client', 'frontProxyCa', client('front-proxy-client')],
  ['apiserver-etcd-client', 'etcdCa', client('kube-apiserver-etcd-client')],
];

export function etcdRequests({ extras }: ClusterConfiguration, { name, address }: NodeConfiguration): PlannedCertificate[] {
  const member = (more: readonly string[] = []): CertificateRequest => ({
    commonName: name,
    usages: ['server auth', 'client auth'],
    ...alternativeNames([name, 'localhost', ...more], [address, '127.0.0.1']),
  });
  return [
    ['etcd/server', 'etcdCa', member(extras?.['etcd']?.serverCertSANs)],
    ['etcd/peer', 'etcdCa', member(extras?.['etcd']?.peerCertSANs)],
    ['etcd/healthcheck-client', 'etcdCa', client('kube-etcd-healthcheck-client')],
  ];
}

const certificateFilesFor =
  (plan: typeof apiServerRequests) =>
  (crypto: Crypto, nowMs: number, pki: ClusterPki, cluster: ClusterConfiguration, node: NodeConfiguration): GeneratedFile[] =>
    plan(cluster, node).flatMap(([name, authority, request]) => {
      const generator = oneKeyCrypto(crypto, cluster);
      const identity = once(() => issue(generator, nowMs, pki[authority], request, cluster.certificateValidityMs));
      return pair(crypto, name, identity, generator.prepare);
    });

/** The certificates of a control plane's API server. */
export const controlPlaneCertificates = certificateFilesFor(apiServerRequests);

/** The certificates of an etcd member's host. */
export const etcdCertificates = certificateFilesFor(etcdRequests);

/**
 * Whether a CA is external: this machine has its certificate but not its key. An example is etcd's CA on a control plane node with external
 * etcd.
 */
export const isExternalCa = (files: Files, name: string): boolean =>
  files.stat(`${PKI_DIRECTORY}/${name}.crt`) !== undefined && !files.stat(`${PKI_DIRECTORY}/${name}.key`);

/** Turns off CSR signing in the controller manager if this node doesn't have the CA's key. */
export function withoutSignerIfExternalCa(files: Files, cluster: ClusterConfiguration): ClusterConfiguration {
  if (!isExternalCa(files, 'ca')) return cluster;
  const controllerManager = { 'cluster-signing-cert-file': '', 'cluster-signing-key-file': '', ...cluster.extraArgs?.controllerManager };
  return { ...cluster, extraArgs: { ...cluster.extraArgs, controllerManager } };
}

/** Reads the cluster's CA certificate. Throws FileError if it's missing. */
export const readCa = (files: Files, crypto: Crypto): Certificate =>
  crypto.certificatesFromPem(files.readText(`${PKI_DIRECTORY}/ca.crt`))[0]!;

/** Reads a CA's certificate and key. `name` is `ca`, `front-proxy-ca` or `etcd/ca`. Throws FileError if a file is missing. */
export const readAuthority = (files: Files, crypto: Crypto, name: string): Authority => ({
  certificate: crypto.certificatesFromPem(files.readText(`${PKI_DIRECTORY}/${name}.crt`))[0]!,
  key: crypto.keyFromPem(files.readText(`${PKI_DIRECTORY}/${name}.key`)),
});

/** Reads the shared authorities from a control plane node's files, and creates those that are missing. */
export function readOrCreateClusterPki(files: Files, crypto: Crypto, nowMs: number, cluster: ClusterConfiguration): ClusterPki {
  const isThere = (name: string): boolean => files.stat(`${PKI_DIRECTORY}/${name}.key`) !== undefined;
  const generatorOf = memoize<string, OneKeyCrypto>(() => oneKeyCrypto(crypto, cluster));
  const pki = lazyPki(
    (name, commonName) =>
      isThere(name)
        ? readAuthority(files, crypto, name)
        : createAuthority(generatorOf(name), nowMs, commonName, cluster.caCertificateValidityMs),
    () => (isThere('sa') ? crypto.keyFromPem(files.readText(`${PKI_DIRECTORY}/sa.key`)) : generatorOf('sa').generateKey()),
  );
  const prepare = async (process: Process, name: string): Promise<void> => {
    if (!isThere(name)) await generatorOf(name).prepare(process);
  };
  return Object.assign(pki, { prepare });
}
