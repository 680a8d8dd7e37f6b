/** Shell patterns (`*`, `?`, `[…]`, extended globs) as regular expressions, and pathname expansion over a file tree. */
import { FileError, type Files } from '#host';
import { joinPath, resolvePath } from './paths.ts';
import { readBracket } from './regular-expression.ts';

const escapeLiteral = (char: string): string => (/[\\^$.*+?()[\]{}|/]/.test(char) ? `\\${char}` : char);
/** Inside brackets a hyphen has a meaning as well; what has none must not be escaped. */
const escapeInBrackets = (char: string): string => (/[\\^[\]-]/.test(char) ? `\\${char}` : char);

/** A backslash in a pattern's brackets makes the next character itself. */
const quotedInBrackets = (next: string | undefined): string | undefined => (next === undefined ? undefined : escapeInBrackets(next));

function closingParenthesis(pattern: string, open: number): number {
  let depth = 0;
  for (let at = open; at < pattern.length; at++) {
    if (pattern[at] === '\\') at++;
    else if (pattern[at] === '(') depth++;
    else if (pattern[at] === ')' && --depth === 0) return at;
  }
  return -1;
}

/** The source of a regular expression for a pattern in which a backslash makes the next character itself. `path`: `*` and `?` stop at slashes. */
export function patternSource(pattern: string, options: { path?: boolean; shortest?: boolean } = {}): string {
  const any = options.path ? '[^/]' : '[^]';
  let source = '';
  for (let at = 0; at < pattern.length; at++) {
    const char = pattern[at]!;
    if ('?*+@!'.includes(char) && pattern[at + 1] === '(') {
      const end = closingParenthesis(pattern, at + 1);
      if (end > 0) {
        const inner = pattern
          .slice(at + 2, end)
          .split('|')
          .map((part) => patternSource(part, options))
          .join('|');
        source += char === '!' ? `(?!(?:${inner})$)${any}*` : `(?:${inner})${char === '@' ? '' : char}`;
        at = end;
        continue;
      }
    }
    if (char === '\\' && at + 1 < pattern.length) source += escapeLiteral(pattern[++at]!);
    else if (char === '*') source += `${any}*${options.shortest ? '?' : ''}`;
    else if (char === '?') source += any;
    else if (char === '[') {
      const bracket = readBracket(pattern, at, '!^', quotedInBrackets);
      source += bracket?.text ?? '\\[';
      if (bracket) at = bracket.end;
    } else source += escapeLiteral(char);
  }
  return source;
}

/** Whether a whole text fits a pattern. */
export function matchesPattern(text: string, pattern: string): boolean {
  return new RegExp(`^(?:${patternSource(pattern)})$`, 'u').test(text);
}

/** Makes every character of a text stand for itself in a pattern. */
export function quotePattern(text: string): string {
  return text.replace(/[\\*?[\]!+@()|]/g, '\\$&');
}

/** A pattern's text with its backslashes taken away. */
export function unquotePattern(pattern: string): string {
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
        if (files.stat(resolvePath(cwd, path), { follow: false })) next.push(path);
        continue;
      }
      if (files.stat(directory)?.kind !== 'directory') continue;
      const fits = new RegExp(`^(?:${patternSource(part, { path: true })})$`, 'u');
      for (const name of namesIn(files, directory)) {
        if (name.startsWith('.') && !part.startsWith('.') && !findsHidden) continue;
        const path = base === '' ? name : joinPath(base, name);
        if (fits.test(name) && (isLast || files.stat(resolvePath(cwd, path))?.kind === 'directory')) next.push(path);
      }
    }
    found = next;
  });
  return pattern.endsWith('/') ? found.map((path) => `${path}/`) : found;
}
