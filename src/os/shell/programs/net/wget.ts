/**
 * wget has BusyBox's messages and GNU's common options. It fetches a URL to a file or standard output.
 * FTP, recursion and resuming a partial file aren't supported.
 */
import {
  canonicalHeaderName,
  createHttpClient,
  header,
  HTTP_REASONS,
  NetworkError,
  readAll,
  type HttpResponse,
  type Process,
  type Program,
} from '#host';
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { openForWriting } from '../../io.ts';
import { nothingOutside, pageResponse, withNoInternetNote, type Outside, type Page } from '../../outside.ts';
import { DownloadError, resolveOutside } from '../../resolver.ts';
import { joinPath, resolvePath } from '../../paths.ts';
import { addressesOf } from '../../resolve.ts';
import { plainToTlsResponse } from './plain-to-tls.ts';
import { traceFetch, type Traced } from './tracing.ts';

const DEFAULT_TIMEOUT_S = 900;
const RETRY_PAUSE_MAX_S = 10;
const MAX_REDIRECTS = 5;
const BAR = '*'.repeat(32);

interface Answer {
  readonly response: HttpResponse;
  readonly url: URL;
  close(): void;
}

function readUrl(text: string): URL {
  try {
    const url = new URL(/^[a-z]+:\/\//i.test(text) ? text : `http://${text}`);
    if (url.protocol === 'http:' || url.protocol === 'https:') return url;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  throw new UsageError(`not an http or ftp url: ${text}`);
}

/** A failure that GNU's wget retries, unlike a refused connection. */
class TransientError extends UsageError {}

function toUsageError(error: NetworkError, address: string): UsageError {
  if (error.kind === 'request-deadline') return new TransientError('download timed out');
  const reasons: Readonly<Record<string, string>> = {
    ECONNREFUSED: 'Connection refused',
    EHOSTUNREACH: 'No route to host',
    ETIMEDOUT: 'Connection timed out',
  };
  const reason = reasons[error.code];
  const Failure = error.code === 'ETIMEDOUT' ? TransientError : UsageError;
  if (reason) return new Failure(withNoInternetNote(`can't connect to remote host (${address}): ${reason}`, address));
  if (error.code === 'EPROTO') return new UsageError(`TLS error: ${error.message}`);
  return new TransientError('error getting response');
}

async function outsidePage(process: Process, url: URL, builtIn: Outside): Promise<Page | undefined> {
  try {
    return await resolveOutside(process, url, builtIn);
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error;
    const { message, isOutOfReach } = error;
    throw new UsageError(isOutOfReach ? `bad address '${url.hostname}'\n(${message})` : `can't download '${url.href}': ${message}`);
  }
}

async function sendRequest(process: Process, url: URL, options: GivenOptions, outside: Outside, traced: Traced): Promise<Answer> {
  const page = options.has('post-data') ? undefined : await outsidePage(process, url, outside);
  if (page !== undefined) return { response: pageResponse(page), url, close: () => undefined };
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const [address] = await addressesOf(process, url.hostname);
  if (address === undefined) throw new UsageError(withNoInternetNote(`bad address '${url.hostname}'`, url.hostname));
  if (!options.has('q')) await process.stderr.write(`Connecting to ${url.host} (${address}:${port})\n`);
  const tls = url.protocol === 'https:' ? { insecureSkipVerify: true, serverName: url.hostname } : {};
  const client = createHttpClient(process.network, process.clock, { address, port, ...tls, traceparent: traced.traceparent });
  const body = options.value('post-data');
  const given = options.values('header').map((line): [string, string] => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon).trim().toLowerCase(), line.slice(colon + 1).trim()];
  });
  const defaults: [string, string][] = [
    ['host', url.host],
    ['user-agent', options.value('U') ?? 'Wget'],
    ...(body === undefined ? [] : [['content-type', 'application/x-www-form-urlencoded'] as [string, string]]),
  ];
  const headers = [...defaults.filter(([name]) => header(given, name) === undefined), ...given];
  const seconds = Number(options.value('T') ?? DEFAULT_TIMEOUT_S);
  if (body !== undefined) process.network.noteChange?.();
  try {
    const response = await client
      .request(
        {
          method: options.has('spider') ? 'HEAD' : body === undefined ? 'GET' : 'POST',
          path: `${url.pathname}${url.search}`,
          headers: traced.headers(headers),
          ...(body !== undefined && { body }),
        },
        { timeoutMs: seconds * 1000 },
      )
      .catch(plainToTlsResponse);
    return { response, url, close: () => client.close() };
  } catch (error) {
    client.close();
    throw error instanceof NetworkError ? toUsageError(error, address) : error;
  }
}

/** Follows redirects, and throws UsageError for an error status. */
async function fetchFinal(process: Process, text: string, options: GivenOptions, outside: Outside): Promise<Answer> {
  const first = readUrl(text);
  let answer = await traceFetch(process, first, (traced) => sendRequest(process, first, options, outside, traced));
  for (let hops = 0; ; hops++) {
    const { status, headers } = answer.response;
    const line = `HTTP/1.1 ${status} ${HTTP_REASONS[status] ?? ''}`.trimEnd();
    if (options.has('S'))
      await process.stderr.write(`  ${line}\n${headers.map(([name, value]) => `  ${canonicalHeaderName(name)}: ${value}\n`).join('')}  \n`);
    const location = status >= 300 && status < 400 ? header(headers, 'location') : undefined;
    if (location === undefined && status < 300) return answer;
    answer.close();
    if (location === undefined) throw new UsageError(`server returned error: ${line}`);
    if (hops >= MAX_REDIRECTS) throw new UsageError('too many redirections');
    const next = new URL(location, answer.url);
    answer = await traceFetch(process, next, (traced) => sendRequest(process, next, options, outside, traced));
  }
}

/** Fetches a URL up to `-t` times, where 0 and `inf` mean no limit. BusyBox accepts `-t` but never retries. */
async function fetchWithRetries(process: Tool, url: string, options: GivenOptions, outside: Outside): Promise<Answer> {
  const given = process.isBusybox ? '1' : (options.value('t') ?? '1');
  if (!/^(\d+|inf)$/.test(given)) throw new UsageError(`--tries: Invalid number '${given}'.`, 2);
  for (let attempt = 1; ; attempt++) {
    try {
      return await fetchFinal(process, url, options, outside);
    } catch (error) {
      if (!(error instanceof TransientError) || attempt === Number(given)) throw error;
      if (!options.has('q')) await process.stderr.write(`wget: ${error.message}\nRetrying.\n\n`);
      await process.clock.sleep(Math.min(attempt, RETRY_PAUSE_MAX_S) * 1000);
    }
  }
}

/** BusyBox's progress line for a finished download. */
function progress(name: string, bytes: number): string {
  const size = bytes < 100_000 ? String(bytes) : `${Math.floor(bytes / 1024)}k`;
  return `${name.slice(0, 20).padEnd(20)} 100% |${BAR}| ${size.padStart(5)}  0:00:00 ETA\n`;
}

const keepsExisting = (options: GivenOptions): boolean => options.has('no-clobber') || options.values('n').join('').includes('c');

/**
 * Returns the file name to save to. If that file exists, GNU's wget appends `.1`, `.2` and so on. With -N or -c, the whole file is
 * downloaded again under the same name, because the lab neither compares timestamps nor resumes downloads.
 */
function outputName({ files, cwd, isBusybox }: Tool, url: URL, options: GivenOptions): string {
  const [remoteName, directory] = [url.pathname.split('/').at(-1) || 'index.html', options.value('P')];
  if (directory) files.makeDirectory(resolvePath(cwd, directory), { recursive: true });
  const name = directory ? joinPath(directory, remoteName) : remoteName;
  if (!files.stat(resolvePath(cwd, name)) || options.last('N', 'c')) return name;
  if (isBusybox) throw new UsageError(`can't open '${name}': File exists`);
  if (keepsExisting(options)) throw new UsageError(`File '${name}' already there; not retrieving.`, 0);
  let copy = 1;
  while (files.stat(resolvePath(cwd, `${name}.${copy}`))) copy++;
  return `${name}.${copy}`;
}

async function save(process: Process, answer: Answer, options: GivenOptions, appends: boolean): Promise<void> {
  const output = options.value('O') ?? outputName(process, answer.url, options);
  const toStdout = output === '-';
  const isVerbose = !options.has('q');
  if (isVerbose) await process.stderr.write(toStdout ? 'writing to stdout\n' : `saving to '${output}'\n`);
  const absolute = resolvePath(process.cwd, output);
  const writer = toStdout ? process.stdout : openForWriting(process.files, absolute, appends);
  let bytes = 0;
  try {
    for await (const chunk of answer.response.chunks()) {
      bytes += typeof chunk === 'string' ? new TextEncoder().encode(chunk).length : chunk.length;
      await writer.write(chunk);
    }
  } catch (error) {
    throw error instanceof NetworkError ? new UsageError('read error: Connection reset by peer') : error;
  }
  if (!isVerbose) return options.has('show-progress') ? process.stderr.write(progress(output.split('/').at(-1)!, bytes)) : undefined;
  const name = toStdout ? '-' : output;
  await process.stderr.write(`${progress(name, bytes)}${toStdout ? 'written to stdout' : `'${output}' saved`}\n`);
}

async function download(process: Process, url: string, options: GivenOptions, outside: Outside, appends: boolean): Promise<void> {
  const answer = await fetchWithRetries(process, url, options, outside);
  try {
    if (!options.has('spider')) await save(process, answer, options, appends);
    else if (!options.has('q')) await process.stderr.write('remote file exists\n');
  } finally {
    answer.close();
  }
}

async function listedUrls({ files, cwd, stdin }: Process, list: string | undefined): Promise<string[]> {
  if (list === undefined) return [];
  return (list === '-' ? await readAll(stdin) : files.readText(resolvePath(cwd, list))).match(/\S+/g) ?? [];
}

/** Returns the wget program. `outside` serves the built-in copies of Internet pages. */
export const wgetWith = (outside: Outside): Program =>
  applet(
    {
      flags: 'qScN4',
      // Parse -nv, -nc and the like as the option -n with a value.
      values: 'OTUPYtni',
      long: {
        quiet: 'q',
        timeout: 'T',
        'output-document': 'O',
        'server-response': 'S',
        'user-agent': 'U',
        tries: 't',
        continue: 'c',
        timestamping: 'N',
        'input-file': 'i',
        'directory-prefix': 'P',
        spider: 'spider',
        'no-check-certificate': 'no-check-certificate',
        'no-verbose': 'no-verbose',
      },
      // --https-only is accepted and has no effect, because it applies only to recursive downloads.
      longFlags: ['show-progress', 'https-only', 'no-clobber'],
      longValues: ['header', 'post-data'],
    },
    async (process, options) => {
      const urls = [...options.operands, ...(await listedUrls(process, options.value('i')))];
      if (urls.length === 0) throw new UsageError("missing URL\nTry 'wget --help' for more information.");
      const unknown = /[^cdHpv]/.exec(options.values('n').join(''));
      if (unknown) throw new UsageError(`illegal option -- \`-n${unknown[0]}'`, 2);
      if (!options.has('q') && (options.has('no-verbose') || options.values('n').join('').includes('v')))
        await process.stderr.write('wget: warning: the lab ignores the option --no-verbose\n');
      const output = options.value('O') ?? '-';
      if (keepsExisting(options) && output !== '-' && process.files.stat(resolvePath(process.cwd, output)))
        throw new UsageError(`File '${output}' already there; not retrieving.`);
      if (keepsExisting(options) && options.has('N')) throw new UsageError("Can't timestamp and not clobber old files at the same time.");
      let [status, appends] = [0, false];
      for (const url of urls)
        try {
          await download(process, url, options, outside, appends);
          appends = options.has('O');
        } catch (error) {
          if (!(error instanceof UsageError) || process.isBusybox) throw error;
          status ||= error.exitCode;
          await process.stderr.write(`wget: ${error.message}\n`);
        }
      return status;
    },
  );

export const wget = wgetWith(nothingOutside);
