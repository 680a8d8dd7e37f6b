/** `kubeadm token` creates, lists and deletes bootstrap tokens, which are stored as Secrets in kube-system. */
import type { Secret } from '#api';
import { isAlreadyExists, isNotFound, StatusError } from '#apimachinery';
import { readKubeconfig, resources } from '#client';
import type { Process } from '#host';
import { decodeBase64Text, humanDuration } from '#stdlib';
import { ADMIN_CONF, clientOf, kubeconfigPath } from '../api-access.ts';
import { bootstrapTokenSecret } from '../bootstrap-objects.ts';
import { CommandError } from '../command-error.ts';
import { wouldCreate } from '../dry-run.ts';
import { OUTPUT_FLAGS } from '../flags.ts';
import { caCertHash } from '../join/discovery.ts';
import { printerOf } from '../output.ts';
import { configDocuments } from '../settings.ts';
import { plannedToken, type TokenSettings } from '../token-settings.ts';
import { newToken, TOKEN } from '../tokens.ts';
import type { Invocation, KubeadmCommand } from './command.ts';

const HEADER =
  'TOKEN                     TTL         EXPIRES                USAGES                   DESCRIPTION                                              EXTRA GROUPS';

/** The token commands also work for a user who can't read admin.conf, with that user's own kubeconfig. */
function defaultKubeconfig({ credentials, env, files }: Process): string {
  const own = env['KUBECONFIG'] || `${env['HOME'] ?? ''}/.kube/config`;
  return credentials.uid !== 0 && files.stat(own) ? own : ADMIN_CONF;
}

async function create({ process, flags, args, isDryRun, waiter }: Invocation): Promise<string> {
  const init = configDocuments(process, flags)?.find(({ kind }) => kind === 'InitConfiguration');
  const [settings, ...others] = (init?.['bootstrapTokens'] ?? []) as readonly TokenSettings[];
  const first = plannedToken(process, flags, args[0], settings);
  if (flags.text('certificate-key') && !flags.on('print-join-command'))
    throw new CommandError('cannot use --certificate-key without --print-join-command');
  for (const planned of [first, ...others.map((other) => plannedToken(process, flags, undefined, other))]) {
    const secret = bootstrapTokenSecret(planned.token, process.clock.wallMs(), { ...planned, description: planned.description ?? '' });
    if (isDryRun) await process.stdout.write(wouldCreate(secret));
    else {
      const client = clientOf(process, flags, defaultKubeconfig(process));
      await waiter.until({ limit: 'kubernetesAPICall' }, async () => {
        try {
          await client.create(resources.secrets, secret as unknown as Secret);
        } catch (error) {
          if (!(error instanceof StatusError) || !isAlreadyExists(error)) throw error;
          throw new CommandError(`a token with id "${planned.token.split('.')[0]!}" already exists`);
        }
      });
    }
  }
  if (!flags.on('print-join-command')) return `${first.token}\n`;
  const config = readKubeconfig(process, kubeconfigPath(process, flags, defaultKubeconfig(process)));
  const hash = caCertHash(process.crypto, config.rootCas![0]!.publicKey);
  const certificateKey = flags.get('certificate-key');
  const more = certificateKey === undefined ? '' : `--control-plane --certificate-key ${certificateKey}`;
  return `kubeadm join ${config.server.replace('https://', '')} --token ${first.token} --discovery-token-ca-cert-hash ${hash} ${more}\n`;
}

/** A token as `--output` shows it. Empty fields are left out. */
interface ListedToken {
  readonly token: string;
  readonly description: string | undefined;
  readonly expires: string | undefined;
  readonly usages: readonly string[] | undefined;
  readonly groups: readonly string[] | undefined;
}

function tokenOf({ data }: Secret): ListedToken {
  const read = (key: string): string | undefined => decodeBase64Text(data?.[key] ?? '') || undefined;
  const usages = ['authentication', 'signing'].filter((usage) => read(`usage-bootstrap-${usage}`) === 'true');
  return {
    token: `${read('token-id') ?? ''}.${read('token-secret') ?? ''}`,
    description: read('description'),
    expires: read('expiration'),
    usages: usages.length > 0 ? usages : undefined,
    groups: read('auth-extra-groups')?.split(','),
  };
}

async function list({ process, flags }: Invocation): Promise<string> {
  const print = printerOf(flags);
  const { items } = await clientOf(process, flags, defaultKubeconfig(process)).list(resources.secrets, {
    namespace: 'kube-system',
    fieldSelector: 'type=bootstrap.kubernetes.io/token',
  });
  const tokens = items.map(tokenOf);
  if (print) return print('BootstrapToken', tokens);
  const lines = tokens.map(({ token, description = '<none>', expires, usages = ['<none>'], groups = ['<none>'] }) => {
    const ttl = expires ? humanDuration(new Date(expires).getTime() - process.clock.wallMs()) : '<forever>';
    return `${token}   ${ttl.padEnd(11)} ${(expires ?? '<never>').padEnd(22)} ${usages.join(',').padEnd(24)} ${description.padEnd(56)} ${groups.join(',')}`;
  });
  return `${[HEADER, ...lines].join('\n')}\n`;
}

const TOKEN_FORMS = String.raw`"\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z" or "\\A([a-z0-9]{6})\\z"`;

async function remove({ process, flags, args, isDryRun }: Invocation): Promise<string> {
  if (args.length === 0) throw new CommandError(`missing argument; 'token delete' is missing token of form ${TOKEN_FORMS}`);
  const ids = args.map((given) => TOKEN.exec(given)?.[1] ?? given);
  const malformed = ids.find((id) => !/^[a-z0-9]{6}$/.test(id));
  if (malformed !== undefined) throw new CommandError(`given token didn't match pattern ${TOKEN_FORMS}: "${malformed}"`);
  const client = isDryRun ? undefined : clientOf(process, flags, defaultKubeconfig(process));
  for (const id of ids) {
    try {
      await client?.delete(resources.secrets, `bootstrap-token-${id}`, 'kube-system');
    } catch (error) {
      if (error instanceof StatusError && isNotFound(error))
        throw new CommandError(`failed to delete bootstrap token "${id}": ${error.message}`);
      throw error;
    }
    await process.stdout.write(
      client
        ? `bootstrap token "${id}" deleted\n`
        : `[dryrun] Would perform action DELETE on resource "secrets" in API group "core/v1"\n[dryrun] Resource name "bootstrap-token-${id}", namespace "kube-system"\n`,
    );
  }
  return '';
}

export const tokenCommands: readonly KubeadmCommand[] = [
  {
    name: 'token create',
    about: 'Create a token in the cluster',
    usage: '[token]',
    flags: 'certificate-key config description groups print-join-command ttl usages',
    run: create,
  },
  {
    name: 'token delete',
    about: 'Delete tokens from the cluster',
    usage: '[token-value] ...',
    run: remove,
  },
  {
    name: 'token generate',
    about: 'Print a random token without storing it',
    run: ({ process }) => `${newToken(process)}\n`,
  },
  { name: 'token list', about: "List the cluster's tokens", flags: OUTPUT_FLAGS, variable: ['output'], run: list },
];
