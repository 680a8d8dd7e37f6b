/** Applies fsGroup (SetVolumeOwnership). The group owns a volume's files and gets access to them, and directories get the setgid bit. */
import type { Pod } from '#api';
import type { Files } from '#host';

const DIRECTORY_BITS = 0o2110;

/** Adds the permission bits that fsGroup requires. */
export function groupMode(mode: number, isDirectory: boolean, isReadOnly: boolean): number {
  return mode | (isReadOnly ? 0o440 : 0o660) | (isDirectory ? DIRECTORY_BITS : 0);
}

/** Recursively sets the group and its permissions. */
export function setGroupOwnership(files: Files, path: string, gid: number, isReadOnly: boolean): void {
  const stat = files.stat(path, { follow: false });
  if (!stat) return;
  if (stat.gid !== gid) files.changeOwner(path, { uid: stat.uid, gid }, { follow: false });
  if (stat.kind === 'symlink') return;
  const mode = groupMode(stat.mode, stat.kind === 'directory', isReadOnly);
  if (mode !== stat.mode) files.changeMode(path, mode);
  if (stat.kind === 'directory') for (const name of files.list(path)) setGroupOwnership(files, `${path}/${name}`, gid, isReadOnly);
}

/**
 * Gives the pod's fsGroup ownership of a writable persistent volume. With `OnRootMismatch`, a volume whose root directory already matches
 * is left alone.
 */
export function applyFsGroup(files: Files, path: string, { spec }: Pod): void {
  const { fsGroup, fsGroupChangePolicy } = spec?.securityContext ?? {};
  if (fsGroup === undefined) return;
  const root = fsGroupChangePolicy === 'OnRootMismatch' ? files.stat(path) : undefined;
  if (root?.gid !== fsGroup || root.mode !== groupMode(root.mode, true, false)) setGroupOwnership(files, path, fsGroup, false);
}
