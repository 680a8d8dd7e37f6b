/** The rules of .helmignore, as in Helm's `pkg/ignore`, and the path patterns of Go's `filepath.Match` that they use. */
import { baseName } from '#shell';
import { compileGlob } from '#stdlib';
import { HelmError } from '../command.ts';

/** Whether a path below the chart's directory is left out. */
export type IgnoreRules = (path: string, isDirectory: boolean) => boolean;

/** Returns a test for paths. A wildcard never matches a slash. */
export function compilePathPattern(pattern: string): (path: string) => boolean {
  // Use the Redis glob dialect, because like Go it negates a bracket expression only with `^`.
  const globs = pattern.split('/').map((part) => compileGlob(part, 'redis'));
  return (path) => {
    const parts = path.split('/');
    return parts.length === globs.length && globs.every((glob, index) => glob.matches(parts[index]!));
  };
}

function parseRule(line: string): IgnoreRules {
  if (line.includes('**')) throw new HelmError('double-star (**) syntax is not supported');
  if (/\[[^\]]*$|\[\^?\]|\\$/.test(line.replace(/\\./g, '_'))) throw new HelmError('syntax error in pattern');
  const isNegated = line.startsWith('!');
  const needsDirectory = line.endsWith('/');
  const pattern = line.slice(isNegated ? 1 : 0, needsDirectory ? -1 : undefined);
  const test = compilePathPattern(pattern.replace(/^\//, ''));
  // Unlike in .gitignore, a negated rule ignores everything that it doesn't match.
  return (path, isDirectory) => isNegated !== ((isDirectory || !needsDirectory) && test(pattern.includes('/') ? path : baseName(path)));
}

/** Reads the text of .helmignore. Hidden files in `templates/` are always ignored. Throws HelmError. */
export function parseIgnoreRules(text: string): IgnoreRules {
  const lines = text.split('\n').map((line) => line.trim());
  const rules = [...lines.filter((line) => line !== '' && !line.startsWith('#')), 'templates/.?*'].map(parseRule);
  return (path, isDirectory) => rules.some((rule) => rule(path, isDirectory));
}
