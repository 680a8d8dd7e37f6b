/** Makes a well-known server fail at startup where the real one would: if it lacks a variable, a writable directory or enough memory. */
import { FileError, type Process, type Program } from '#host';
import { resolvePath } from '#shell';
import { dateAndTime } from '#stdlib';
import type { WritablePath } from './image-facts.ts';
import type { ImageFacts } from './index.ts';
import { isConfigured, settingOf, settingsOf } from './settings.ts';

const MIB = 1024 ** 2;
/** Matches the settings that can shrink a server's caches or heap, and so its memory needs. */
const TUNING = /performance.schema|buffer.pool|shared_buffers|cacheSize|-Xm[sx]|MaxRAM|HEAP|max.old.space/i;
const TUNED_SHARE = 0.25;
const ERRNOS: Readonly<Record<string, number>> = { EPERM: 1, ENOENT: 2, EACCES: 13, ENOTDIR: 20, ENOSPC: 28, EROFS: 30 };

/** Returns the error message for the first required variable that isn't set, either itself or as `NAME_FILE`. */
export function missingVariable({ env, clock }: Process, { requires = [] }: ImageFacts): string | undefined {
  const isSet = (name: string): boolean =>
    name === 'ALLOW_EMPTY_PASSWORD' ? /^(yes|true|1)$/i.test(env[name] ?? '') : Boolean(env[name] || env[`${name}_FILE`]);
  const time = `${dateAndTime(clock.wallMs())}+00:00`;
  return requires.find(({ anyOf }) => !anyOf.some(isSet))?.error.replace('{time}', time);
}

function missingFile(process: Process, { reads }: ImageFacts): string | undefined {
  const path = reads && settingOf(process, reads.setting);
  return path && !process.files.stat(resolvePath(process.cwd, path)) ? reads.error.replace('{path}', () => path) : undefined;
}

function writeError({ files, credentials }: Process, path: string, mustOwn = false): FileError | undefined {
  try {
    if (!files.stat(path)) files.makeDirectory(path, { recursive: true });
    files.write(`${path}/.writable`, '');
    files.remove(`${path}/.writable`);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    // Ignore a permission error for root, because the real entrypoint would take ownership of the directory before switching users.
    return error.code === 'EACCES' && credentials.uid === 0 ? undefined : error;
  }
  // Skip the ownership check if the pod has an extra group, such as an fsGroup. That works on some real storage, so the lab accepts it.
  const isForeign = mustOwn && credentials.uid !== 0 && credentials.groups.length === 1 && files.stat(path)?.uid !== credentials.uid;
  return isForeign && files.list(path).length === 0 ? new FileError('EPERM', path) : undefined;
}

function unwritablePath(process: Process, { path: usual, setting, mustOwn, error }: WritablePath): string | undefined {
  const path = resolvePath(process.cwd, (setting && settingOf(process, setting)) ?? usual);
  const failure = writeError(process, path, mustOwn);
  // Also try the path under /run. /var/run links to it in the real images, so a volume on either one is enough.
  const alias = path.replace(/^\/var\/run\//, '/run/');
  if (!failure || (alias !== path && !writeError(process, alias))) return undefined;
  return error
    .replaceAll('{path}', () => path)
    .replace('{reason}', failure.message[0]!.toUpperCase() + failure.message.slice(1))
    .replace('{errno}', String(ERRNOS[failure.code] ?? 0));
}

/** Checks a server's startup requirements, and returns an exit code if one isn't met. With too little memory, it's OOM-killed instead. */
export async function checkStartup(process: Process, facts: ImageFacts): Promise<number | undefined> {
  const hasConfiguration = isConfigured(process, facts);
  const settings = settingsOf(process).join(' ');
  let problem = missingVariable(process, facts) ?? missingFile(process, facts);
  for (const wanted of facts.writes ?? []) {
    const mayBeMoved = hasConfiguration ? (wanted.movedBy ?? wanted.setting) !== undefined : wanted.movedBy?.test(settings);
    if (!mayBeMoved) problem ??= unwritablePath(process, wanted);
  }
  if (problem !== undefined) {
    await process.stderr.write(`${problem}\n`);
    return facts.exitCode ?? 1;
  }
  const share = hasConfiguration || TUNING.test(settings) ? TUNED_SHARE : 1;
  process.declareUsage({ cpuMillis: 0, memoryBytes: 0, minimumMemoryBytes: facts.memoryMiB * MIB * share });
  return undefined;
}

/** Wraps the lab's own server for an image, so that it first checks the real image's startup requirements. */
export const checkedServer =
  (facts: ImageFacts, server: Program): Program =>
  async (process) =>
    (await checkStartup(process, facts)) ?? server(process);
