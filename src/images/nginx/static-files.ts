/** Serves files according to `root`, `alias`, `try_files`, `index` and `autoindex`. Range requests aren't supported. */
import { cleanPath, FileError, header, type FileStat } from '#host';
import { escapeHtml } from '../base/http-server.ts';
import { attempt, systemError } from './errors.ts';
import { escapeUri, redirectReply, rootOf, statusReply, workerFilesOf, type Exchange, type Outcome, type Reply } from './exchange.ts';
import { logError } from './logs.ts';
import { fileOf, interpolate } from './variables.ts';

const BUILT_IN_TYPES: ReadonlyMap<string, string> = new Map([
  ['html', 'text/html'],
  ['gif', 'image/gif'],
  ['jpg', 'image/jpeg'],
]);
const NAME_COLUMNS = 50;

export function contentTypeOf({ scope, uri }: Exchange): string {
  const extension = /\.([^./]+)$/.exec(uri)?.[1]?.toLowerCase() ?? '';
  const blocks = scope.all('types');
  let type = blocks.length === 0 ? BUILT_IN_TYPES.get(extension) : undefined;
  for (const { block } of blocks) type = block!.find(({ args }) => args.includes(extension))?.name ?? type;
  return type ?? scope.value('default_type') ?? 'text/plain';
}

function statOf({ instance }: Exchange, path: string): FileStat | undefined {
  const stat = attempt(() => instance.process.files.stat(cleanPath(path)));
  return stat instanceof FileError ? undefined : stat;
}

function failure(exchange: Exchange, call: string, error: FileError): Reply {
  const isMissing = ['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'].includes(error.code);
  if (!isMissing || exchange.scope.isOn('log_not_found', true)) logError(exchange, `${call} ${systemError(error)}`);
  return statusReply(isMissing ? 404 : error.code === 'EACCES' ? 403 : 500);
}

/** Implements `try_files`: sets the URI to the first file that exists. If none does, it returns the last argument's status or URI. */
export function tryFiles(exchange: Exchange, names: readonly string[]): Outcome | undefined {
  const prefix = exchange.uri.slice(0, rootOf(exchange).skipped);
  for (const name of names.slice(0, -1)) {
    const isDirectory = name.endsWith('/');
    const given = interpolate(exchange, isDirectory ? name.slice(0, -1) : name);
    const uri = name.includes('$') && given.startsWith(prefix) ? given : prefix + given;
    if (statOf(exchange, fileOf(exchange, uri))?.kind !== (isDirectory ? 'directory' : 'file')) continue;
    exchange.uri = uri;
    return undefined;
  }
  const last = names.at(-1)!;
  return last.startsWith('=') ? statusReply(Number(last.slice(1))) : interpolate(exchange, last);
}

function listing(exchange: Exchange, directory: string): Reply {
  const names = attempt(() => workerFilesOf(exchange.instance).list(cleanPath(directory)));
  if (names instanceof FileError) return failure(exchange, `opendir() "${directory}" failed`, names);
  const [directories, files]: [string[], string[]] = [[], []];
  for (const name of names) {
    const stat = name.startsWith('.') ? undefined : statOf(exchange, `${directory}/${name}`);
    if (!stat) continue;
    const isDirectory = stat.kind === 'directory';
    const full = isDirectory ? `${name}/` : name;
    const shown = full.length > NAME_COLUMNS ? `${full.slice(0, NAME_COLUMNS - 3)}..>` : full;
    const [, day, month, year, time] = new Date(stat.modifiedMs).toUTCString().split(' ');
    const details = `${day!}-${month!}-${year!} ${time!.slice(0, 5)} ${(isDirectory ? '-' : String(stat.sizeBytes)).padStart(19)}`;
    const link = `<a href="${escapeUri(full)}">${escapeHtml(shown)}</a>`;
    (isDirectory ? directories : files).push(`${link}${' '.repeat(NAME_COLUMNS - shown.length)} ${details}\r\n`);
  }
  const title = `Index of ${escapeHtml(exchange.uri)}`;
  const rows = [...directories, ...files].join('');
  const body = `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<h1>${title}</h1><hr><pre><a href="../">../</a>\r\n${rows}</pre><hr></body>\r\n</html>\r\n`;
  return { status: 200, headers: [['content-type', 'text/html']], body };
}

function serveDirectory(exchange: Exchange, directory: string): Outcome {
  const { scope, uri, args } = exchange;
  const indexes = scope.all('index').flatMap((directive) => directive.args.map((name) => interpolate(exchange, name)));
  if (indexes.length === 0) indexes.push('index.html');
  const index = indexes.find((name) => name.startsWith('/') || statOf(exchange, directory + name));
  if (index !== undefined) return `${index.startsWith('/') ? '' : uri}${index}?${args}`;
  if (statOf(exchange, directory)?.kind !== 'directory')
    return failure(exchange, `"${directory}${indexes[0]!}" is not found`, new FileError('ENOENT', directory));
  if (scope.isOn('autoindex', false)) return listing(exchange, directory);
  logError(exchange, `directory index of "${directory}" is forbidden`);
  return statusReply(403);
}

/** Serves the file or directory that the URI maps to. */
export function serveFile(exchange: Exchange): Outcome {
  const { uri, args, method, scope, request, instance } = exchange;
  if (!['GET', 'HEAD', 'POST'].includes(method)) return statusReply(405);
  const path = fileOf(exchange, uri);
  if (uri.endsWith('/')) return serveDirectory(exchange, path);
  const stat = statOf(exchange, path);
  if (stat?.kind === 'directory') return redirectReply(exchange, 301, `${escapeUri(uri)}/${args ? `?${args}` : ''}`);
  const body = attempt(() => workerFilesOf(instance).readBytes(cleanPath(path)));
  if (body instanceof FileError) return failure(exchange, `open() "${path}" failed`, body);
  if (method === 'POST') return statusReply(405);
  const modified = new Date(stat!.modifiedMs).toUTCString();
  const tag = `"${Math.floor(stat!.modifiedMs / 1000).toString(16)}-${body.length.toString(16)}"`;
  const validators: [string, string][] = [['last-modified', modified]];
  if (scope.isOn('etag', true)) validators.push(['etag', tag]);
  if (header(request.headers, 'if-none-match')?.includes(tag) ?? header(request.headers, 'if-modified-since') === modified)
    return { status: 304, headers: validators, body: '' };
  const headers: [string, string][] = [
    ['content-type', contentTypeOf(exchange)],
    ['content-length', String(body.length)],
    ...validators,
    ['accept-ranges', 'bytes'],
  ];
  return { status: 200, headers, body };
}
