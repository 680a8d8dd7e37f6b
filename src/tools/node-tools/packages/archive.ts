/** apt can install what the stored indexes of its current sources list. Debian's repository has only the installed versions. */
import type { Files } from '#host';
import { compareVersions } from '#releases';
import { compileGlob } from '#stdlib';
import { DEBIAN_PACKAGES, type InstalledPackage } from './database.ts';
import { indexPath } from './repository.ts';
import { readSources } from './sources.ts';

/** Maps a package's versions to the repositories that offer them. Throws UsageError if a source list is malformed. */
export function offersOf(files: Files, { name, version }: InstalledPackage): Map<string, string> {
  const sources = readSources(files).filter(({ url }) => files.stat(indexPath(url)));
  if (DEBIAN_PACKAGES.some((each) => each.name === name)) return new Map([[version, 'http://deb.debian.org/debian bookworm/main amd64']]);
  return new Map(
    sources.flatMap(({ url }) =>
      [...files.readText(indexPath(url)).matchAll(/^Package: (.*)\nVersion: (.*)/gm)]
        .filter(([, listed]) => listed === name)
        .map(([, , offered]) => [offered!, `${url} `] as const),
    ),
  );
}

/** Returns the offered versions and the installed one. The first is the newest, which apt calls the candidate. */
export const availableVersions = (files: Files, present: InstalledPackage): string[] =>
  [...new Set([present.version, ...offersOf(files, present).keys()])].sort((a, b) => compareVersions(b, a));

/** The newest version that a pattern of `apt-get install NAME=PATTERN` means; `*` stands for anything. */
export function versionMatching(versions: readonly string[], pattern: string): string | undefined {
  const glob = compileGlob(pattern);
  return versions.find((version) => glob.matches(version));
}
