/** --raw sends a request to an API path, optionally with a file as the body, and prints the response unchanged. */
import type { Invocation } from './command.ts';
import { dryRunOf } from './dry-run.ts';
import { CommandError } from './errors.ts';
import { manifestBytes } from './manifests.ts';

/** Handles --raw for create, replace and delete. Throws CommandError for conflicting flags. */
export async function sendRaw({ session, flags }: Invocation, method: 'POST' | 'PUT' | 'DELETE'): Promise<void> {
  const paths = flags.list('filename');
  if (paths.length === 0 && flags.text('kustomize') === '' && method !== 'DELETE') throw new CommandError('must specify one of -f and -k');
  if (flags.text('output') !== '') throw new CommandError('--raw and --output are mutually exclusive');
  if (paths.length > 1 || flags.text('kustomize') !== '' || /^https?:\/\//.test(paths[0] ?? ''))
    throw new CommandError('--raw can only use a single local file or stdin');
  if (flags.on('recursive')) throw new CommandError('--raw and --recursive are mutually exclusive');
  if (flags.text('selector') !== '') throw new CommandError('--raw and --selector (-l) are mutually exclusive');
  if (flags.on('interactive')) throw new CommandError('--interactive can not be used with --raw');
  // Refuse --dry-run, which the real kubectl would ignore here and send the request anyway.
  if (dryRunOf(flags) !== 'none') throw new CommandError('--raw and --dry-run are mutually exclusive');
  const target = flags.text('raw');
  if (!/^(\/|https?:)/.test(target)) throw new CommandError(`--raw must be a valid URL path: parse "${target}": invalid URI for request`);
  const [path] = paths;
  const body = path === undefined ? {} : { body: await manifestBytes(session, path), contentType: 'application/json' };
  const response = await session.send({ method, path: target, accept: 'application/json, */*', isRaw: true, ...body });
  await session.out(await response.text());
}
