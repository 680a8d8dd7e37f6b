/** scp: copies files between this machine and another by way of ssh. */
import { FileError, keptOpen, type ByteReader, type Files, type Process, type Program } from '#host';
import { baseName, quoteForShell, readOptions, resolvePath, UsageError } from '#shell';
import { ssh } from './ssh.ts';

const USAGE = 'usage: scp [-346ABCOpqRrsTv] [-P port] [-i identity_file] source ... target';

/** `host:path` with the host as ssh takes it; undefined host: a path of this machine. */
function placeOf(word: string): { readonly host: string | undefined; readonly path: string } {
  const [, host, path = ''] = /^([^/:]+):(.*)$/.exec(word) ?? [];
  return host === undefined ? { host, path: word } : { host, path: path === '' ? '.' : path };
}

const noInput: ByteReader = { read: () => Promise.resolve(undefined), cancel: () => undefined };

/** A reader of one text. */
function reading(bytes: Uint8Array): ByteReader {
  let left: Uint8Array | undefined = bytes;
  return {
    read() {
      const chunk = left;
      left = undefined;
      return Promise.resolve(chunk);
    },
    cancel: () => undefined,
  };
}

/** Another machine, as the words that lead ssh there. */
type Remote = readonly string[];

/** Runs a line on another machine; gives what it printed. Throws with its exit code where it failed. */
async function remote(process: Process, host: Remote, line: string, stdin = noInput): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const child = process.spawn(ssh, {
    name: 'ssh',
    argv: ['-T', ...host, line],
    env: process.env,
    cwd: process.cwd,
    stdin,
    stdout: {
      write(chunk) {
        chunks.push(typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk);
        return Promise.resolve();
      },
      close: () => undefined,
    },
    stderr: keptOpen(process.stderr),
  });
  const { code } = await child.exit;
  if (code !== 0) throw new UsageError('', code);
  const all = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    all.set(chunk, at);
    at += chunk.length;
  }
  return all;
}

/** Files below a path with their names relative to it; '' for the path itself. */
function filesBelow(files: Files, path: string, below = ''): string[] {
  if (files.stat(path)?.kind !== 'directory') return [below];
  return files.list(path).flatMap((name) => filesBelow(files, `${path}/${name}`, `${below}/${name}`));
}

async function upload(process: Process, source: string, host: Remote, target: string, isRecursive: boolean): Promise<void> {
  const { files, cwd } = process;
  const path = resolvePath(cwd, source);
  const stat = files.stat(path);
  if (!stat) throw new UsageError(`scp: stat local "${source}": No such file or directory`);
  if (stat.kind === 'directory' && !isRecursive) throw new UsageError(`scp: local "${source}" is not a regular file`);
  for (const below of filesBelow(files, path)) {
    const name = quoteForShell(`/${baseName(path)}${below}`);
    const to = quoteForShell(`${target}${below}`);
    const line = `t=${to}; if [ -d ${quoteForShell(target)} ]; then t=${quoteForShell(target)}${name}; fi; mkdir -p "$(dirname "$t")" && cat > "$t"`;
    await remote(process, host, line, reading(files.readBytes(`${path}${below}`)));
  }
}

async function download(process: Process, host: Remote, source: string, target: string, isRecursive: boolean): Promise<void> {
  const { files, cwd } = process;
  const quoted = quoteForShell(source);
  const text = new TextDecoder().decode(await remote(process, host, `if [ -d ${quoted} ]; then find ${quoted} -type f; else echo; fi`));
  const found = text.split('\n').filter((line) => line !== '');
  if (found.length > 0 && !isRecursive) throw new UsageError(`scp: download ${source}: not a regular file`);
  const to = resolvePath(cwd, target);
  const base = files.stat(to)?.kind === 'directory' ? `${to === '/' ? '' : to}/${baseName(source)}` : to;
  for (const path of found.length > 0 ? found : [source]) {
    const own = found.length > 0 ? `${base}${path.slice(source.length)}` : base;
    const content = await remote(process, host, `cat ${quoteForShell(path)}`);
    files.makeDirectory(own.slice(0, own.lastIndexOf('/')) || '/', { recursive: true });
    files.write(own, content);
  }
}

/** Whether a path on this machine or on another one is a directory. */
async function isDirectory(process: Process, host: Remote | undefined, path: string): Promise<boolean> {
  if (!host) return process.files.stat(resolvePath(process.cwd, path))?.kind === 'directory';
  return (await remote(process, host, `if [ -d ${quoteForShell(path)} ]; then echo; fi`)).length > 0;
}

async function run(process: Process): Promise<number> {
  const options = readOptions(process.argv, { flags: '346ABCOpqRrsTv', values: 'Pioc' });
  const [target, ...sources] = [...options.operands].reverse();
  if (target === undefined || sources.length === 0) throw new UsageError(USAGE);
  if (options.operands.includes('')) throw new UsageError('scp: a file name may not be empty');
  const to = placeOf(target);
  const passedOn = [...options.values('o').flatMap((setting) => ['-o', setting]), ...options.values('P').flatMap((port) => ['-p', port])];
  const reach = (host: string): Remote => [...passedOn, '--', host];
  if (sources.length > 1 && !(await isDirectory(process, to.host === undefined ? undefined : reach(to.host), to.path)))
    throw new UsageError(`scp: ${to.path}: Not a directory`);
  for (const source of sources.reverse()) {
    const from = placeOf(source);
    if (from.host !== undefined && to.host !== undefined) throw new UsageError('scp: one side of a copy has to be this machine');
    if (from.host !== undefined) await download(process, reach(from.host), from.path, to.path, options.has('r'));
    else if (to.host !== undefined) await upload(process, from.path, reach(to.host), to.path, options.has('r'));
    else throw new UsageError('scp: neither side names another machine; cp copies here');
  }
  return 0;
}

export const scp: Program = async (process) => {
  try {
    return await run(process);
  } catch (error) {
    if (error instanceof FileError) await process.stderr.write(`scp: ${error.message}\n`);
    else if (!(error instanceof UsageError)) throw error;
    else if (error.message) await process.stderr.write(`${error.message}\n`);
    return error instanceof UsageError ? error.exitCode : 1;
  }
};
