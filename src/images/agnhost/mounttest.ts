/** agnhost mounttest prints a volume's file system type and its files' permissions, owners and contents, for conformance tests. */
import type { Files, FlagProgram } from '#host';
import { errorMessage, type FlagNames } from '#stdlib';

const CONTENT = 'mount-tester new file\n';
const RETRY_MS = 2_000;
/** The magic numbers from Linux's statfs. */
const TMPFS_MAGIC = 16914836;
const EXT4_MAGIC = 61267;

/** Formats a file mode as Go does: `-rw-r--r--`, `drwxrwxrwx`, or `dtrwxrwxrwx` for a sticky directory. */
function modeText(mode: number, isDirectory: boolean): string {
  const bits = [6, 3, 0].map((shift) => ['r', 'w', 'x'].map((letter, at) => ((mode >> shift) & (4 >> at) ? letter : '-')).join(''));
  const special = `${isDirectory ? 'd' : ''}${mode & 0o4000 ? 'u' : ''}${mode & 0o2000 ? 'g' : ''}${mode & 0o1000 ? 't' : ''}`;
  return `${special || '-'}${bits.join('')}`;
}

/** Whether a path is on a tmpfs mount. */
function isInMemory(files: Files, path: string): boolean {
  const mounts = files.stat('/proc/mounts') ? files.readText('/proc/mounts').split('\n') : [];
  const holding = mounts
    .map((line) => line.split(' '))
    .filter(([, at = '']) => at !== '' && (path === at || path.startsWith(at === '/' ? '/' : `${at}/`)))
    .sort((a, b) => b[1]!.length - a[1]!.length)[0];
  return holding?.[2] === 'tmpfs';
}

export const MOUNTTEST_FLAGS: FlagNames = Object.freeze({
  bool: 'break_on_expected_content',
  int: 'retry_time',
  string:
    'fs_type new_file_0644 new_file_0666 new_file_0660 new_file_0777 file_mode file_perm file_owner file_content file_content_in_loop',
});

/** Handles the flags in the order that the conformance suite expects: file system type, new files, mode, owner and content. */
export const mounttest: FlagProgram = async ({ files, stdout, clock }, flags) => {
  let failures = 0;
  const print = (text: string): Promise<void> => stdout.write(`${text}\n`);
  const failed = async (text: string): Promise<void> => {
    failures++;
    await print(text);
  };
  const missing = (path: string, call: string): string => `${call} ${path}: no such file or directory`;
  const read = async (path: string): Promise<void> => {
    if (files.stat(path)) return print(`content of file "${path}": ${files.readText(path)}`);
    return failed(`error reading file content for "${path}": ${missing(path, 'open')}`);
  };

  const typed = flags.get('fs_type');
  if (typed !== undefined)
    await (files.stat(typed)
      ? print(`mount type of "${typed}": ${isInMemory(files, typed) ? TMPFS_MAGIC : EXT4_MAGIC}`)
      : failed(`error from statfs("${typed}"): no such file or directory`));
  for (const mode of ['0644', '0666', '0660', '0777']) {
    const path = flags.get(`new_file_${mode}`);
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
    const path = flags.get(flag);
    if (path === undefined) continue;
    const stat = files.stat(path);
    if (!stat) await failed(`error from Stat("${path}"): ${missing(path, 'stat')}`);
    else
      await print(
        `${what} of file "${path}": ${what === 'mode' ? modeText(stat.mode, stat.kind === 'directory') : modeText(stat.mode & 0o777, false)}`,
      );
  }
  const owned = flags.get('file_owner');
  if (owned !== undefined) {
    const stat = files.stat(owned);
    if (!stat) await failed(`error from stat("${owned}"): no such file or directory`);
    else await print(`owner UID of "${owned}": ${stat.uid}\nowner GID of "${owned}": ${stat.gid}`);
  }
  const once = flags.get('file_content');
  if (once !== undefined) await read(once);
  const watched = flags.get('file_content_in_loop');
  if (watched !== undefined) {
    const endMs = clock.monotonicMs() + flags.number('retry_time', 180) * 1000;
    const isBreaking = flags.on('break_on_expected_content', true);
    for (; clock.monotonicMs() < endMs; await clock.sleep(RETRY_MS)) {
      if (!files.stat(watched)) {
        await print(`Error reading file ${watched}: ${missing(watched, 'open')}, retrying`);
        continue;
      }
      const content = files.readText(watched);
      await print(`content of file "${watched}": ${content}`);
      if (!isBreaking) continue;
      if (content === CONTENT) break;
      await print(`Unexpected content. Expected: ${CONTENT}. Retrying`);
    }
  }
  return failures ? 1 : 0;
};
