/** Helm's global flags and the environment variables behind them (pkg/cli/environment.go). */
import type { Process } from '#host';
import { defineFlag, globalFlags as kubectlFlags, type FlagSpec } from '#kubectl';
import { resolvePath } from '#shell';
import { parseFlags, type Flags } from '#stdlib';

const NO_THROTTLING = "the lab's Helm doesn't throttle its requests";

export const GLOBAL_FLAGS: readonly FlagSpec[] = [
  defineFlag('burst-limit', 'int', 'the largest burst of requests to the API server', { initial: '100', ineffective: NO_THROTTLING }),
  ...['color', 'colour'].map((name) =>
    defineFlag(name, 'string', 'when to color the output', {
      initial: 'never',
      hidden: name === 'colour',
      ineffective: "the lab's Helm prints no colors",
    }),
  ),
  defineFlag('content-cache', 'string', 'the directory that caches downloaded charts', { ineffective: "the lab's Helm has no such cache" }),
  defineFlag('debug', 'bool', 'print more details'),
  defineFlag('kube-apiserver', 'string', "the API server's address and port"),
  defineFlag('kube-as-group', 'array', 'a group to impersonate (can be repeated)'),
  defineFlag('kube-as-user', 'string', 'the user to impersonate'),
  defineFlag('kube-ca-file', 'string', "the file with the certificate authority that signed the API server's certificate"),
  defineFlag('kube-context', 'string', 'the kubeconfig context to use'),
  defineFlag('kube-insecure-skip-tls-verify', 'bool', "don't verify the API server's certificate, which makes the connection insecure"),
  defineFlag('kube-tls-server-name', 'string', "the name to expect in the API server's certificate"),
  defineFlag('kube-token', 'string', 'the bearer token to authenticate with'),
  defineFlag('kubeconfig', 'string', 'the kubeconfig file to use'),
  defineFlag('namespace', 'string', 'the namespace of the release', { short: 'n' }),
  defineFlag('qps', 'string', 'the most requests per second to the API server', { ineffective: NO_THROTTLING }),
  defineFlag('registry-config', 'string', 'the file with logins for OCI registries', { ineffective: 'the lab has no OCI registry' }),
  defineFlag('repository-cache', 'string', 'the directory that caches repository indexes'),
  defineFlag('repository-config', 'string', 'the file that lists your repositories'),
];

/** The values of the variables that `helm env` prints, after the flags have been applied. HELM_NAMESPACE is empty unless it was set. */
export type Settings = ReturnType<typeof settingsOf>;

/** Merges the global flags with the environment. A flag wins over its variable. */
export function settingsOf({ env, cwd }: Pick<Process, 'env' | 'cwd'>, flags: Flags) {
  const home = (kind: string, fallback: string): string =>
    env[`HELM_${kind}_HOME`] || `${env[`XDG_${kind}_HOME`] || `${env.HOME ?? '/root'}/${fallback}`}/helm`;
  const [cache, config, data] = [home('CACHE', '.cache'), home('CONFIG', '.config'), home('DATA', '.local/share')];
  const text = (flag: string, variable: string, fallback = ''): string => flags.get(flag) ?? (env[variable] || fallback);
  const isOn = (flag: string, variable: string): boolean => /^(?:1|t|true)$/i.test(text(flag, variable));
  return {
    HELM_BIN: 'helm',
    HELM_BURST_LIMIT: text('burst-limit', 'HELM_BURST_LIMIT', '100'),
    HELM_CACHE_HOME: cache,
    HELM_CONFIG_HOME: config,
    HELM_CONTENT_CACHE: text('content-cache', 'HELM_CONTENT_CACHE', `${cache}/content`),
    HELM_DATA_HOME: data,
    HELM_DEBUG: isOn('debug', 'HELM_DEBUG'),
    HELM_KUBEAPISERVER: text('kube-apiserver', 'HELM_KUBEAPISERVER'),
    HELM_KUBEASGROUPS: flags.list('kube-as-group').join(',') || (env.HELM_KUBEASGROUPS ?? ''),
    HELM_KUBEASUSER: text('kube-as-user', 'HELM_KUBEASUSER'),
    HELM_KUBECAFILE: text('kube-ca-file', 'HELM_KUBECAFILE'),
    HELM_KUBECONTEXT: text('kube-context', 'HELM_KUBECONTEXT'),
    HELM_KUBEINSECURE_SKIP_TLS_VERIFY: isOn('kube-insecure-skip-tls-verify', 'HELM_KUBEINSECURE_SKIP_TLS_VERIFY'),
    HELM_KUBETLS_SERVER_NAME: text('kube-tls-server-name', 'HELM_KUBETLS_SERVER_NAME'),
    HELM_KUBETOKEN: text('kube-token', 'HELM_KUBETOKEN'),
    HELM_MAX_HISTORY: /^\d+$/.test(env.HELM_MAX_HISTORY ?? '') ? Number(env.HELM_MAX_HISTORY) : 10,
    HELM_NAMESPACE: text('namespace', 'HELM_NAMESPACE'),
    HELM_PLUGINS: env.HELM_PLUGINS || `${data}/plugins`,
    HELM_QPS: (Number(text('qps', 'HELM_QPS')) || 0).toFixed(2),
    HELM_REGISTRY_CONFIG: text('registry-config', 'HELM_REGISTRY_CONFIG', `${config}/registry/config.json`),
    HELM_REPOSITORY_CACHE: resolvePath(cwd, text('repository-cache', 'HELM_REPOSITORY_CACHE', `${cache}/repository`)),
    HELM_REPOSITORY_CONFIG: resolvePath(cwd, text('repository-config', 'HELM_REPOSITORY_CONFIG', `${config}/repositories.yaml`)),
  };
}

/** Translates Helm's connection settings into the flags that kubectl's session reads. */
export function connectionFlags(settings: Settings, flags: Flags): Flags {
  const values = [
    ['kubeconfig', flags.text('kubeconfig')],
    ['namespace', settings.HELM_NAMESPACE],
    ['context', settings.HELM_KUBECONTEXT],
    ['server', settings.HELM_KUBEAPISERVER],
    ['token', settings.HELM_KUBETOKEN],
    ['as', settings.HELM_KUBEASUSER],
    ...settings.HELM_KUBEASGROUPS.split(',').map((group) => ['as-group', group]),
    ['certificate-authority', settings.HELM_KUBECAFILE],
    ['tls-server-name', settings.HELM_KUBETLS_SERVER_NAME],
    ['insecure-skip-tls-verify', settings.HELM_KUBEINSECURE_SKIP_TLS_VERIFY ? 'true' : ''],
  ];
  const argv = values.filter(([, value]) => value).map(([name, value]) => `--${name}=${value}`);
  return parseFlags(argv, kubectlFlags);
}
