/** The `Condition…=` and `Assert…=` settings about files and the hostname. */
import type { Kernel } from '#host';
import { compileGlob } from '#stdlib';
import { namesIn, statOf } from './unit-files.ts';

const TESTS: Readonly<Record<string, (kernel: Kernel, value: string) => boolean>> = {
  PathExists: ({ root }, path) => statOf(root, path) !== undefined,
  PathIsDirectory: ({ root }, path) => statOf(root, path)?.kind === 'directory',
  PathIsSymbolicLink: ({ root }, path) => statOf(root, path, false)?.kind === 'symlink',
  DirectoryNotEmpty: ({ root }, path) => namesIn(root, path).length > 0,
  FileNotEmpty: ({ root }, path) => statOf(root, path)?.kind === 'file' && root.stat(path)!.sizeBytes > 0,
  FileIsExecutable: ({ root }, path) => statOf(root, path)?.kind === 'file' && (root.stat(path)!.mode & 0o111) !== 0,
  Host: ({ facts }, pattern) => compileGlob(pattern).matches(facts.hostname),
};

export const isSupportedCondition = (key: string): boolean => Object.hasOwn(TESTS, /^(?:Condition|Assert)(.*)/.exec(key)?.[1] ?? '');

/** Returns a condition that isn't met, if any. Among the conditions that start with `|`, only one has to hold. */
export function unmetCondition(
  kernel: Kernel,
  settings: ReadonlyMap<string, readonly string[]>,
  kind: 'Condition' | 'Assert',
): string | undefined {
  const results = Object.entries(TESTS).flatMap(([name, test]) =>
    (settings.get(kind + name) ?? []).map((value) => ({
      text: `${kind}${name}=${value}`,
      isTrigger: value.startsWith('|'),
      isMet: test(kernel, value.replace(/^\|?!?/, '')) !== /^\|?!/.test(value),
    })),
  );
  const isTriggered = results.some(({ isTrigger, isMet }) => isTrigger && isMet);
  return results.find(({ isTrigger, isMet }) => !isMet && !(isTrigger && isTriggered))?.text;
}
