/** `kubeadm token`: bootstrap tokens as Secrets in kube-system. */
import type { Secret } from '#api';
import { isNotFound, StatusError } from '#apimachinery';
import { loadKubeconfig, resources } from '#client';
import { decodeBase64Text, humanDuration, parseDuration } from '#stdlib';
import { clientOf, kubeconfigPath, persist } from '../api-access.ts';
import { bootstrapTokenSecret } from '../bootstrap-objects.ts';
import { CommandError } from '../command-error.ts';
import { wouldCreate } from '../dry-run.ts';
import { caCertHash } from '../join/discovery.ts';
import { newToken, TOKEN } from '../tokens.ts';
import type { Invocation, KubeadmCommand } from './command.ts';

const HEADER =
  'TOKEN                     TTL         EXPIRES                USAGES                   DESCRIPTION                                              EXTRA GROUPS';

/** `--ttl`; undefined: as long as kubeadm has it by default. Throws in pflag's words. */
function ttlMs(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  try {
    return parseDuration(text);
  } catch (error) {
    throw new CommandError(`invalid argument "${text}" for "--ttl" flag: ${(error as Error).message}`);
  }
}

async function create({ process, flags, args, isDryRun }: Invocation): Promise<string> {
  const value = args[0] ?? newToken(process);
  if (!TOKEN.test(value))
    throw new CommandError(`the bootstrap token "${value}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`);
  const secret = bootstrapTokenSecret(value, process.clock.wallMs(), flags.get('description') ?? '', ttlMs(flags.get('ttl')));
  if (isDryRun) await process.stdout.write(wouldCreate(secret));
  else {
    const client = clientOf(process, flags);
    await persist(process, () => client.create(resources.secrets, secret as unknown as Secret));
  }
  if (!flags.boolean('print-join-command', false)) return `${value}\n`;
  const config = loadKubeconfig(process.files, kubeconfigPath(process, flags), process.crypto);
  const hash = caCertHash(process.crypto, config.rootCas![0]!.publicKey);
  const certificateKey = flags.get('certificate-key');
  const more = certificateKey === undefined ? '' : `--control-plane --certificate-key ${certificateKey}`;
  return `kubeadm join ${config.server.replace('https://', '')} --token ${value} --discovery-token-ca-cert-hash ${hash} ${more}\n`;
}

async function list({ process, flags }: Invocation): Promise<string> {
  const { items } = await clientOf(process, flags).list(resources.secrets, {
    namespace: 'kube-system',
    fieldSelector: 'type=bootstrap.kubernetes.io/token',
  });
  const lines = items.map((secret) => {
    const read = (key: string): string => decodeBase64Text(secret.data?.[key] ?? '');
    const expires = read('expiration');
    const ttl = expires ? humanDuration(new Date(expires).getTime() - process.clock.wallMs()) : '<forever>';
    return `${read('token-id')}.${read('token-secret')}   ${ttl.padEnd(11)} ${(expires || '<never>').padEnd(22)} authentication,signing   ${(read('description') || '<none>').padEnd(56)} ${read('auth-extra-groups')}`;
  });
  return `${[HEADER, ...lines].join('\n')}\n`;
}

async function remove({ process, flags, args, isDryRun }: Invocation): Promise<string> {
  if (args.length === 0) throw new CommandError('missing argument; \'token delete\' is missing token of form "^([a-z0-9]{6})$"');
  const client = isDryRun ? undefined : clientOf(process, flags);
  let said = '';
  for (const given of args) {
    const id = TOKEN.exec(given)?.[1] ?? given;
    if (!/^[a-z0-9]{6}$/.test(id))
      throw new CommandError(
        `given token didn't match pattern "^([a-z0-9]{6})$" or "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z": "${given}"`,
      );
    try {
      await client?.delete(resources.secrets, `bootstrap-token-${id}`, 'kube-system');
    } catch (error) {
      if (error instanceof StatusError && isNotFound(error))
        throw new CommandError(`failed to delete bootstrap token "${id}": ${error.message}`);
      throw error;
    }
    said += client
      ? `bootstrap token "${id}" deleted\n`
      : `[dryrun] Would perform action DELETE on resource "secrets" in API group "core/v1"\n[dryrun] Resource name "bootstrap-token-${id}", namespace "kube-system"\n`;
  }
  return said;
}

export const tokenCommands: readonly KubeadmCommand[] = [
  {
    name: 'token create',
    about: 'Create bootstrap tokens on the server',
    values: ['description', 'groups', 'ttl', 'usages', 'certificate-key'],
    switches: ['print-join-command'],
    run: create,
  },
  { name: 'token delete', about: 'Delete bootstrap tokens on the server', run: remove },
  {
    name: 'token generate',
    about: 'Generate and print a bootstrap token, but do not create it on the server',
    run: ({ process }) => `${newToken(process)}\n`,
  },
  { name: 'token list', about: 'List bootstrap tokens on the server', values: ['output'], run: list },
];
