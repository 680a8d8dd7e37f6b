/** Arranges etcd keys as a tree by splitting them at slashes. */

export interface KeyBranch {
  readonly name: string;
  /** The full key, or a folder's key prefix. */
  readonly path: string;
  readonly keys: number;
  readonly isKey: boolean;
}

/** Returns the direct children of a path such as `/registry/`, each with its key count. */
export function branchesBelow(keys: readonly string[], path: string): readonly KeyBranch[] {
  const found = new Map<string, { keys: number; isKey: boolean }>();
  for (const key of keys) {
    if (!key.startsWith(path)) continue;
    const rest = key.slice(path.length);
    const slash = rest.indexOf('/');
    const name = slash < 0 ? rest : rest.slice(0, slash + 1);
    const branch = found.get(name) ?? { keys: 0, isKey: slash < 0 };
    found.set(name, { ...branch, keys: branch.keys + 1 });
  }
  return [...found].map(([name, branch]) => ({ name, path: path + name, ...branch })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Every folder of a path, the outermost first: `/`, `/registry/`, `/registry/pods/`. */
export function foldersOf(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1);
  return parts.map((_, at) => `${parts.slice(0, at + 1).join('/')}/`);
}
