/** The `exec` and `auth-provider` fields of a kubeconfig's user, as `config set-credentials` writes them. The lab runs neither kind of plugin. */
import { defineFlag } from '../../common-flags.ts';
import { CommandError } from '../../errors.ts';
import type { Flags, FlagSpec } from '../../flags.ts';

export const credentialPluginFlags: readonly FlagSpec[] = [
  defineFlag('auth-provider', 'string', 'The legacy authentication plugin that the user logs in with.'),
  defineFlag('auth-provider-arg', 'list', 'A setting for --auth-provider, as key=value. Remove one with key-.'),
  defineFlag('exec-api-version', 'string', 'The ExecCredential version that --exec-command prints.'),
  defineFlag('exec-arg', 'list', 'An argument for --exec-command. The ones you give replace the saved ones.'),
  defineFlag('exec-command', 'string', 'A program that kubectl runs to get credentials.'),
  defineFlag('exec-env', 'array', 'A variable for --exec-command, as key=value. Remove one with key-.'),
  defineFlag('exec-interactive-mode', 'string', 'Whether the exec credential plugin may read stdin: Never, IfAvailable or Always'),
  defineFlag('exec-provide-cluster-info', 'bool', 'Whether the exec credential plugin gets information about the cluster'),
];

/** The fields of a kubeconfig's user entry that configure a credential plugin. */
export interface CredentialPlugins {
  exec?: { env?: readonly { name: string; value: string }[] | null; [field: string]: unknown };
  'auth-provider'?: { name: string; config?: Record<string, string> | null };
}

/** Applies the `key=value` and `key-` items of a flag. */
function changedPairs(flags: Flags, flag: string, before: readonly (readonly [string, string])[]): [string, string][] {
  const pairs = new Map(before);
  for (const item of flags.list(flag)) {
    const equals = item.indexOf('=');
    if (equals > 0) pairs.set(item.slice(0, equals), item.slice(equals + 1));
    else if (item.endsWith('-')) pairs.delete(item.slice(0, -1));
    else throw new CommandError(`invalid ${flag} format: ${item}`);
  }
  return [...pairs];
}

function changedExec(flags: Flags, before: CredentialPlugins['exec']): CredentialPlugins['exec'] {
  const mode = flags.text('exec-interactive-mode');
  if (!['', 'IfAvailable', 'Never', 'Always'].includes(mode))
    throw new CommandError('invalid interactive mode type, can be only IfAvailable, Never, Always');
  if (!before && !flags.given('exec-command')) return undefined;
  const env = changedPairs(flags, 'exec-env', before?.env?.map(({ name, value }) => [name, value] as const) ?? []);
  return {
    args: null,
    provideClusterInfo: false,
    ...before,
    // Changing the command clears the old command's arguments.
    ...(flags.given('exec-command') && { command: flags.text('exec-command'), args: null }),
    ...(flags.given('exec-arg') && { args: flags.list('exec-arg') }),
    ...(flags.given('exec-api-version') && { apiVersion: flags.text('exec-api-version') }),
    ...(flags.given('exec-provide-cluster-info') && { provideClusterInfo: flags.on('exec-provide-cluster-info') }),
    ...(mode && { interactiveMode: mode }),
    env: env.length > 0 ? env.map(([name, value]) => ({ name, value })) : null,
  };
}

/** Returns a user entry's `exec` and `auth-provider` fields with the flags applied. Throws CommandError. */
export function changedCredentialPlugins(flags: Flags, user: CredentialPlugins): Record<string, unknown> {
  const provider = user['auth-provider'];
  const name = flags.text('auth-provider') || provider?.name;
  const config = changedPairs(flags, 'auth-provider-arg', name === provider?.name ? Object.entries(provider?.config ?? {}) : []);
  return {
    exec: changedExec(flags, user.exec),
    'auth-provider': name ? { name, config: config.length > 0 ? Object.fromEntries(config) : null } : undefined,
  };
}
