/** Shell patterns (`*`, `?`, `[…]`, extended globs) and pathname expansion over a file tree. */
import { FileError, type Files } from '#host';
import { compileGlob, PatternError, type Glob } from '#stdlib';
import { ShellError } from './control-flow.ts';
import { tryStat } from './io.ts';
import { joinPath, resolvePath } from './paths.ts';

/** Compiles a glob, in which a backslash quotes the next character, and passes it to `use`. Throws ShellError if it's too complex. */
export function withPattern<T>(pattern: string, use: (glob: Glob) => T): T {
  try {
    return use(compileGlob(pattern, 'shell'));
  } catch (error) {
    throw error instanceof PatternError ? new ShellError(error.message) : error;
  }
}

/** Whether a pattern matches the entire text. */
export function matchesPattern(text: string, pattern: string, ignoresCase = false): boolean {
  if (ignoresCase) return matchesPattern(text.toLowerCase(), pattern.toLowerCase());
  return withPattern(pattern, (glob) => glob.matches(text));
}

/** Escapes text so that a pattern matches it literally. */
export function quotePattern(text: string): string {
  return text.replace(/[\\*?[\]!+@()|^-]/g, '\\$&');
}

function unquotePattern(pattern: string): string {
  return pattern.replace(/\\([^])/g, '$1');
}

/** Whether a pattern contains an unescaped wildcard. */
export function isPattern(pattern: string): boolean {
  return /[*?[]|[?*+@!]\(/.test(pattern.replace(/\\[^]/g, ''));
}

/** Lists a directory for pathname expansion. As in glob(3), an unreadable one counts as empty. */
function namesIn(files: Files, directory: string): string[] {
  try {
    return files.list(directory);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return [];
  }
}

/** Returns the sorted paths that match a pattern. `shopt` holds the enabled shell options. */
export function expandPathname(pattern: string, files: Files, cwd: string, shopt: ReadonlySet<string> = new Set()): string[] {
  const kindOf = (path: string, follow: boolean): string | undefined => tryStat(files, resolvePath(cwd, path || '.'), { follow })?.kind;
  const below = (base: string, name: string): string => (base === '' ? name : joinPath(base, name));
  const fold = (text: string): string => (shopt.has('nocaseglob') ? text.toLowerCase() : text);
  const children = (base: string, part: string): string[] =>
    withPattern(fold(part), (glob) => namesIn(files, resolvePath(cwd, base || '.')).filter((name) => glob.matches(fold(name))))
      .filter((name) => !name.startsWith('.') || part.startsWith('.') || shopt.has('dotglob'))
      .map((name) => below(base, name));
  const descendants = (base: string): string[] =>
    children(base, '*').flatMap((path) => (kindOf(path, false) === 'directory' ? [path, ...descendants(path)] : path));
  let found = [pattern.startsWith('/') ? '/' : ''];
  const parts = pattern.split(/\/+/).slice(found[0]!.length);
  for (const [at, part] of parts.entries()) {
    const matches = (base: string): string[] => {
      if (kindOf(base, true) !== 'directory') return [];
      if (part === '**' && shopt.has('globstar'))
        return [below(base, ''), ...descendants(base).filter((path) => !parts[at + 1] || kindOf(path, false) === 'directory')];
      return isPattern(part) ? children(base, part) : [below(base, unquotePattern(part))].filter((path) => kindOf(path, false));
    };
    found = [...new Set(found.flatMap(matches))];
  }
  return found.filter((path) => path !== '').sort();
}
