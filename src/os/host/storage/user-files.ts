/** Enforces a user's file permissions as in path_resolution(7), and makes that user the owner of new files. */
import { cleanPath, pathParts } from './file-tree.ts';
import { FileError, type FileOwner, type Files, type FileStat } from './files.ts';

export interface Credentials extends FileOwner {
  /** Supplementary groups. */
  readonly groups: readonly number[];
  /** Names as in `securityContext.capabilities`, such as `CHOWN`. If undefined, root has all and other users have none. */
  readonly capabilities?: readonly string[];
}

/** The user of a machine's own processes. */
export const ROOT_CREDENTIALS: Credentials = Object.freeze({ uid: 0, gid: 0, groups: Object.freeze([]) });

export const isCapable = ({ uid, capabilities }: Credentials, name: string): boolean =>
  capabilities === undefined ? uid === 0 : capabilities.includes(name);

const READ = 4;
const WRITE = 2;
const SEARCH = 1;
/** The sticky bit. In a directory that has it, only a file's owner may remove the file. */
const STICKY = 0o1000;

/** Checks the permission bits. `wanted` is a mask of read (4), write (2) and execute (1). */
export function isPermitted(who: Credentials, { uid, gid, mode, kind }: FileStat, wanted: number): boolean {
  if (isCapable(who, 'DAC_OVERRIDE')) return kind === 'directory' || (wanted & SEARCH) === 0 || (mode & 0o111) !== 0;
  const shift = who.uid === uid ? 6 : who.gid === gid || who.groups.includes(gid) ? 3 : 0;
  return ((mode >> shift) & wanted) === wanted;
}

const parentOf = (path: string): string => `/${pathParts(path).slice(0, -1).join('/')}`;

/** Wraps `files` with permission checks for a user. */
export function filesOf(files: Files, who: Credentials): Files {
  const owner: FileOwner = { uid: who.uid, gid: who.gid };
  const mayAll = isCapable(who, 'DAC_OVERRIDE');
  const search = (path: string): void => {
    if (mayAll) return;
    const clean = cleanPath(path);
    for (let slash = clean === '/' ? -1 : 0; slash >= 0; slash = clean.indexOf('/', slash + 1)) {
      const stat = files.stat(clean.slice(0, slash || 1));
      if (!stat) return;
      if (stat.kind === 'directory' && !isPermitted(who, stat, SEARCH)) throw new FileError('EACCES', path);
    }
  };
  const need = (path: string, wanted: number): FileStat | undefined => {
    search(path);
    const stat = files.stat(path);
    if (stat && !mayAll && !isPermitted(who, stat, wanted)) throw new FileError('EACCES', path);
    return stat;
  };
  const needParent = (path: string): void => {
    if (!mayAll) need(parentOf(path), WRITE | SEARCH);
  };
  /** Checks permission to remove a directory entry, including the sticky bit. */
  const needRemoval = (path: string): void => {
    needParent(path);
    const parent = files.stat(parentOf(path));
    const stat = files.stat(path, { follow: false });
    if (!parent || !stat || !(parent.mode & STICKY) || isCapable(who, 'FOWNER')) return;
    if (stat.uid !== who.uid && parent.uid !== who.uid) throw new FileError('EPERM', path);
  };
  return {
    ...files,
    stat(path, options) {
      search(path);
      return files.stat(path, options);
    },
    readText(path) {
      need(path, READ);
      return files.readText(path);
    },
    readBytes(path) {
      need(path, READ);
      return files.readBytes(path);
    },
    write(path, content, options = {}) {
      if (!need(path, WRITE)) needParent(path);
      files.write(path, content, { owner, ...options });
    },
    append(path, content, options = {}) {
      if (!need(path, WRITE)) needParent(path);
      files.append(path, content, { owner, ...options });
    },
    list(path) {
      need(path, READ);
      return files.list(path);
    },
    makeDirectory(path, options = {}) {
      search(path);
      if (!options.recursive) {
        if (!files.stat(path)) needParent(path);
        return files.makeDirectory(path, { owner, ...options });
      }
      const parts = pathParts(path);
      for (let depth = 1; depth <= parts.length; depth++) {
        const part = `/${parts.slice(0, depth).join('/')}`;
        if (files.stat(part)) continue;
        needParent(part);
        files.makeDirectory(part, { owner, ...options, recursive: false });
      }
      // Let the underlying tree throw the error if the path is an existing file.
      files.makeDirectory(path, options);
    },
    remove(path, options) {
      needRemoval(path);
      files.remove(path, options);
    },
    rename(from, to) {
      needRemoval(from);
      if (files.stat(to, { follow: false })) needRemoval(to);
      else needParent(to);
      files.rename(from, to);
    },
    symlink(target, path, options) {
      needParent(path);
      files.symlink(target, path, { owner, ...options });
    },
    readLink(path) {
      search(path);
      return files.readLink(path);
    },
    changeMode(path, mode) {
      search(path);
      const stat = files.stat(path);
      if (stat && stat.uid !== who.uid && !isCapable(who, 'FOWNER')) throw new FileError('EPERM', path);
      files.changeMode(path, mode);
    },
    changeOwner(path, wanted, options) {
      search(path);
      const stat = files.stat(path, options);
      const isOwnGroup = stat?.uid === who.uid && wanted.uid === stat.uid && [who.gid, ...who.groups].includes(wanted.gid);
      if (stat && !isOwnGroup && !isCapable(who, 'CHOWN')) throw new FileError('EPERM', path);
      files.changeOwner(path, wanted, options);
    },
    changeTime(path, modifiedMs) {
      if (files.streamAt?.(path)) return;
      const stat = need(path, 0);
      if (stat && stat.uid !== who.uid && !isCapable(who, 'FOWNER')) throw new FileError('EPERM', path);
      files.changeTime(path, modifiedMs);
    },
  };
}

/** Files below a directory as if it were the root (chroot). */
export function rootedAt(files: Files, directory: string): Files {
  const within = (path: string): string => `${directory === '/' ? '' : directory}/${pathParts(path).join('/')}`;
  const base = pathParts(directory).length;
  /** Resolves symbolic links, with absolute targets relative to the new root. */
  const resolved = (path: string, follow: boolean, links = 0): string => {
    const parts = pathParts(path);
    for (let depth = 1; depth <= parts.length; depth++) {
      const part = `/${parts.slice(0, depth).join('/')}`;
      if (depth === parts.length && !follow) break;
      if (files.stat(within(part), { follow: false })?.kind !== 'symlink') continue;
      if (links > 16) throw new FileError('ELOOP', path);
      const target = files.readLink(within(part));
      const from = target.startsWith('/') ? '' : parts.slice(0, depth - 1).join('/');
      return resolved(`/${from}/${target}/${parts.slice(depth).join('/')}`, follow, links + 1);
    }
    return within(path);
  };
  return {
    stat: (path, options) => files.stat(resolved(path, options?.follow !== false), options),
    readText: (path) => files.readText(resolved(path, true)),
    readBytes: (path) => files.readBytes(resolved(path, true)),
    write: (path, content, options) => files.write(resolved(path, true), content, options),
    append: (path, content, options) => files.append(resolved(path, true), content, options),
    list: (path) => files.list(resolved(path, true)),
    makeDirectory: (path, options) => files.makeDirectory(resolved(path, true), options),
    remove: (path, options) => files.remove(resolved(path, false), options),
    rename: (from, to) => files.rename(resolved(from, false), resolved(to, false)),
    symlink: (target, path, options) => files.symlink(target, resolved(path, false), options),
    readLink: (path) => files.readLink(resolved(path, false)),
    changeMode: (path, mode) => files.changeMode(resolved(path, true), mode),
    changeOwner: (path, owner, options) => files.changeOwner(resolved(path, options?.follow !== false), owner, options),
    changeTime: (path, modifiedMs) => files.changeTime(resolved(path, true), modifiedMs),
    watch: (path, listener) => files.watch(resolved(path, true), (changed) => listener(`/${pathParts(changed).slice(base).join('/')}`)),
    sync: () => files.sync(),
  };
}
