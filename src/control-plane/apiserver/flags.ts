/** Parses kube-apiserver's command line into settings, and reads the certificates, keys and configuration files that its flags name. */
import { configuredRelease, flagzText, parseComponentFlags, SERVING_FLAGS, unusedFlagsWarning, frontProxyRules } from '#client';
import { explaining, readCaBundle, readFlagFile, readKeyPair, readPrivateKey } from '#client';
import { releaseOf, type Release } from '#releases';
import { keyPairOf, type Certificate, type Identity, type PrivateKey, type Process } from '#host';
import { errorMessage, isIpv4Cidr, type Flags } from '#stdlib';
import { admissionFlagErrors } from './admission/index.ts';
import type { AuditPolicy } from './audit/policy.ts';
import type { AuthorityFiles } from './authentication/client-authorities.ts';
import { authorizationModeErrors } from './authorization/authorizer.ts';
import type { EncryptedKinds } from './encryption/configuration.ts';
import { defaultConfig, type ApiServerConfig, type StaticToken } from './config.ts';
import { API_SERVER_FLAGS } from './flag-types.ts';
import { reloadableFile, type ReloadableFile } from './reloadable-file.ts';
import { selfSignedFiles, type ServingFiles } from './serving-certificate.ts';
import type { Auditor } from './audit/auditor.ts';

const loadOptions = () => import('./lazy-options.ts');

export interface ServerSettings {
  readonly config: ApiServerConfig;
  readonly serving: Identity;
  readonly servingFiles: ServingFiles;
  readonly authorityFiles: AuthorityFiles;
  readonly bindAddress: string | undefined;
  readonly warnings: readonly string[];
  readonly etcd: {
    readonly endpoints: readonly string[];
    readonly identity: Identity | undefined;
    readonly rootCas: readonly Certificate[];
  };
  /** The content of --encryption-provider-config. Undefined if objects are stored unencrypted. */
  readonly encryption: ReloadableFile<readonly EncryptedKinds[]> | undefined;
  readonly reloadsEncryption: boolean;
  /** Undefined if audit logging is off. */
  readonly audit: Auditor | undefined;
  /** The client certificate that the aggregator presents to extension servers. */
  readonly frontProxy: Identity | undefined;
  readonly kubelet: { readonly identity: Identity | undefined; readonly rootCas: readonly Certificate[] };
}

/** Parses --token-auth-file, whose lines have the form token,user,uid,"group1,group2". */
function parseTokenFile(text: string): StaticToken[] {
  const tokens: StaticToken[] = [];
  for (const line of text.split('\n')) {
    const match = /^([^,]+),([^,]+),([^,]*)(?:,"?([^"]*)"?)?\s*$/.exec(line.trim());
    if (!match) continue;
    const [, token = '', user = '', uid = '', groups = ''] = match;
    tokens.push({ token, user, uid, groups: groups.split(',').filter((group) => group !== '') });
  }
  return tokens;
}

class FileReader {
  constructor(
    private readonly process: Process,
    private readonly flags: Flags,
  ) {}

  /** Returns the content of the file that a flag names, or '' if the flag isn't set. Throws an Error with Go's message. */
  text(flag: string): string {
    const path = this.flags.get(flag);
    return path ? this.read(path) : '';
  }

  read(path: string): string {
    return readFlagFile(this.process.files, path);
  }

  certificates(flag: string): readonly Certificate[] {
    const pem = this.text(flag);
    return pem ? this.process.crypto.certificatesFromPem(pem) : [];
  }

  /** Unlike `certificates`, it refuses a file without any. */
  bundle(flag: string, purpose: string): readonly Certificate[] {
    const path = this.flags.get(flag);
    return path ? readCaBundle(this.process, purpose, path) : [];
  }

  identity(certificateFlag: string, keyFlag: string): Identity | undefined {
    return this.flags.get(certificateFlag) ? keyPairOf(this.process.crypto, this.text(certificateFlag), this.text(keyFlag)) : undefined;
  }
}

/**
 * Reads the public keys for verifying tokens. Each --service-account-key-file may hold several public keys, private keys and certificates.
 */
function verificationKeys({ crypto }: Process, flags: Flags, files: FileReader): Uint8Array[] {
  return flags.list('service-account-key-file').flatMap((path) => {
    const blocks = [
      ...files.read(path).matchAll(/-----BEGIN (CERTIFICATE|PUBLIC KEY|(?:RSA |EC )?PRIVATE KEY)-----[^-]+-----END \1-----/g),
    ];
    if (blocks.length === 0)
      throw new Error(`error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`);
    return blocks.flatMap(([pem, label]) => {
      if (label === 'CERTIFICATE') return crypto.certificatesFromPem(pem).map(({ publicKey }) => publicKey);
      return [label === 'PUBLIC KEY' ? crypto.publicKeyFromPem(pem) : crypto.keyFromPem(pem).publicKey];
    });
  });
}

function signingKey(process: Process, flags: Flags): PrivateKey | undefined {
  const path = flags.get('service-account-signing-key-file');
  return path ? explaining('failed to parse service-account-issuer-key-file', () => readPrivateKey(process, path)) : undefined;
}

function missingFlagErrors(flags: Flags): string[] {
  const hasIssuer = Boolean(flags.get('service-account-issuer'));
  return [
    flags.list('etcd-servers').length === 0 && '--etcd-servers must be specified',
    !hasIssuer && 'service-account-issuer is a required flag',
    !flags.get('service-account-key-file') && 'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    !(hasIssuer && flags.get('service-account-signing-key-file')) &&
      '--service-account-signing-key-file and --service-account-issuer are required flags',
  ].filter((error) => error !== false);
}

function inFlightErrors({ maxInFlight, maxMutatingInFlight, hasPriorityAndFairness }: ApiServerConfig): string[] {
  return [
    maxInFlight < 0 && '--max-requests-inflight can not be negative value',
    maxMutatingInFlight < 0 && '--max-mutating-requests-inflight can not be negative value',
    hasPriorityAndFairness &&
      maxInFlight === 0 &&
      maxMutatingInFlight === 0 &&
      'invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add up to something positive',
  ].filter((error) => error !== false);
}

/** Returns the startup warnings about settings that the server chose itself: the Service CIDR, and turning off anonymous access. */
const defaultWarnings = (flags: Flags, config: ApiServerConfig): string[] =>
  [
    !flags.get('service-cluster-ip-range') &&
      `No CIDR for service cluster IPs specified. This lab uses ${config.serviceClusterIpRange}, because its machines are in the usual default, 10.0.0.0/24. Please specify it using --service-cluster-ip-range on kube-apiserver.`,
    config.anonymous !== flags.on('anonymous-auth', true) &&
      'AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer',
  ].filter((warning) => warning !== false);

function portRange(text: string | undefined): readonly [number, number] {
  const match = /^(\d+)-(\d+)$/.exec(text ?? '');
  return match ? [Number(match[1]), Number(match[2])] : defaultConfig.serviceNodePortRange;
}

const listOr = (values: readonly string[], fallback: readonly string[]): readonly string[] => (values.length > 0 ? values : fallback);

function readConfig(process: Process, flags: Flags, files: FileReader, release: Release): ApiServerConfig {
  const issuers = listOr(flags.list('service-account-issuer'), defaultConfig.issuers);
  const authorizationModes = listOr(flags.list('authorization-mode'), ['AlwaysAllow']);
  const advertised = [flags.get('advertise-address'), process.network.addresses[0]].find((address) => address && address !== '0.0.0.0');
  return {
    hostname: process.hostname,
    release,
    flagz: flagzText('kube-apiserver', release, flags),
    advertiseAddress: advertised ?? defaultConfig.advertiseAddress,
    externalHost: flags.get('external-hostname') || undefined,
    verbosity: flags.number('v', 0),
    securePort: flags.number('secure-port', defaultConfig.securePort),
    serviceClusterIpRange: (flags.get('service-cluster-ip-range') || defaultConfig.serviceClusterIpRange).split(',')[0]!,
    serviceNodePortRange: portRange(flags.get('service-node-port-range')),
    issuers,
    jwksUri: flags.get('service-account-jwks-uri'),
    audiences: listOr(flags.list('api-audiences'), issuers.slice(0, 1)),
    signingKey: signingKey(process, flags),
    verificationKeys: verificationKeys(process, flags, files),
    clientCas: files.bundle('client-ca-file', 'client-ca-bundle'),
    requestHeaderCas: files.bundle('requestheader-client-ca-file', 'request-header'),
    frontProxy: frontProxyRules(flags, { hasDefaults: false }),
    authorizationModes,
    enabledAdmission: flags.list('enable-admission-plugins'),
    disabledAdmission: flags.list('disable-admission-plugins'),
    bootstrapTokens: flags.on('enable-bootstrap-token-auth', false),
    anonymous: flags.on('anonymous-auth', true) && !authorizationModes.includes('AlwaysAllow'),
    staticTokens: parseTokenFile(files.text('token-auth-file')),
    kubeletAddressTypes: listOr(flags.list('kubelet-preferred-address-types'), [
      'Hostname',
      'InternalDNS',
      'InternalIP',
      'ExternalDNS',
      'ExternalIP',
    ]),
    allowPrivileged: flags.on('allow-privileged', false),
    requestTimeoutMs: flags.durationMs('request-timeout', defaultConfig.requestTimeoutMs),
    minRequestTimeoutSeconds: flags.number('min-request-timeout', defaultConfig.minRequestTimeoutSeconds),
    maxInFlight: flags.number('max-requests-inflight', defaultConfig.maxInFlight),
    maxMutatingInFlight: flags.number('max-mutating-requests-inflight', defaultConfig.maxMutatingInFlight),
    hasPriorityAndFairness: flags.on('enable-priority-and-fairness', true),
    eventTtlSeconds: flags.durationMs('event-ttl', defaultConfig.eventTtlSeconds * 1000) / 1000,
    notReadyTolerationSeconds: flags.number('default-not-ready-toleration-seconds', 300),
    unreachableTolerationSeconds: flags.number('default-unreachable-toleration-seconds', 300),
    clientCaPem: files.text('client-ca-file'),
    requestHeaderCaPem: files.text('requestheader-client-ca-file'),
  };
}

async function readAudit(process: Process, flags: Flags): Promise<Auditor | undefined> {
  const { files, clock } = process;
  const [file, path] = [flags.get('audit-policy-file'), flags.get('audit-log-path')];
  if (!file) return undefined;
  const { auditLog, createAuditor, parseAuditPolicy } = await process.load(loadOptions);
  let policy: AuditPolicy;
  try {
    if (!files.stat(file)) throw new Error(`failed to read file path "${file}": open ${file}: no such file or directory`);
    policy = parseAuditPolicy(files.readText(file));
  } catch (error) {
    throw new Error(`loading audit policy file: ${errorMessage(error)}`, { cause: error });
  }
  const sizes = { maxSizeMb: flags.number('audit-log-maxsize', 0), maxBackups: flags.number('audit-log-maxbackup', 0) };
  return path ? createAuditor(policy, () => clock.wallMs(), auditLog(process, path, sizes), releaseOf(process)) : undefined;
}

async function readEncryption({ files, random, load }: Process, flags: Flags): Promise<ServerSettings['encryption']> {
  const file = flags.get('encryption-provider-config');
  if (!file) return undefined;
  const { parseEncryption } = await load(loadOptions);
  const failed = (why: string): Error => new Error(`error while parsing file: ${why}`);
  if (!files.stat(file))
    throw failed(`error opening encryption provider configuration file "${file}": open ${file}: no such file or directory`);
  try {
    const [text, nonces] = [files.readText(file), random.fork('encryption')];
    const parse = (content: string): EncryptedKinds[] => parseEncryption(content, nonces);
    return reloadableFile(files, file, { text, value: parse(text) }, parse);
  } catch (error) {
    throw failed(errorMessage(error));
  }
}

/** The real server reads its files for etcd only when it connects, so it fails as if etcd were unreachable. */
export class EtcdCredentialsError extends Error {}

function etcdCredentials(files: FileReader): Omit<ServerSettings['etcd'], 'endpoints'> {
  try {
    return { identity: files.identity('etcd-certfile', 'etcd-keyfile'), rootCas: files.certificates('etcd-cafile') };
  } catch (cause) {
    throw new EtcdCredentialsError(errorMessage(cause), { cause });
  }
}

/** Parses the command line into settings. Throws an Error with the message that the real kube-apiserver exits with. */
export async function readSettings(process: Process, log: (message: string) => void): Promise<ServerSettings> {
  const flags = parseComponentFlags('kube-apiserver', releaseOf(process), process.argv, [SERVING_FLAGS, API_SERVER_FLAGS]);
  const warnings: string[] = [];
  const release = configuredRelease(releaseOf(process), flags, (warning) => warnings.push(warning));
  const files = new FileReader(process, flags);
  const endpoints = flags.list('etcd-servers');
  const config = readConfig(process, flags, files, release);
  const authorizationFiles = {
    ABAC: flags.get('authorization-policy-file') ?? '',
    Webhook: flags.get('authorization-webhook-config-file') ?? '',
  };
  const isRange = isIpv4Cidr(config.serviceClusterIpRange);
  const reloadsEncryption = flags.on('encryption-provider-config-automatic-reload', false);
  const errors = [
    ...missingFlagErrors(flags),
    ...(reloadsEncryption && !flags.get('encryption-provider-config')
      ? ['--encryption-provider-config-automatic-reload must be set with --encryption-provider-config']
      : []),
    ...(config.jwksUri && !config.jwksUri.startsWith('https://')
      ? [`service-account-jwks-uri requires https scheme, parsed as: ${config.jwksUri}`]
      : []),
    ...(isRange ? [] : ['service-cluster-ip-range[0] is not a valid cidr']),
    ...authorizationModeErrors(config.authorizationModes, authorizationFiles),
    ...admissionFlagErrors(config),
    ...inFlightErrors(config),
  ];
  if (errors.length > 0) throw new Error(errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]);
  const storageMedia = flags.get('storage-media-type');
  if (storageMedia !== undefined && storageMedia !== 'application/json')
    throw new Error(`--storage-media-type "${storageMedia}" invalid, allowed values: application/json`);
  const given = { certificate: flags.text('tls-cert-file'), key: flags.text('tls-private-key-file') };
  if (!given.certificate !== !given.key) throw new Error('missing filename for serving cert');
  const servingFiles = given.key ? given : selfSignedFiles(process, flags.get('cert-dir') || '/var/run/kubernetes', config, log);
  return {
    config,
    serving: readKeyPair(process, 'serving-cert', servingFiles.certificate, servingFiles.key),
    servingFiles,
    authorityFiles: { clientCas: flags.get('client-ca-file'), requestHeaderCas: flags.get('requestheader-client-ca-file') },
    bindAddress: flags.get('bind-address'),
    audit: await readAudit(process, flags),
    encryption: await readEncryption(process, flags),
    reloadsEncryption,
    etcd: { endpoints, ...etcdCredentials(files) },
    frontProxy: files.identity('proxy-client-cert-file', 'proxy-client-key-file'),
    kubelet: {
      identity: files.identity('kubelet-client-certificate', 'kubelet-client-key'),
      rootCas: files.certificates('kubelet-certificate-authority'),
    },
    // Keep this property last: a flag counts as unused if none of the settings above has read it.
    warnings: warnings.concat(defaultWarnings(flags, config), unusedFlagsWarning(flags) ?? []),
  };
}
