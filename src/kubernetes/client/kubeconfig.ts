/**
 * Loads kubeconfig files, like client-go's `clientcmd`. Certificates and keys can be inline or in files. This loader doesn't handle exec
 * plugins, auth providers or proxies.
 */
import type { Certificate, Crypto, Files, Identity, Process } from '#host';
import { FileError, keyPairOf } from '#host';
import { decodeBase64Text, errorMessage } from '#stdlib';
import { readYaml } from '#stdlib/yaml';

export interface KubeconfigCluster {
  server?: string;
  'certificate-authority'?: string;
  'certificate-authority-data'?: string;
  'tls-server-name'?: string;
  'proxy-url'?: string;
  'insecure-skip-tls-verify'?: boolean;
}
export interface KubeconfigUser {
  'client-certificate'?: string;
  'client-certificate-data'?: string;
  'client-key'?: string;
  'client-key-data'?: string;
  token?: string;
  tokenFile?: string;
  as?: string;
  'as-groups'?: string[];
}
export interface KubeconfigContext {
  cluster: string;
  user: string;
  namespace?: string;
}
export interface Kubeconfig {
  apiVersion?: string;
  kind?: string;
  preferences?: object;
  clusters?: { name: string; cluster: KubeconfigCluster }[] | null;
  users?: { name: string; user: KubeconfigUser }[] | null;
  contexts?: { name: string; context: KubeconfigContext }[] | null;
  'current-context'?: string;
}

/** A client's server address and credentials (client-go's rest.Config). */
export interface RestConfig {
  /** A URL such as `https://10.0.0.10:6443`, optionally with a path prefix. */
  readonly server: string;
  /** The name that the server's certificate must have, if it differs from the host in `server`. */
  readonly serverName?: string;
  /** CAs that sign the server's certificate. */
  readonly rootCas?: readonly Certificate[];
  readonly insecureSkipVerify?: boolean;
  /** Client certificate and key. */
  readonly identity?: Identity;
  /** Returns the bearer token, if any. Called for each request, because a projected token can rotate. */
  readonly token?: () => string | undefined;
  /** User and groups to act as (`Impersonate-User`, `Impersonate-Group`). */
  readonly impersonate?: {
    readonly user: string;
    readonly uid?: string;
    readonly groups?: readonly string[];
    readonly extra?: KubeconfigOverrides['asExtra'];
  };
  /** The context's namespace, or `default`. */
  readonly namespace: string;
  /** The timeout for requests other than watches. Defaults to 60 seconds. */
  readonly timeoutMs?: number;
}

/** Command-line flags that override the kubeconfig, such as `--context` and `--server`. */
export interface KubeconfigOverrides {
  readonly context?: string;
  readonly cluster?: string;
  readonly user?: string;
  readonly server?: string;
  /** The server to use if neither the kubeconfig nor another flag names one. */
  readonly defaultServer?: string;
  readonly namespace?: string;
  readonly token?: string;
  readonly as?: string;
  readonly asUid?: string;
  readonly asGroups?: readonly string[];
  readonly asExtra?: readonly (readonly [key: string, value: string])[];
  readonly serverName?: string;
  readonly caFile?: string;
  readonly certificateFile?: string;
  readonly keyFile?: string;
  readonly insecureSkipVerify?: boolean;
  readonly timeoutMs?: number;
}

const ENTRY_TYPES = { clusters: 'v1.NamedCluster', contexts: 'v1.NamedContext', users: 'v1.NamedAuthInfo' } as const;

/** Throws unless a section is a list of objects. As in Go, a lone dash is an entry with an empty name. */
function checkedEntries(list: unknown, section: string, type: string): object[] {
  const mismatch = (value: unknown, wanted: string): Error =>
    new Error(`json: cannot unmarshal ${typeof value} into Go struct field Config.${section} of type ${wanted}`);
  if (!Array.isArray(list)) throw mismatch(list, `[]${type}`);
  return list.map((entry: unknown) => {
    if (typeof entry !== 'object') throw mismatch(entry, type);
    return { name: '', ...entry };
  });
}

/** Reads a kubeconfig's text. Throws an Error with client-go's `error loading config file` text. */
export function parseKubeconfig(text: string, path: string): Kubeconfig {
  try {
    const config = readYaml(text);
    if (config === null || config === undefined) return {};
    if (typeof config !== 'object' || Array.isArray(config)) throw new Error('cannot unmarshal into Go value of type v1.Config');
    const fields = config as Record<string, unknown>;
    for (const [section, type] of Object.entries(ENTRY_TYPES)) fields[section] &&= checkedEntries(fields[section], section, type);
    return config as Kubeconfig;
  } catch (error) {
    throw new Error(`error loading config file "${path}": ${errorMessage(error)}`, { cause: error });
  }
}

/** Reads a certificate or key that's either inline or in a file. A relative path starts at the kubeconfig's directory. */
function readPart(
  files: Files,
  directory: string,
  data: string | undefined,
  file: string | undefined,
  what: string,
  owner: string,
): string | undefined {
  if (data) return decodeBase64Text(data);
  if (!file) return undefined;
  const path = file.startsWith('/') ? file : `${directory}/${file}`;
  try {
    return files.readText(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new Error(`invalid configuration: unable to read ${what} ${path} for ${owner} due to open ${path}: ${error.message}`, {
      cause: error,
    });
  }
}

function identityOf(files: Files, directory: string, user: KubeconfigUser, name: string, crypto: Crypto): Identity | undefined {
  const certificate = readPart(files, directory, user['client-certificate-data'], user['client-certificate'], 'client-cert', name);
  const key = readPart(files, directory, user['client-key-data'], user['client-key'], 'client-key', name);
  if (!certificate && !key) return undefined;
  if (!key)
    throw new Error(
      `invalid configuration: client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
    );
  return keyPairOf(crypto, certificate ?? '', key);
}

/** The configuration of a kubeconfig's context. Throws Errors with client-go's texts. `directory` is where relative file names start. */
export function restConfigOf(
  kubeconfig: Kubeconfig,
  files: Files,
  directory: string,
  crypto: Crypto,
  overrides: KubeconfigOverrides = {},
): RestConfig {
  const contextName = overrides.context ?? kubeconfig['current-context'] ?? '';
  const context = kubeconfig.contexts?.find((entry) => entry.name === contextName)?.context;
  if (contextName && !context) throw new Error(`context "${contextName}" does not exist`);
  const clusterName = overrides.cluster ?? context?.cluster ?? '';
  const cluster = kubeconfig.clusters?.find((entry) => entry.name === clusterName)?.cluster;
  if (overrides.cluster && !cluster) throw new Error(`cluster "${clusterName}" does not exist`);
  const userName = overrides.user ?? context?.user ?? '';
  const user = kubeconfig.users?.find((entry) => entry.name === userName)?.user;
  const needsUser = overrides.user || !(overrides.token || overrides.certificateFile);
  if (userName && !user && needsUser) throw new Error(`auth info "${userName}" does not exist`);
  const server = overrides.server || cluster?.server || overrides.defaultServer;
  if (!server)
    throw new Error('invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable');
  if (cluster?.['proxy-url'])
    throw new Error(`the lab doesn't support the proxy-url of cluster "${clusterName}": its clients use no proxy`);
  const caData = overrides.caFile ? undefined : cluster?.['certificate-authority-data'];
  const ca = readPart(
    files,
    directory,
    caData,
    overrides.caFile ?? cluster?.['certificate-authority'],
    'certificate-authority',
    clusterName,
  );
  const serverName = overrides.serverName ?? cluster?.['tls-server-name'];
  const isInsecure = overrides.insecureSkipVerify ?? (!overrides.caFile && cluster?.['insecure-skip-tls-verify']);
  const credentials: KubeconfigUser = {
    ...user,
    ...(overrides.certificateFile && { 'client-certificate': overrides.certificateFile, 'client-certificate-data': '' }),
    ...(overrides.keyFile && { 'client-key': overrides.keyFile, 'client-key-data': '' }),
  };
  const tokenFile = user?.tokenFile;
  const token = overrides.token ?? user?.token;
  const as = overrides.as ?? user?.as;
  if (!as && (overrides.asUid || overrides.asGroups?.length || overrides.asExtra?.length))
    throw new Error(`requesting uid, groups or user-extra for ${userName} without impersonating a user`);
  return {
    server: server.includes('://') ? server : `https://${server}`,
    ...(serverName && { serverName }),
    ...(ca && { rootCas: crypto.certificatesFromPem(ca) }),
    ...(isInsecure && { insecureSkipVerify: true }),
    ...optionalIdentity(identityOf(files, directory, credentials, userName, crypto)),
    ...(token ? { token: () => token } : tokenFile ? { token: () => files.readText(tokenFile).trim() } : {}),
    ...(as && {
      impersonate: {
        user: as,
        uid: overrides.asUid ?? '',
        groups: overrides.asGroups ?? user?.['as-groups'] ?? [],
        extra: overrides.asExtra,
      },
    }),
    namespace: overrides.namespace ?? context?.namespace ?? 'default',
    ...(overrides.timeoutMs !== undefined && { timeoutMs: overrides.timeoutMs }),
  };
}

const optionalIdentity = (identity: Identity | undefined): { identity?: Identity } => (identity ? { identity } : {});

/** A kubeconfig, or a certificate or key that it names, can't be read. */
export class KubeconfigError extends Error {}

/** Loads the configuration for the current context, or the one in `overrides`. Throws a KubeconfigError with client-go's message. */
export function readKubeconfig({ files, crypto }: Process, path: string, overrides: KubeconfigOverrides = {}): RestConfig {
  let text: string;
  try {
    text = files.readText(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new KubeconfigError(`stat ${path}: ${error.message}`, { cause: error });
  }
  const directory = path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
  try {
    return restConfigOf(parseKubeconfig(text, path), files, directory, crypto, overrides);
  } catch (error) {
    throw new KubeconfigError(errorMessage(error), { cause: error });
  }
}

/** Where a pod finds its own service account. */
const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

/** Builds a pod's configuration from its environment and its mounted service account. Throws if either is missing. */
export function inClusterConfig(files: Files, env: Readonly<Record<string, string>>, crypto: Crypto): RestConfig {
  const host = env['KUBERNETES_SERVICE_HOST'];
  const port = env['KUBERNETES_SERVICE_PORT'];
  if (!host || !port)
    throw new Error('unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined');
  const tokenPath = `${serviceAccountDirectory}/token`;
  if (!files.stat(tokenPath)) throw new Error(`open ${tokenPath}: no such file or directory`);
  const namespacePath = `${serviceAccountDirectory}/namespace`;
  return {
    server: `https://${host}:${port}`,
    rootCas: crypto.certificatesFromPem(files.readText(`${serviceAccountDirectory}/ca.crt`)),
    token: () => files.readText(tokenPath).trim(),
    namespace: files.stat(namespacePath) ? files.readText(namespacePath).trim() : 'default',
  };
}
