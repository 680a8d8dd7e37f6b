/**
 * Resolves the symbolic links that a container creates. They're stored in its writable layer, but can point to the image's files or into a
 * mount.
 */
import { cleanPath, MAX_LINKS, type FileTree } from './file-tree.ts';
import { FileError, type Files } from './files.ts';

/**
 * Link targets that aren't followed here. These devices exist only in a process's view of the files, so a write would create an ordinary
 * file in their place.
 */
const DEVICE = /^\/dev\/(null|zero|std(in|out|err))$/;

/** Resolves the first symbolic link along `path` that is in the layer. Returns the resulting path, or undefined if there's no such link. */
function afterLink(layer: FileTree, path: string, followsLast: boolean): string | undefined {
  for (let parent = layer.root, start = 1; start < path.length;) {
    const slash = path.indexOf('/', start);
    const end = slash < 0 ? path.length : slash;
    const node = parent.entries.get(path.slice(start, end));
    if (node?.kind === 'symlink' && (followsLast || slash >= 0) && !DEVICE.test(node.target))
      return (node.target.startsWith('/') ? '' : path.slice(0, start)) + node.target + path.slice(end);
    if (node?.kind !== 'directory') break;
    parent = node;
    start = end + 1;
  }
  return undefined;
}

/** Returns `files` with the links of its writable `layer` resolved before each access. */
export function followingLinks<T extends Files>(layer: FileTree, files: T): T {
  function resolved(given: string, followsLast = true): string {
    for (let path = given, links = 0; links <= MAX_LINKS; links++) {
      const next = afterLink(layer, cleanPath(path), followsLast);
      if (next === undefined) return path;
      path = next;
    }
    throw new FileError('ELOOP', given);
  }
  const following: Partial<Files> = {
    stat: (path, options) => files.stat(resolved(path, options?.follow), options),
    readText: (path) => files.readText(resolved(path)),
    readBytes: (path) => files.readBytes(resolved(path)),
    write: (path, content, options) => files.write(resolved(path), content, options),
    append: (path, content, options) => files.append(resolved(path), content, options),
    list: (path) => files.list(resolved(path)),
    makeDirectory: (path, options) => files.makeDirectory(resolved(path, options?.recursive === true), options),
    remove: (path, options) => files.remove(resolved(path, false), options),
    rename: (from, to) => files.rename(resolved(from, false), resolved(to, false)),
    symlink: (target, path, options) => files.symlink(target, resolved(path, false), options),
    readLink: (path) => files.readLink(resolved(path, false)),
    changeMode: (path, mode) => files.changeMode(resolved(path), mode),
    changeOwner: (path, owner, options) => files.changeOwner(resolved(path, options?.follow), owner, options),
    changeTime: (path, modifiedMs) => files.changeTime(resolved(path), modifiedMs),
  };
  return { ...files, ...following };
}
