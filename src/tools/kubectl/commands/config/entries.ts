/** The `kubectl config` commands that change kubeconfig entries: set-cluster, set-credentials, rename-context, set, unset and delete-*. */
import { parseKubeconfig, type Kubeconfig } from '#client';
import { directoryName, resolvePath } from '#shell';
import { checkBase64, encodeBase64, errorMessage, parseGoBool } from '#stdlib';
import { defineFlag } from '../../common-flags.ts';
import type { Command, Invocation } from '../../command.ts';
import { CommandError } from '../../errors.ts';
import { helpText } from '../../help.ts';
import { changeConfig, fileToChange, loadConfig, type EntryName } from '../../kubeconfig-files.ts';
import { changedCredentialPlugins, credentialPluginFlags, type CredentialPlugins } from './credential-plugins.ts';

type Entry = Record<string, unknown>;
type Section = EntryName['section'];
/** The key that holds an entry's fields, for each section. */
const BODY: Readonly<Record<Section, string>> = { clusters: 'cluster', users: 'user', contexts: 'context' };

/** Prints the help and throws the error for a wrong number of arguments. */
export async function rejectArgs(invocation: Invocation): Promise<never> {
  await invocation.session.out(helpText(invocation.command, invocation.path));
  throw new CommandError(`Unexpected args: [${invocation.args.join(' ')}]`);
}

const entriesOf = (config: Kubeconfig, section: Section): Entry[] => ((config as Entry)[section] ?? []) as Entry[];

/** Merges fields into an entry, and creates the entry if it's missing. An undefined value deletes its field. */
function setFields(config: Kubeconfig, section: Section, name: string, fields: Entry): void {
  const list = entriesOf(config, section);
  const known = list.find((entry) => entry['name'] === name);
  const body = { ...((known?.[BODY[section]] ?? {}) as Entry), ...fields };
  for (const [key, value] of Object.entries(body)) if (value === undefined) delete body[key];
  if (section === 'clusters') body['server'] ??= '';
  if (known) known[BODY[section]] = body;
  else (config as Entry)[section] = [...list, { name, [BODY[section]]: body }];
}

/** Makes a path relative to the kubeconfig's directory. A file outside that directory keeps its absolute path. */
function relativePath(directory: string, absolute: string): string {
  const prefix = directory === '/' ? directory : `${directory}/`;
  return absolute.startsWith(prefix) ? absolute.slice(prefix.length) : absolute;
}

/** Returns the kubeconfig fields for a file flag: the file's path relative to the kubeconfig, or its content with --embed-certs. */
function fileFields(invocation: Invocation, flag: string, entry: EntryName): Entry {
  const { session, flags } = invocation;
  if (!flags.given(flag)) return {};
  const { files, cwd } = session.process;
  const path = flags.text(flag);
  if (path === '' && !flags.on('embed-certs')) return { [flag]: undefined };
  const absolute = resolvePath(cwd, path);
  if (!flags.on('embed-certs'))
    return { [flag]: relativePath(directoryName(fileToChange(session.process, flags, entry)), absolute), [`${flag}-data`]: undefined };
  if (files.stat(absolute)?.kind !== 'file')
    throw new CommandError(`could not stat ${flag} file ${path}: stat ${path}: no such file or directory`);
  const bytes = files.readBytes(absolute);
  return { [flag]: undefined, [`${flag}-data`]: encodeBase64(bytes) };
}

const textFields = ({ flags }: Invocation, names: readonly string[]): Entry =>
  Object.fromEntries(names.filter((name) => flags.given(name)).map((name) => [name, flags.text(name) || undefined]));

async function setCluster(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  if (args.length !== 1) return rejectArgs(invocation);
  const entry: EntryName = { section: 'clusters', name: args[0]! };
  if (entry.name === '') throw new CommandError('you must specify a non-empty cluster name');
  if (flags.on('embed-certs') && flags.text('certificate-authority') === '')
    throw new CommandError('you must specify a --certificate-authority to embed');
  const insecure = flags.on('insecure-skip-tls-verify');
  if (insecure && flags.text('certificate-authority') !== '')
    throw new CommandError('you cannot specify a certificate authority and insecure mode at the same time');
  const fields: Entry = {
    ...textFields(invocation, ['server', 'tls-server-name', 'proxy-url']),
    ...fileFields(invocation, 'certificate-authority', entry),
    ...(flags.given('insecure-skip-tls-verify') && { 'insecure-skip-tls-verify': insecure || undefined }),
    ...(insecure && { 'certificate-authority': undefined, 'certificate-authority-data': undefined }),
  };
  changeConfig(session.process, flags, (config) => setFields(config, 'clusters', entry.name, fields), entry);
  await session.out(`Cluster "${args[0]!}" set.\n`);
}

async function setCredentials(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  if (args.length !== 1) return rejectArgs(invocation);
  const entry: EntryName = { section: 'users', name: args[0]! };
  if (entry.name === '') throw new CommandError('you must specify a non-empty user name');
  if (flags.on('embed-certs') && flags.text('client-certificate') === '' && flags.text('client-key') === '')
    throw new CommandError('you must specify a --client-certificate or --client-key to embed');
  if (flags.text('token') !== '' && (flags.text('username') !== '' || flags.text('password') !== ''))
    throw new CommandError('you cannot specify more than one authentication method at the same time: --token, --username/--password');
  const isBasic = flags.given('username') || flags.given('password');
  const fields: Entry = {
    ...(flags.given('token') && { username: undefined, password: undefined }),
    ...(isBasic && { token: undefined }),
    ...textFields(invocation, ['token', 'username', 'password']),
    ...fileFields(invocation, 'client-certificate', entry),
    ...fileFields(invocation, 'client-key', entry),
  };
  if (credentialPluginFlags.some(({ name }) => flags.given(name))) {
    const { files } = session.process;
    const path = fileToChange(session.process, flags, entry);
    const known = files.stat(path) && parseKubeconfig(files.readText(path), path).users?.find(({ name }) => name === entry.name);
    Object.assign(fields, changedCredentialPlugins(flags, (known?.user ?? {}) as CredentialPlugins));
    await session.err("Warning: the lab doesn't support credential plugins: kubectl stores these settings, but never runs the plugin\n");
  }
  changeConfig(session.process, flags, (config) => setFields(config, 'users', entry.name, fields), entry);
  await session.out(`User "${args[0]!}" set.\n`);
}

async function renameContext(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  const [from, to] = args;
  if (from === undefined || to === undefined || args.length > 2) return rejectArgs(invocation);
  if (to === '') throw new CommandError('You must specify a new non-empty context name');
  const { kubeconfig } = loadConfig(session.process, flags);
  const entry: EntryName = { section: 'contexts', name: from };
  const file = fileToChange(session.process, flags, entry);
  const has = (name: string): boolean => kubeconfig.contexts?.some((context) => context.name === name) ?? false;
  if (!has(from)) throw new CommandError(`cannot rename the context "${from}", it's not in ${file}`);
  if (has(to)) throw new CommandError(`cannot rename the context "${from}", the context "${to}" already exists in ${file}`);
  const rename = (config: Kubeconfig): void => {
    for (const context of config.contexts ?? []) if (context.name === from) context.name = to;
  };
  changeConfig(session.process, flags, rename, entry);
  if (kubeconfig['current-context'] === from) changeConfig(session.process, flags, (config) => void (config['current-context'] = to));
  await session.out(`Context "${from}" renamed to "${to}".\n`);
}

/** The fields that `set` and `unset` can name. */
const FIELDS: Readonly<Record<Section, readonly string[]>> = {
  clusters: [
    'server',
    'tls-server-name',
    'insecure-skip-tls-verify',
    'certificate-authority',
    'certificate-authority-data',
    'proxy-url',
    'disable-compression',
    'extensions',
  ],
  users: [
    'client-certificate',
    'client-certificate-data',
    'client-key',
    'client-key-data',
    'token',
    'tokenFile',
    'username',
    'password',
    'exec',
    'auth-provider',
    'extensions',
  ],
  contexts: ['cluster', 'user', 'namespace', 'extensions'],
};
const BOOLEAN_FIELDS: readonly string[] = ['insecure-skip-tls-verify', 'disable-compression'];

/**
 * Parses a property such as `users.admin.token` into its section, entry name and field. Entry names may contain dots, so the last segment
 * counts as the field only if it's in `FIELDS`. For `users` the name is undefined, and for `users.` it's empty.
 */
function propertyOf(property: string): { section: Section; name: string | undefined; field: string | undefined } {
  const [first = '', ...rest] = property.split('.');
  if (property === '') throw new CommandError('you must specify a property');
  if (!Object.hasOwn(FIELDS, first)) throw new CommandError(`unable to parse ${property} after [] at api.Config`);
  const section = first as Section;
  const field = rest.length > 1 && FIELDS[section].includes(rest.at(-1)!) ? rest.pop() : undefined;
  return { section, name: rest.length > 0 ? rest.join('.') : undefined, field };
}

/** Converts a value to its field's type. False becomes undefined, which omits the field. */
function fieldValue({ flags }: Invocation, field: string, value: string): unknown {
  try {
    if (BOOLEAN_FIELDS.includes(field) || field === 'colors') return parseGoBool(value) || undefined;
  } catch (error) {
    throw new CommandError(errorMessage(error));
  }
  if (!field.endsWith('-data')) return value;
  if (flags.on('set-raw-bytes')) return encodeBase64(value);
  try {
    return checkBase64(value);
  } catch (error) {
    throw new CommandError(`error decoding input value: ${errorMessage(error)}`);
  }
}

async function setProperty(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  const [property, value] = args;
  if (property === undefined || value === undefined || args.length > 2) return rejectArgs(invocation);
  if (value === '') throw new CommandError('you cannot use set to unset a property');
  if (property === 'current-context') changeConfig(session.process, flags, (config) => void (config['current-context'] = value));
  else if (property === 'preferences.colors') {
    const preferences = fieldValue(invocation, 'colors', value) ? { colors: true } : {};
    changeConfig(session.process, flags, (config) => void (config.preferences = preferences));
  } else {
    const { section, name, field } = propertyOf(property);
    if (field === undefined || !name) throw new CommandError(`can't set a map to a value: ${property}`);
    const fields = { [field]: fieldValue(invocation, field, value) };
    changeConfig(session.process, flags, (config) => setFields(config, section, name, fields), { section, name });
  }
  await session.out(`Property "${property}" set.\n`);
}

function removeEntry({ session, flags }: Invocation, entry: EntryName): void {
  const remove = (config: Kubeconfig): void => {
    (config as Entry)[entry.section] = entriesOf(config, entry.section).filter((one) => one['name'] !== entry.name);
  };
  changeConfig(session.process, flags, remove, entry);
}

async function unsetProperty(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  const [property] = args;
  if (property === undefined || args.length > 1) return rejectArgs(invocation);
  if (property === 'current-context') changeConfig(session.process, flags, (config) => void (config['current-context'] = ''));
  else if (property === 'preferences.colors') changeConfig(session.process, flags, (config) => void (config.preferences = {}));
  else {
    const { section, name, field } = propertyOf(property);
    if (name === undefined) changeConfig(session.process, flags, (config) => void (config[section] = []));
    else if (field === undefined) removeEntry(invocation, { section, name });
    else if (entriesOf(loadConfig(session.process, flags).kubeconfig, section).some((entry) => entry['name'] === name))
      changeConfig(session.process, flags, (config) => setFields(config, section, name, { [field]: undefined }), { section, name });
    else throw new CommandError(`current map key \`${name}\` is invalid`);
  }
  await session.out(`Property "${property}" unset.\n`);
}

const remover = (what: 'context' | 'cluster' | 'user'): Command => ({
  name: `delete-${what}`,
  short: `Remove a ${what} entry, without changing anything on the server`,
  usage: 'NAME [options]',
  completes: `${what}s`,
  async run(invocation) {
    const { session, flags, args } = invocation;
    const [name] = args;
    if (name === undefined || args.length > 1) return session.out(helpText(invocation.command, invocation.path));
    const section: Section = `${what}s`;
    const file = fileToChange(session.process, flags, { section, name });
    const { kubeconfig } = loadConfig(session.process, flags);
    if (!entriesOf(kubeconfig, section).some((entry) => entry['name'] === name))
      throw new CommandError(`cannot delete ${what} ${name}, not in ${file}`);
    if (what === 'context' && kubeconfig['current-context'] === name)
      await session.err('warning: this removed your active context, use "kubectl config use-context" to select a different one\n');
    removeEntry(invocation, { section, name });
    await session.out(`deleted ${what} ${name} from ${file}\n`);
  },
});

const embedFlag = defineFlag('embed-certs', 'bool', 'Whether the content of certificate files is put into the kubeconfig.');

export const entryCommands: readonly Command[] = [
  remover('cluster'),
  remover('context'),
  remover('user'),
  {
    name: 'rename-context',
    short: 'Give a context another name',
    usage: 'CONTEXT_NAME NEW_NAME [options]',
    completes: 'contexts',
    run: renameContext,
  },
  {
    name: 'set',
    short: 'Write one property by its path, such as contexts.dev.namespace',
    usage: 'PROPERTY_NAME PROPERTY_VALUE [options]',
    completes: 'none',
    flags: [defineFlag('set-raw-bytes', 'bool', 'Whether the value of a data field is given as it is, not in base64.')],
    run: setProperty,
  },
  {
    name: 'set-cluster',
    short: "Save an API server's URL and how to verify it",
    usage:
      'NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com] [options]',
    completes: 'none',
    flags: [
      defineFlag('certificate-authority', 'string', "The CA file that the server's certificate must be signed by."),
      embedFlag,
      defineFlag('insecure-skip-tls-verify', 'bool', "Trust any certificate from this server, even an impostor's."),
      defineFlag('proxy-url', 'string', 'Reach the server through this proxy.'),
      defineFlag('server', 'string', "The API server's URL."),
      defineFlag('tls-server-name', 'string', "The name to expect in the server's certificate, if it isn't the URL's host."),
    ],
    run: setCluster,
  },
  {
    name: 'set-credentials',
    short: "Save a user's certificate, token or other credentials",
    usage:
      'NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password] [options]',
    completes: 'none',
    flags: [
      defineFlag('client-certificate', 'string', 'The certificate file that identifies the user.'),
      defineFlag('client-key', 'string', 'The private key file for that certificate.'),
      embedFlag,
      ...credentialPluginFlags,
      defineFlag('password', 'string', 'The password for HTTP basic authentication.'),
      defineFlag('token', 'string', 'The bearer token that identifies the user.'),
      defineFlag('username', 'string', 'The name for HTTP basic authentication.'),
    ],
    run: setCredentials,
  },
  {
    name: 'unset',
    short: 'Remove one property by its path',
    usage: 'PROPERTY_NAME [options]',
    completes: 'none',
    run: unsetProperty,
  },
];
