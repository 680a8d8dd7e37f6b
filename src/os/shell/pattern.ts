/** Shell patterns (`*`, `?`, `[…]`, extended globs) and pathname expansion over a file tree. */
import { FileError, type Files } from '#host';
import { compileGlob, PatternError, type Glob } from '#stdlib';
import { ShellError } from './control-flow.ts';
import { tryStat } from './io.ts';
import { joinPath, resolvePath } from './paths.ts';

/** Applies a pattern in which a backslash quotes the next character. One that is too complex ends the command with a ShellError. */
export function withPattern<T>(pattern: string, use: (glob: Glob) => T): T {
  try {
    return use(compileGlob(pattern, 'shell'));
  } catch (error) {
    throw error instanceof PatternError ? new ShellError(error.message) : error;
  }
}

/** Whether a whole text fits a pattern. */
export function matchesPattern(text: string, pattern: string): boolean {
  return withPattern(pattern, (glob) => glob.matches(text));
}

/** Makes every character of a text stand for itself in a pattern. */
export function quotePattern(text: string): string {
  return text.replace(/[\\*?[\]!+@()|^-]/g, '\\$&');
}

/** A pattern's text with its backslashes taken away. */
function unquotePattern(pattern: string): string {
  return pattern.replace(/\\([^])/g, '$1');
}

/** Whether a pattern has anything to match by. */
export function isPattern(pattern: string): boolean {
  return /[*?[]|[?*+@!]\(/.test(pattern.replace(/\\[^]/g, ''));
}

/** As in glob(3), a directory that cannot be read has no match. */
function namesIn(files: Files, directory: string): string[] {
  try {
    return files.list(directory);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return [];
  }
}

/** The paths a pattern finds, sorted; empty where nothing fits. Hidden names need a dot in the pattern. */
export function expandPathname(pattern: string, files: Files, cwd: string, findsHidden = false): string[] {
  const absolute = pattern.startsWith('/');
  let found: string[] = [absolute ? '/' : ''];
  const parts = pattern.split('/').filter((part) => part !== '');
  parts.forEach((part, index) => {
    const next: string[] = [];
    const isLast = index === parts.length - 1;
    for (const base of found) {
      const directory = resolvePath(cwd, base === '' ? '.' : base);
      if (!isPattern(part)) {
        const path = base === '' ? unquotePattern(part) : joinPath(base, unquotePattern(part));
        if (tryStat(files, resolvePath(cwd, path), { follow: false })) next.push(path);
        continue;
      }
      if (tryStat(files, directory)?.kind !== 'directory') continue;
      const names = withPattern(part, (glob) => namesIn(files, directory).filter((name) => glob.matches(name)));
      for (const name of names) {
        if (name.startsWith('.') && !part.startsWith('.') && !findsHidden) continue;
        const path = base === '' ? name : joinPath(base, name);
        if (isLast || tryStat(files, resolvePath(cwd, path))?.kind === 'directory') next.push(path);
      }
    }
    found = next;
  });
  return pattern.endsWith('/') ? found.map((path) => `${path}/`) : found;
}
