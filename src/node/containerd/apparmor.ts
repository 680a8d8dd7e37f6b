/** Enforces the rules of an AppArmor profile for reading and writing a container's files. */
import { cleanPath, FileError, withFileMethods, type AppArmorProfile, type Files } from '#host';
import { canonicalPath } from '#shell';
import { compileGlob } from '#stdlib';

/**
 * The AppArmor permission letters for each kind of access. An allow rule applies if it has any of the letters, and a deny rule if it has
 * the first. `x` allows reading because the lab has to read a program to run it.
 */
const GRANTED_BY = { read: 'rx', write: 'w', append: 'wa' } as const;

/** Whether an AppArmor glob matches a path. It tracks every position that the pattern so far can reach, so it never backtracks. */
function matches(pattern: string, path: string): boolean {
  // Rewrite `/*` as `/?*`, because a wildcard that makes up a whole path segment must match at least one character.
  const tokens = pattern.replace(/\/(\*\*?)(?=\/|$)/g, '/?$1').match(/\*\*?|\[[^\]]+\]|\\?./gs) ?? [];
  let ends = new Set([0]);
  for (const token of tokens) {
    const repeats = token.startsWith('*');
    const glob = token.startsWith('[') ? compileGlob(token) : undefined;
    const accepts = (character: string): boolean =>
      token === '**' || (token === '*' || token === '?' ? character !== '/' : (glob?.matches(character) ?? character === token.at(-1)));
    const next = repeats ? ends : new Set<number>();
    for (const at of ends) if (at < path.length && accepts(path[at]!)) next.add(at + 1);
    if (next.size === 0) return false;
    ends = next;
  }
  return ends.has(path.length);
}

/** Whether a profile allows an access. Complain mode allows everything except what a rule explicitly denies. */
function allows({ mode, rules }: AppArmorProfile, path: string, letters: string, isOwner: boolean): boolean {
  const applying = rules.filter(
    ({ patterns, permissions, isDenial, isForOwner }) =>
      (isOwner || !isForOwner) &&
      [...(isDenial ? letters.charAt(0) : letters)].some((letter) => permissions.includes(letter)) &&
      patterns.some((pattern) => matches(pattern, path)),
  );
  return !applying.some(({ isDenial }) => isDenial) && (applying.length > 0 || mode === 'complain');
}

/**
 * Wraps `files` so that the user `uid` is subject to an AppArmor profile. The profile is looked up on each access, because it can be
 * replaced or removed while the container is running.
 */
export function confinedFiles(files: Files, uid: number, currentProfile: () => AppArmorProfile | undefined): Files {
  /**
   * Returns the path if the profile allows the access, and otherwise throws FileError. Rules are matched against the path with its symlinks
   * resolved, and with a trailing slash for a directory.
   */
  function checked(path: string, access: keyof typeof GRANTED_BY, { follow = true, isDirectory = false } = {}): string {
    const profile = currentProfile();
    const clean = cleanPath(path);
    const cut = follow ? clean.length : clean.lastIndexOf('/');
    const real = cleanPath((canonicalPath(files, clean.slice(0, cut)) ?? clean.slice(0, cut)) + clean.slice(cut));
    const stat = files.stat(real, { follow: false });
    if (!profile || (!stat && access === 'read')) return path;
    const name = real !== '/' && (isDirectory || stat?.kind === 'directory') ? `${real}/` : real;
    if (!allows(profile, name, GRANTED_BY[access], !stat || stat.uid === uid)) throw new FileError('EACCES', path);
    return path;
  }
  const entry = (path: string): string => checked(path, 'write', { follow: false });
  function checkRemoval(path: string): void {
    const kind = files.stat(path, { follow: false })?.kind;
    if (kind) entry(path);
    if (kind === 'directory') for (const name of files.list(path)) checkRemoval(`${path}/${name}`);
  }
  return withFileMethods(files, {
    readText: (path) => files.readText(checked(path, 'read')),
    readBytes: (path) => files.readBytes(checked(path, 'read')),
    list: (path) => files.list(checked(path, 'read')),
    write: (path, content, options) => files.write(checked(path, 'write'), content, options),
    append: (path, content, options) => files.append(checked(path, 'append'), content, options),
    makeDirectory: (path, options) => files.makeDirectory(files.stat(path) ? path : checked(path, 'write', { isDirectory: true }), options),
    remove(path, options) {
      checkRemoval(path);
      files.remove(path, options);
    },
    rename: (from, to) => files.rename(entry(checked(from, 'read', { follow: false })), entry(to)),
    symlink: (target, path, options) => files.symlink(target, entry(path), options),
    changeMode: (path, mode) => files.changeMode(checked(path, 'write'), mode),
    changeOwner: (path, owner, options) => files.changeOwner(checked(path, 'write', options), owner, options),
    changeTime: (path, modifiedMs) => files.changeTime(checked(path, 'write'), modifiedMs),
  });
}
