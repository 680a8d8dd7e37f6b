/**
 * The root file system of a container: an image's files below, a writable layer above (copy on write), and mounts over it, as
 * overlayfs and bind mounts do. The writable layer is kept in memory, and is discarded with the container.
 */
import type { Stop } from '../machine/clock.ts';
import { cleanPath, createFileTree, demandMovable, isWithin, parentOf, pathParts, ENTRY_BYTES, spaceOf } from './file-tree.ts';
import { FileError, type FileListener, type Files, type FileStat, type Mount } from './files.ts';
import { followingLinks } from './layer-links.ts';
import { nodesOf, replay, storedOf } from './stored-files.ts';
import type { Overlay, SavedLayer } from '../machine/process.ts';

interface ResolvedPath {
  readonly files: Files;
  readonly path: string;
  readonly readOnly: boolean;
  readonly mount: Mount | undefined;
}

const join = (base: string, rest: readonly string[]): string =>
  rest.length === 0 ? base : `${base === '/' ? '' : base}/${rest.join('/')}`;

/** Creates an overlay with `mounts` on top of `base`, which is never modified. With `readOnly`, only the mounts can be written. */
export function createOverlay(
  base: Files,
  mounts: readonly Mount[],
  nowMs: () => number,
  options: { readonly readOnly?: boolean; readonly onGrowth?: (bytes: number) => void; readonly layer?: SavedLayer | undefined } = {},
): Omit<Overlay, 'discard'> {
  const isReadOnly = options.readOnly ?? false;
  let saved: ReturnType<Overlay['saveLayer']> | undefined;
  const upper = createFileTree({ nowMs, onGrowth: (bytes) => options.onGrowth?.(bytes), onChange: () => (saved = undefined) });
  /** Paths deleted from the base image. They stay hidden even if recreated in the upper layer, so a recreated directory is empty. */
  const whiteouts = new Set<string>(options.layer?.removed);
  for (const file of options.layer?.files ?? []) replay(upper, file);
  if (options.layer) options.onGrowth?.(spaceOf(upper.root) - ENTRY_BYTES);
  // The deepest mount wins, so longer paths come first.
  const ordered = mounts.map((mount) => ({ mount, at: cleanPath(mount.path) })).sort((a, b) => b.at.length - a.at.length);
  /** The mounts by the first letter of their path, so that a lookup has to check only a few of them. */
  const byInitial = new Map<string, typeof ordered>();
  const mountsNear = (path: string): typeof ordered => {
    const initial = path.charAt(1);
    let near = byInitial.get(initial);
    if (!near) byInitial.set(initial, (near = ordered.filter(({ at }) => at === '/' || at.charAt(1) === initial)));
    return near;
  };

  const resolveMount = (given: string): ResolvedPath => {
    const path = cleanPath(given);
    const found = mountsNear(path).find(({ at }) => isWithin(path, at));
    if (!found) return { files: upper, path, readOnly: isReadOnly, mount: undefined };
    const { mount, at } = found;
    return { files: mount.files, path: join(mount.source, pathParts(path.slice(at.length))), readOnly: mount.readOnly ?? false, mount };
  };
  const isHidden = (path: string): boolean => {
    if (whiteouts.size === 0) return false;
    const parts = pathParts(path);
    for (let depth = 1; depth <= parts.length; depth++) if (whiteouts.has(`/${parts.slice(0, depth).join('/')}`)) return true;
    return false;
  };
  const inBase = (path: string): FileStat | undefined => (isHidden(path) ? undefined : base.stat(path));
  /** Whether the image has this path and it hasn't been deleted. A dangling symbolic link counts too. */
  const isInBase = (path: string): boolean => !isHidden(path) && base.stat(path, { follow: false }) !== undefined;
  /** Names of mount points directly below `path`. */
  const mountNames = (given: string): string[] => {
    const path = cleanPath(given);
    return ordered.filter(({ at }) => at !== path && isWithin(at, path)).map(({ at }) => pathParts(at.slice(path.length))[0]!);
  };
  const layerOf = (path: string): Files | undefined => (upper.stat(path, { follow: false }) ? upper : isInBase(path) ? base : undefined);
  const reading = (path: string): ResolvedPath => {
    const place = resolveMount(path);
    if (place.mount) return place;
    const layer = layerOf(place.path);
    if (!layer && mountNames(path).length === 0) throw new FileError('ENOENT', path);
    return { ...place, files: layer ?? upper };
  };
  /** Prepares a write: throws if the path is read-only, and copies its parent directories from the image into the writable layer. */
  const prepare = (path: string): ResolvedPath => {
    const place = resolveMount(path);
    if (place.readOnly) throw new FileError('EROFS', path);
    if (place.mount) return place;
    const parentPath = parentOf(place.path);
    if (!upper.stat(parentPath)) {
      const parent = pathParts(parentPath);
      if (inBase(parentPath)?.kind !== 'directory' && mountNames(parentPath).length === 0) throw new FileError('ENOENT', path);
      for (let depth = 1; depth <= parent.length; depth++) {
        const part = `/${parent.slice(0, depth).join('/')}`;
        if (upper.stat(part)) continue;
        const below = inBase(part);
        upper.makeDirectory(part, below ? { mode: below.mode, owner: below } : {});
      }
    }
    return place;
  };
  const copyUp = (path: string): ResolvedPath => {
    const place = resolveMount(path);
    const stat = !place.mount && !upper.stat(place.path) ? inBase(place.path) : undefined;
    const ready = prepare(path);
    if (stat?.kind === 'file') upper.write(ready.path, base.readBytes(place.path), { mode: stat.mode, owner: stat });
    else if (stat && !upper.stat(ready.path)) upper.makeDirectory(ready.path, { mode: stat.mode, owner: stat });
    return ready;
  };
  return followingLinks<Omit<Overlay, 'discard'>>(upper, {
    clear() {
      for (const name of upper.list('/')) upper.remove(`/${name}`, { recursive: true });
      whiteouts.clear();
      saved = undefined;
    },
    saveLayer() {
      if (saved) return saved;
      const nodes = nodesOf(upper.root, () => false).map(([path, node]) => [path, { ...node }] as const);
      const removed = [...whiteouts];
      return (saved = { toJSON: () => ({ files: nodes.map(([path, node]) => [path, storedOf(node)]), removed }) });
    },
    stat(path, options) {
      const place = resolveMount(path);
      if (place.mount) return place.files.stat(place.path, options);
      const found = upper.stat(place.path, options) ?? (isHidden(place.path) ? undefined : base.stat(place.path, options));
      if (found || mountNames(path).length === 0) return found;
      return { kind: 'directory', sizeBytes: 4096, mode: 0o755, modifiedMs: 0, uid: 0, gid: 0 };
    },
    readText(path) {
      const place = reading(path);
      return place.files.readText(place.path);
    },
    readBytes(path) {
      const place = reading(path);
      return place.files.readBytes(place.path);
    },
    write(path, content, options) {
      const place = resolveMount(path);
      const below = !place.mount && !upper.stat(place.path) ? inBase(place.path) : undefined;
      prepare(path);
      place.files.write(place.path, content, below ? { owner: below, ...options, mode: options?.mode ?? below.mode } : options);
    },
    append(path, content, options) {
      const place = copyUp(path);
      place.files.append(place.path, content, options);
    },
    list(path) {
      const place = resolveMount(path);
      if (place.mount) return [...new Set([...place.files.list(place.path), ...mountNames(path)])].sort();
      const names = new Set(mountNames(path));
      const above = upper.stat(place.path);
      const below = inBase(place.path);
      if (!above && !below && names.size === 0) throw new FileError('ENOENT', path);
      if ((above ?? below)?.kind === 'file') throw new FileError('ENOTDIR', path);
      if (above) for (const name of upper.list(place.path)) names.add(name);
      if (below) for (const name of base.list(place.path)) if (!whiteouts.has(join(place.path, [name]))) names.add(name);
      return [...names].sort();
    },
    makeDirectory(path, options = {}) {
      if (options.recursive) {
        const parts = pathParts(path);
        for (let depth = 1; depth <= parts.length; depth++) {
          const part = `/${parts.slice(0, depth).join('/')}`;
          const stat = this.stat(part);
          if (stat && stat.kind !== 'directory') throw new FileError('ENOTDIR', path);
          if (!stat) this.makeDirectory(part, { ...options, recursive: false });
        }
        return;
      }
      if (this.stat(path)) throw new FileError('EEXIST', path);
      const place = prepare(path);
      place.files.makeDirectory(place.path, options);
    },
    remove(path, options = {}) {
      const place = resolveMount(path);
      if (place.readOnly) throw new FileError('EROFS', path);
      if (place.mount) return place.files.remove(place.path, options);
      const stat = this.stat(path, { follow: false });
      if (!stat) throw new FileError('ENOENT', path);
      if (stat.kind === 'directory' && !options.recursive && this.list(path).length > 0) throw new FileError('ENOTEMPTY', path);
      if (upper.stat(place.path, { follow: false })) upper.remove(place.path, { recursive: true });
      if (isInBase(place.path)) whiteouts.add(place.path);
      saved = undefined;
    },
    rename(from, to) {
      const source = resolveMount(from);
      const target = resolveMount(to);
      if (source.readOnly && source.mount === target.mount) throw new FileError('EROFS', from);
      if (source.mount && source.mount === target.mount) return source.files.rename(source.path, target.path);
      const stat = this.stat(from, { follow: false });
      if (!stat) throw new FileError('ENOENT', from);
      if (join('/', pathParts(from)) === join('/', pathParts(to))) return;
      const replaced = this.stat(to, { follow: false });
      demandMovable(from, stat.kind, to, replaced?.kind);
      if (replaced) this.remove(to);
      if (stat.kind === 'symlink') this.symlink(this.readLink(from), to, { owner: stat });
      else if (stat.kind === 'directory') {
        this.makeDirectory(to, { mode: stat.mode, owner: stat });
        for (const name of this.list(from)) this.rename(join(from, [name]), join(to, [name]));
      } else this.write(to, this.readBytes(from), { mode: stat.mode, owner: stat });
      this.remove(from, { recursive: true });
    },
    symlink(target, path, options) {
      const place = prepare(path);
      place.files.symlink(target, place.path, options);
    },
    readLink(path) {
      const place = reading(path);
      return place.files.readLink(place.path);
    },
    changeMode(path, mode) {
      const place = copyUp(path);
      place.files.changeMode(place.path, mode);
    },
    changeOwner(path, owner, options) {
      const place = copyUp(path);
      place.files.changeOwner(place.path, owner, options);
    },
    changeTime(path, modifiedMs) {
      const place = copyUp(path);
      place.files.changeTime(place.path, modifiedMs);
    },
    watch(path, listener: FileListener): Stop {
      const place = resolveMount(path);
      if (!place.mount) return upper.watch(place.path, listener);
      const { mount } = place;
      return mount.files.watch(place.path, (changed) =>
        listener(join(mount.path, pathParts(changed).slice(pathParts(mount.source).length))),
      );
    },
    sync: () => Promise.all([...new Set(mounts.map((mount) => mount.files))].map((files) => files.sync())).then(() => undefined),
  });
}
