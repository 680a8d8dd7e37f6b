/** Flags every kubectl command takes, and groups of flags several commands share. */
import type { FlagSpec } from './flags.ts';

const flag = (name: string, type: FlagSpec['type'], help: string, more: Partial<FlagSpec> = {}): FlagSpec => ({
  name,
  type,
  help,
  ...more,
});

const NO_BASIC_AUTHENTICATION = 'API servers have ignored basic authentication since Kubernetes 1.19';

/** Flags of kubectl itself, shown by `kubectl options`. */
export const globalFlags: readonly FlagSpec[] = [
  flag('as', 'string', 'Username to impersonate for the operation. User could be a regular user or a service account in a namespace.'),
  flag('as-group', 'array', 'Group to impersonate for the operation, this flag can be repeated to specify multiple groups.'),
  flag('as-uid', 'string', 'UID to impersonate for the operation.'),
  flag('as-user-extra', 'array', 'An extra attribute of the impersonated user, as key=value. You can repeat this flag.', {
    since: 'asUserExtra',
  }),
  flag('cache-dir', 'string', 'Default cache directory'),
  flag('certificate-authority', 'string', 'Path to a cert file for the certificate authority'),
  flag('client-certificate', 'string', 'Path to a client certificate file for TLS'),
  flag('client-key', 'string', 'Path to a client key file for TLS'),
  flag('cluster', 'string', 'The name of the kubeconfig cluster to use'),
  flag('context', 'string', 'The name of the kubeconfig context to use'),
  flag('disable-compression', 'bool', "If true, don't ask the server to compress its responses. In the lab, kubectl never asks."),
  flag(
    'insecure-skip-tls-verify',
    'bool',
    "If true, the server's certificate will not be checked for validity. This will make your HTTPS connections insecure",
  ),
  flag('kubeconfig', 'string', 'Path to the kubeconfig file to use for CLI requests.'),
  flag('kuberc', 'string', 'The file with your aliases and default flags, instead of ~/.kube/kuberc. KUBERC=off turns them off.'),
  flag('log-flush-frequency', 'duration', 'The longest time that a log line may be buffered. The lab writes each line at once.', {
    initial: '5s',
  }),
  flag('match-server-version', 'bool', 'Require server version to match client version'),
  flag('namespace', 'string', 'If present, the namespace scope for this CLI request', { short: 'n' }),
  flag('password', 'string', 'Password for basic authentication to the API server.', { ineffective: NO_BASIC_AUTHENTICATION }),
  flag('profile', 'string', 'The Go profile to capture.', { initial: 'none', unsupported: 'its kubectl is not a Go program' }),
  flag('profile-output', 'string', 'The file that --profile writes to.', {
    initial: 'profile.pprof',
    ineffective: 'it captures no profiles',
  }),
  flag('request-timeout', 'string', 'The length of time to wait before giving up on a single server request.', { initial: '0' }),
  flag('server', 'string', 'The address and port of the Kubernetes API server', { short: 's' }),
  flag('tls-server-name', 'string', 'Server name to use for server certificate validation.'),
  flag('token', 'string', 'Bearer token for authentication to the API server'),
  flag('user', 'string', 'The name of the kubeconfig user to use'),
  flag('username', 'string', 'Username for basic authentication to the API server.', { ineffective: NO_BASIC_AUTHENTICATION }),
  flag('v', 'int', 'number for the log level verbosity', { short: 'v', initial: '0' }),
  flag('vmodule', 'string', 'Log levels for single source files, as pattern=N.', { ineffective: 'only -v sets the log level' }),
  flag('warnings-as-errors', 'bool', 'Treat warnings received from the server as errors and exit with a non-zero exit code'),
  flag('help', 'bool', 'help', { short: 'h' }),
];

/** -f, -k, -R. */
export const filenameFlags: readonly FlagSpec[] = [
  flag('filename', 'list', 'The files that contain the configurations.', { short: 'f' }),
  flag('kustomize', 'string', "Process a kustomization directory. This flag can't be used together with -f or -R.", { short: 'k' }),
  flag('recursive', 'bool', 'Process the directory used in -f, --filename recursively.', { short: 'R' }),
];

/** -o and its relatives. */
export const outputFlags: readonly FlagSpec[] = [
  flag(
    'output',
    'string',
    'Output format. One of: (json, yaml, name, go-template, go-template-file, template, templatefile, jsonpath, jsonpath-as-json, jsonpath-file).',
    { short: 'o' },
  ),
  flag('template', 'string', 'Template string or path to template file to use when -o=go-template, -o=go-template-file.'),
  flag('show-managed-fields', 'bool', 'If true, keep the managedFields when printing objects in JSON or YAML format.'),
  flag(
    'allow-missing-template-keys',
    'bool',
    'If true, ignore any errors in templates when a field or map key is missing in the template.',
    { initial: 'true' },
  ),
];

/** --dry-run. */
export const dryRunFlag: FlagSpec = flag('dry-run', 'string', 'Must be "none", "server", or "client".', {
  bare: 'unchanged',
  initial: 'none',
});

/** -l and --field-selector. */
export const selectorFlags: readonly FlagSpec[] = [
  flag('selector', 'string', "Selector (label query) to filter on, supports '=', '==', '!=', 'in', 'notin'.", { short: 'l' }),
  flag('field-selector', 'string', "Selector (field query) to filter on, supports '=', '==', and '!='."),
];

/** -A. */
export const allNamespacesFlag: FlagSpec = flag(
  'all-namespaces',
  'bool',
  'If present, list the requested object(s) across all namespaces.',
  { short: 'A' },
);

/** --all. */
export const allFlag: FlagSpec = flag('all', 'bool', 'Select all resources in the namespace of the specified resource types');

/** --local. */
export const localFlag: FlagSpec = flag('local', 'bool', 'If true, change only the objects in the files, and leave the server alone.');

/** The flags of a group without the named ones. */
export const flagsExcept = (flags: readonly FlagSpec[], ...names: readonly string[]): FlagSpec[] =>
  flags.filter(({ name }) => !names.includes(name));

/** --field-manager with a command's own default. */
export const fieldManagerFlag = (initial: string): FlagSpec =>
  flag('field-manager', 'string', 'Name of the manager used to track field ownership.', { initial });

/** --validate. */
export const validateFlag: FlagSpec = flag('validate', 'string', 'Must be one of: strict (or true), warn, ignore (or false).', {
  bare: 'strict',
  initial: 'strict',
});

/** Makes a flag in one line. */
export const defineFlag = flag;
