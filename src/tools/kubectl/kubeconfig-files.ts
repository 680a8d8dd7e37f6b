/** Finds, merges and writes kubeconfig files (--kubeconfig, the list in $KUBECONFIG, or ~/.kube/config). */
import { parseKubeconfig, type Kubeconfig, type KubeconfigOverrides } from '#client';
import type { Process } from '#host';
import { directoryName, resolvePath } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import { releaseOf } from '#releases';
import { CommandError } from './errors.ts';
import type { Flags } from './flags.ts';

/** Returns the kubeconfig paths in order of precedence. `explicit` is true if the path comes from --kubeconfig. */
function kubeconfigPaths(process: Process, flags: Flags): { paths: string[]; explicit: boolean } {
  if (flags.text('kubeconfig') !== '') return { paths: [resolvePath(process.cwd, flags.text('kubeconfig'))], explicit: true };
  const list = (process.env['KUBECONFIG'] ?? '').split(':').filter((path) => path !== '');
  if (list.length > 0) return { paths: list.map((path) => resolvePath(process.cwd, path)), explicit: false };
  return { paths: [resolvePath(process.env.HOME ?? '/root', '.kube/config')], explicit: false };
}

/** Reads one kubeconfig file. An entry may have only a name, so this fills in empty values for `server`, `cluster` and `user`. */
function readConfig(process: Process, path: string): Kubeconfig {
  const config = parseKubeconfig(process.files.readText(path), path);
  return {
    ...config,
    clusters: (config.clusters ?? []).map(({ name, cluster }) => ({ name, cluster: { server: '', ...cluster } })),
    users: (config.users ?? []).map(({ name, user }) => ({ name, user: { ...user } })),
    contexts: (config.contexts ?? []).map(({ name, context }) => ({
      name,
      context: { ...context, cluster: context?.cluster ?? '', user: context?.user ?? '' },
    })),
  };
}

/** Makes a kubeconfig's file paths absolute. They're relative to its directory, which is lost when several files are merged. */
function withAbsolutePaths(config: Kubeconfig, directory: string): Kubeconfig {
  const absolute = <T extends object>(entry: T, names: readonly string[]): T => {
    const copy = { ...entry } as Record<string, unknown>;
    for (const name of names) if (typeof copy[name] === 'string' && copy[name] !== '') copy[name] = resolvePath(directory, copy[name]);
    return copy as T;
  };
  return {
    ...config,
    clusters: (config.clusters ?? []).map((entry) => ({ ...entry, cluster: absolute(entry.cluster, ['certificate-authority']) })),
    users: (config.users ?? []).map((entry) => ({
      ...entry,
      user: absolute(entry.user, ['client-certificate', 'client-key', 'tokenFile']),
    })),
  };
}

const mergeNamed = <T extends { name: string }>(first: readonly T[], second: readonly T[]): T[] => [
  ...first,
  ...second.filter((entry) => !first.some(({ name }) => name === entry.name)),
];

const SECRETS = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Inside a pod, returns a configuration that uses the service account and the API server's Service. It's the fallback without a kubeconfig.
 */
export function inClusterConfig({ env, files }: Process): Kubeconfig | undefined {
  const [host, port] = [env.KUBERNETES_SERVICE_HOST, env.KUBERNETES_SERVICE_PORT];
  if (!host || !port || !files.stat(`${SECRETS}/token`)) return undefined;
  const name = 'in-cluster';
  const namespace = files.stat(`${SECRETS}/namespace`) ? files.readText(`${SECRETS}/namespace`).trim() : 'default';
  return {
    clusters: [{ name, cluster: { server: `https://${host}:${port}`, 'certificate-authority': `${SECRETS}/ca.crt` } }],
    users: [{ name, user: { tokenFile: `${SECRETS}/token` } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
    'current-context': name,
  };
}

/** Merges all kubeconfig files, where the first definition of a name wins. A missing file is an error only with --kubeconfig. */
export function loadConfig(
  process: Process,
  flags: Flags,
  { keepsPaths = false } = {},
): { kubeconfig: Kubeconfig; directory: string; path: string } {
  const { paths, explicit } = kubeconfigPaths(process, flags);
  let merged: Kubeconfig = {};
  for (const path of paths) {
    // Skip /dev/null explicitly, because the lab's file system has no devices.
    if (path === '/dev/null') continue;
    if (process.files.stat(path)?.kind !== 'file') {
      if (explicit) throw new CommandError(`stat ${flags.text('kubeconfig')}: no such file or directory`);
      continue;
    }
    const stored = readConfig(process, path);
    const config = keepsPaths ? stored : withAbsolutePaths(stored, directoryName(path));
    merged = {
      ...config,
      ...merged,
      clusters: mergeNamed(merged.clusters ?? [], config.clusters ?? []),
      users: mergeNamed(merged.users ?? [], config.users ?? []),
      contexts: mergeNamed(merged.contexts ?? [], config.contexts ?? []),
      'current-context': merged['current-context'] || config['current-context'],
    };
  }
  return { kubeconfig: merged, directory: '/', path: paths[0]! };
}

/** Returns the flags' overrides for the kubeconfig. Relative paths start at `cwd`. */
export function overridesOf(flags: Flags, cwd: string): KubeconfigOverrides {
  const overrides: Record<string, unknown> = {};
  const names: Readonly<Record<string, string>> = {
    context: 'context',
    cluster: 'cluster',
    user: 'user',
    server: 'server',
    namespace: 'namespace',
    token: 'token',
    as: 'as',
    'as-uid': 'asUid',
    'tls-server-name': 'serverName',
  };
  for (const [flag, key] of Object.entries(names)) if (flags.given(flag) && flags.text(flag) !== '') overrides[key] = flags.text(flag);
  const files = { 'certificate-authority': 'caFile', 'client-certificate': 'certificateFile', 'client-key': 'keyFile' };
  for (const [flag, key] of Object.entries(files)) if (flags.text(flag) !== '') overrides[key] = resolvePath(cwd, flags.text(flag));
  if (flags.on('insecure-skip-tls-verify') && overrides.caFile)
    throw new CommandError('specifying a root certificates file with the insecure flag is not allowed');
  // Like kubectl, skip an --as-user-extra value that has no equals sign.
  if (flags.given('as-user-extra'))
    overrides.asExtra = flags
      .list('as-user-extra')
      .filter((pair) => pair.includes('='))
      .map((pair) => pair.split(/=(.*)/s, 2));
  if (flags.given('as-group')) overrides.asGroups = flags.list('as-group');
  if (flags.on('insecure-skip-tls-verify')) overrides.insecureSkipVerify = true;
  const timeout = flags.text('request-timeout');
  const timeoutMs = /^\d*$/.test(timeout) ? Number(timeout) * 1000 : flags.durationMs('request-timeout');
  if (timeoutMs > 0) overrides.timeoutMs = timeoutMs;
  return overrides;
}

/** Like kubectl, sorts entries by name and writes an empty list as null. */
const byName = <T extends { name: string }>(list: readonly T[] | null | undefined): T[] | null =>
  list?.length ? [...list].sort((a, b) => (a.name < b.name ? -1 : 1)) : null;

/** Returns a kubeconfig's `preferences` as kubectl writes them. */
const preferencesOf = (process: Process, { preferences }: Kubeconfig): object | undefined =>
  releaseOf(process).has('kubectlOmitsZeroFields') && Object.keys(preferences ?? {}).length === 0 ? undefined : (preferences ?? {});

/** Returns a kubeconfig as kubectl prints and saves it. */
export const asWritten = (process: Process, config: Kubeconfig): object => ({
  apiVersion: 'v1',
  kind: 'Config',
  ...config,
  clusters: byName(config.clusters),
  contexts: byName(config.contexts),
  users: byName(config.users),
  'current-context': config['current-context'] ?? '',
  preferences: preferencesOf(process, config),
});

export interface EntryName {
  readonly section: 'clusters' | 'users' | 'contexts';
  readonly name: string;
}

/** Returns the kubeconfig file to write a change to: the first file that has the entry, or else the first file that exists. */
export function fileToChange(process: Process, flags: Flags, entry?: EntryName): string {
  const { paths } = kubeconfigPaths(process, flags);
  const present = paths.filter((path) => process.files.stat(path));
  const hasEntry = (path: string): boolean =>
    entry !== undefined && (readConfig(process, path)[entry.section]?.some(({ name }) => name === entry.name) ?? false);
  return present.find(hasEntry) ?? present[0] ?? paths[0]!;
}

/** Reads, changes and writes one kubeconfig file; see `fileToChange`. */
export function changeConfig(process: Process, flags: Flags, change: (config: Kubeconfig) => void, entry?: EntryName): void {
  const path = fileToChange(process, flags, entry);
  const config: Kubeconfig = process.files.stat(path) ? readConfig(process, path) : {};
  change(config);
  process.files.makeDirectory(directoryName(path), { recursive: true });
  process.files.write(path, writeYaml(asWritten(process, config)), { mode: 0o600 });
}
