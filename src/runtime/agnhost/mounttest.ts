/** agnhost mounttest: what the conformance suite asks of volumes: their type, who may do what with a file, whose it is, what it says. */
import type { Files, Program } from '#host';
import { errorMessage } from '#stdlib';
import { goFlag } from '../go-program.ts';

const CONTENT = 'mount-tester new file\n';
const LOOK_AGAIN_MS = 2_000;
/** Numbers by which Linux names file systems. */
const TMPFS_MAGIC = 16914836;
const EXT4_MAGIC = 61267;

/** `-rw-r--r--`, `drwxrwxrwx`; Go writes a sticky directory as `dtrwxrwxrwx`. */
function modeText(mode: number, isDirectory: boolean): string {
  const bits = [6, 3, 0].map((shift) => ['r', 'w', 'x'].map((letter, at) => ((mode >> shift) & (4 >> at) ? letter : '-')).join(''));
  const special = `${isDirectory ? 'd' : ''}${mode & 0o4000 ? 'u' : ''}${mode & 0o2000 ? 'g' : ''}${mode & 0o1000 ? 't' : ''}`;
  return `${special || '-'}${bits.join('')}`;
}

/** Whether the mount that a path is in is kept in memory. */
function isInMemory(files: Files, path: string): boolean {
  const mounts = files.stat('/proc/mounts') ? files.readText('/proc/mounts').split('\n') : [];
  const holding = mounts
    .map((line) => line.split(' '))
    .filter(([, at = '']) => at !== '' && (path === at || path.startsWith(at === '/' ? '/' : `${at}/`)))
    .sort((a, b) => b[1]!.length - a[1]!.length)[0];
  return holding?.[2] === 'tmpfs';
}

/** Does what its flags ask, in the order in which the suite counts on it: type, new files, mode, owner, content. */
export const mounttest: Program = async ({ argv, files, stdout, clock }) => {
  let failures = 0;
  const said = (text: string): Promise<void> => stdout.write(`${text}\n`);
  const failed = async (text: string): Promise<void> => {
    failures++;
    await said(text);
  };
  const missing = (path: string, call: string): string => `${call} ${path}: no such file or directory`;
  const read = async (path: string): Promise<void> => {
    if (files.stat(path)) return said(`content of file "${path}": ${files.readText(path)}`);
    return failed(`error reading file content for "${path}": ${missing(path, 'open')}`);
  };

  const typed = goFlag(argv, 'fs_type');
  if (typed !== undefined)
    await (files.stat(typed)
      ? said(`mount type of "${typed}": ${isInMemory(files, typed) ? TMPFS_MAGIC : EXT4_MAGIC}`)
      : failed(`error from statfs("${typed}"): no such file or directory`));
  for (const mode of ['0644', '0666', '0660', '0777']) {
    const path = goFlag(argv, `new_file_${mode}`);
    if (path === undefined) continue;
    try {
      files.write(path, CONTENT, { mode: Number.parseInt(mode, 8) });
      await read(path);
    } catch (error) {
      await failed(`error writing new file "${path}": ${errorMessage(error)}`);
    }
  }
  for (const [flag, what] of [
    ['file_mode', 'mode'],
    ['file_perm', 'perms'],
  ] as const) {
    const path = goFlag(argv, flag);
    if (path === undefined) continue;
    const stat = files.stat(path);
    if (!stat) await failed(`error from Stat("${path}"): ${missing(path, 'stat')}`);
    else
      await said(
        `${what} of file "${path}": ${what === 'mode' ? modeText(stat.mode, stat.kind === 'directory') : modeText(stat.mode & 0o777, false)}`,
      );
  }
  const owned = goFlag(argv, 'file_owner');
  if (owned !== undefined) {
    const stat = files.stat(owned);
    if (!stat) await failed(`error from stat("${owned}"): no such file or directory`);
    else await said(`owner UID of "${owned}": ${stat.uid}\nowner GID of "${owned}": ${stat.gid}`);
  }
  const once = goFlag(argv, 'file_content');
  if (once !== undefined) await read(once);
  const watched = goFlag(argv, 'file_content_in_loop');
  if (watched !== undefined) {
    const endMs = clock.monotonicMs() + Number(goFlag(argv, 'retry_time') ?? 180) * 1000;
    const isBreaking = goFlag(argv, 'break_on_expected_content') !== 'false';
    for (; clock.monotonicMs() < endMs; await clock.sleep(LOOK_AGAIN_MS)) {
      if (!files.stat(watched)) {
        await said(`Error reading file ${watched}: ${missing(watched, 'open')}, retrying`);
        continue;
      }
      const content = files.readText(watched);
      await said(`content of file "${watched}": ${content}`);
      if (!isBreaking) continue;
      if (content === CONTENT) break;
      await said(`Unexpected content. Expected: ${CONTENT}. Retrying`);
    }
  }
  return failures ? 1 : 0;
};
