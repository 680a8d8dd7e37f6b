/** kubeadm's access to the API server: choosing a kubeconfig and creating a client. */
import { readKubeconfig, restClient, type RestClient, type RestConfig } from '#client';
import type { Process } from '#host';
import { releaseOf } from '#releases';
import { resolvePath } from '#shell';
import type { Flags } from '#stdlib';
import { CommandError } from './command-error.ts';

export const ADMIN_CONF = '/etc/kubernetes/admin.conf';
export const SUPER_ADMIN_CONF = '/etc/kubernetes/super-admin.conf';

export const REQUEST_TIMEOUT_MS = 10_000;

/** Prefers --kubeconfig, then `fallback` if that file exists, then $KUBECONFIG. */
export function kubeconfigPath({ files, cwd, env }: Process, flags: Flags, fallback = ADMIN_CONF): string {
  return resolvePath(cwd, flags.get('kubeconfig') || (files.stat(fallback) ? fallback : env['KUBECONFIG'] || fallback));
}

export const userAgentOf = (process: Process): string => `kubeadm/v${releaseOf(process).minor}.0 (linux/amd64)`;

export const uploadHint = (process: Process): string =>
  `Use 'kubeadm init phase upload-config${releaseOf(process).has('kubeadmUploadHint') ? ' kubeadm' : ''} --config your-config-file' to re-upload it.\n`;

/** kubeadm prints these lines when it reads the cluster's configuration. */
export const readingConfigurationMessage = (process: Process, prefix: string): string =>
  `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[${prefix}] ${uploadHint(process)}`;

/** Creates a client whose requests time out after ten seconds. */
export function clientWith(process: Process, config: RestConfig): RestClient {
  const { network, clock, files } = process;
  const limited = { ...config, timeoutMs: REQUEST_TIMEOUT_MS };
  return restClient({ network, clock, files, config: limited, userAgent: userAgentOf(process), retriesResets: true });
}

/** Creates a client from a kubeconfig file, for its own server unless `server` is given. Throws CommandError if the file is missing. */
export function clientAt(process: Process, path: string, server?: string): RestClient {
  if (!process.files.stat(path)) throw new CommandError(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const config = readKubeconfig(process, path);
  return clientWith(process, { ...config, server: server ?? config.server });
}

/** A client for the kubeconfig that the flags name. */
export const clientOf = (process: Process, flags: Flags, fallback = ADMIN_CONF): RestClient =>
  clientAt(process, kubeconfigPath(process, flags, fallback));
