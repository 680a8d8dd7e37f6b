/** --raw sends a request to an API path, optionally with a file as the body, and prints the response unchanged. */
import { header } from '#host';
import type { Invocation } from './command.ts';
import { dryRunOf } from './dry-run.ts';
import { CommandError } from './errors.ts';
import { manifestBytes } from './manifests.ts';

/** The redirect limit of Go's HTTP client. */
const REDIRECTS_MAX = 10;

/** `get --raw` follows redirects, because the API server's Service proxy redirects a path without a trailing slash. */
export async function getRaw({ session, flags }: Invocation): Promise<void> {
  let path = flags.text('raw').replace(/[?&]([^=&]+)(?=&|$)/g, '$&=');
  for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
    const response = await session.send({ method: 'GET', path, accept: 'application/json, */*' });
    const location = response.status >= 300 ? header(response.headers, 'location') : undefined;
    if (location === undefined) {
      // Stream the body, because a watch or a followed log never ends.
      const decoder = new TextDecoder();
      for await (const chunk of response.chunks())
        await session.out(typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }));
      return;
    }
    const next = new URL(location, `${session.config.server}${path}`);
    path = `${next.pathname}${next.search}`;
  }
  throw new CommandError(`stopped after ${REDIRECTS_MAX} redirects`);
}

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
  const response = await session.send({ method, path: target, accept: 'application/json, */*', ...body });
  await session.out(await response.text());
}
