/** A file's attributes as text: mode, size, owner. Names of owners come from /etc/passwd and /etc/group. */
import type { Files, FileStat, Process } from '#host';

const SPECIAL = [
  { bit: 0o4000, at: 2, on: 's', off: 'S' },
  { bit: 0o2000, at: 5, on: 's', off: 'S' },
  { bit: 0o1000, at: 8, on: 't', off: 'T' },
] as const;

/** Formats a file's type and mode, as in `-rw-r--r--`. */
export function modeText({ kind, mode }: FileStat): string {
  const letters = [...'rwxrwxrwx'].map((letter, at) => (mode & (1 << (8 - at)) ? letter : '-'));
  for (const { bit, at, on, off } of SPECIAL) if (mode & bit) letters[at] = letters[at] === 'x' ? on : off;
  return `${kind === 'directory' ? 'd' : kind === 'symlink' ? 'l' : '-'}${letters.join('')}`;
}

/** Formats a size as `ls -h` and `du -h` do. coreutils rounds up, and BusyBox always prints one decimal place. */
export function humanSize(bytes: number, isBusybox = false): string {
  if (bytes < 1024) return String(bytes);
  let value = bytes;
  let unit = -1;
  for (; value >= 1024; unit++) value /= 1024;
  if (isBusybox) return `${value.toFixed(1)}${'KMGTP'[unit]!}`;
  return `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${'KMGTP'[unit]!}`;
}

/** Derives a stable inode number from a path, because the lab has no inodes. */
export function inodeOf(path: string): number {
  let hash = 0x811c9dc5;
  for (const character of path) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193) >>> 0;
  return (hash % 9_000_000) + 100_000;
}

/** Looks up the name for an ID in /etc/passwd or /etc/group. */
export function nameOfId(files: Files, path: string, id: number): string | undefined {
  if (files.stat(path)?.kind !== 'file') return undefined;
  return files
    .readText(path)
    .split('\n')
    .map((line) => line.split(':'))
    .find((fields) => fields[2] === String(id))?.[0];
}

/** Looks up a name in /etc/passwd or /etc/group, and returns the entry's fields. */
export function entryOf(files: Files, path: string, name: string): string[] | undefined {
  if (files.stat(path)?.kind !== 'file') return undefined;
  return files
    .readText(path)
    .split('\n')
    .map((line) => line.split(':'))
    .find((fields) => fields[0] === name);
}

export interface Owner {
  readonly uid: number;
  readonly gid: number;
  readonly user: string;
  readonly group: string;
}

/** The user that a process runs as. `user` is undefined if the UID has no name. */
export interface Identity {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  readonly user: string | undefined;
}

const STUDENT_ID = 1000;

/** Returns a process's user. A machine without /etc/passwd (the workstation) has one user, whose name comes from the environment. */
export function identityOf({ credentials, files, env }: Process): Identity {
  const { uid, gid, groups } = credentials;
  const user = nameOfId(files, '/etc/passwd', uid) ?? (uid === 0 ? 'root' : undefined);
  if (files.stat('/etc/passwd') || env['USER'] === undefined || env['USER'] === 'root') return { uid, gid, groups, user };
  return { uid: STUDENT_ID, gid: STUDENT_ID, groups: [], user: env['USER'] };
}

/** Whether /etc/passwd or /etc/group has an entry of this name. Root and the user of the process always have one. */
export function hasName(process: Process, path: string, name: string): boolean {
  if (name === 'root' || name === identityOf(process).user) return true;
  return process.files.stat(path)?.kind === 'file' && `\n${process.files.readText(path)}`.includes(`\n${name}:`);
}

export function ownerOf(process: Process, { uid, gid }: FileStat): Owner {
  const identity = identityOf(process);
  // The UIDs differ only on a machine without /etc/passwd (see `identityOf`), where $USER is shown as the owner of every file.
  if (identity.uid !== process.credentials.uid)
    return { uid: identity.uid, gid: identity.gid, user: identity.user!, group: identity.user! };
  return {
    uid,
    gid,
    user: nameOfId(process.files, '/etc/passwd', uid) ?? (uid === 0 ? 'root' : String(uid)),
    group: nameOfId(process.files, '/etc/group', gid) ?? (gid === 0 ? 'root' : String(gid)),
  };
}
