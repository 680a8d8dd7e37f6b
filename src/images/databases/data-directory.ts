/** Stores a database server's data as one JSON file in its data directory, and runs the init scripts that fill it at the first start. */
import { FileError, type Process } from '#host';
import { resolvePath } from '#shell';
import type { Executables } from '#containerd/oci';
import { userland } from '../base/userland.ts';
import { printError, print, textOf } from './software.ts';
import { DatabaseError } from './wire.ts';

const DATA_MAX_BYTES = 1024 ** 2;
const SCRIPTS = '/docker-entrypoint-initdb.d';

export interface Store<Data> {
  /** Whether the init scripts have to run, or to continue after a resume. */
  readonly isNew: boolean;
  /** Runs `work` on a copy of the data, and saves it before resolving. If `work` throws, nothing changes. */
  transact<Result>(work: (data: Data) => Result): Promise<Result>;
}

/** Lists a directory. One that is missing or unreadable counts as empty, and writing the store then reports the problem. */
function entriesOf({ files }: Process, directory: string): string[] {
  try {
    return files.list(directory);
  } catch (error) {
    if (error instanceof FileError) return [];
    throw error;
  }
}

/** Opens the store in a directory. If it's new, `initial` gets the names of the directory's other entries, and supplies the data. Throws DatabaseError. */
export async function openStore<Data>(
  process: Process,
  given: string,
  name: string,
  initial: (entries: readonly string[]) => Data,
): Promise<Store<Data>> {
  const { files } = process;
  const directory = resolvePath(process.cwd, given);
  const path = `${directory}/${name}.json`;
  const found = textOf(process, path);
  let text = found || JSON.stringify(initial(entriesOf(process, directory).filter((entry) => entry !== `${name}.json`)));
  let isKept = true;
  try {
    JSON.parse(text);
    if (!files.stat(directory)) files.makeDirectory(directory, { recursive: true });
    files.write(path, text);
  } catch (error) {
    if (!(error instanceof FileError)) throw new DatabaseError('file', `${path} is corrupt: ${String(error)}`);
    // Fall back to memory. Real images declare a volume here, which is writable even with a read-only root file system.
    isKept = false;
    await printError(process, `SIMULATED: ${directory}: ${error.message}. The data stays in memory and ends with the container.`);
  }
  return {
    isNew: !found || process.progress?.get('initScript') !== undefined,
    async transact(work) {
      const data = JSON.parse(text) as Data;
      const result = work(data);
      const changed = JSON.stringify(data);
      if (changed === text) return result;
      if (changed.length > DATA_MAX_BYTES)
        throw new DatabaseError('unknown', 'SIMULATED: a server of the lab holds at most 1 MiB of data.');
      try {
        if (isKept) files.write(path, changed);
      } catch (error) {
        throw error instanceof FileError ? new DatabaseError('file', `could not write to file "${path}": ${error.message}`) : error;
      }
      text = changed;
      await files.sync();
      return result;
    },
  };
}

/**
 * Runs the shell scripts in /docker-entrypoint-initdb.d, and pipes files with the extension `ending` into `client`. A failure doesn't stop
 * the server, because a limit of the lab may have caused it.
 */
export async function runInitScripts(
  process: Process,
  tools: Executables,
  ending: string,
  client: string,
  env: Process['env'],
): Promise<void> {
  if (process.files.stat(SCRIPTS)?.kind !== 'directory') return;
  const programs = userland({ system: 'tools', own: tools });
  const log = { write: (chunk: string | Uint8Array) => process.stdout.write(chunk), close: () => undefined };
  let running: string | undefined = process.progress?.keep('initScript', () => running);
  for (const name of process.files.list(SCRIPTS).filter((each) => !each.startsWith('.') && each >= (running ?? ''))) {
    const path = `${SCRIPTS}/${name}`;
    const argv = name.endsWith('.sh') ? [path] : name.endsWith(ending) ? ['-c', `${client} < "$0"`, path] : undefined;
    if (name !== running) await print(process, `/usr/local/bin/docker-entrypoint.sh: ${argv ? 'running' : 'ignoring'} ${path}`);
    running = name;
    if (!argv) continue;
    const { code } = await process.spawn(programs()['bash']!, {
      name: 'bash',
      argv,
      env: { ...process.env, ...env },
      stdout: log,
      stderr: log,
      progress: process.progress?.child(name),
    }).exit;
    if (code) await print(process, `SIMULATED: ${name} ended with ${code}. The real image would stop here; this one goes on.`);
  }
  running = undefined;
}
