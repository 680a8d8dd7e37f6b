/** Prometheus' use of regular expressions: they match a whole text, and their groups fill in `$1` and `${name}`. */
import { compilePattern } from '#stdlib/regexp';

/** Returns the groups of a text that matches as a whole, by number and by name. */
export type LabelPattern = (text: string) => Readonly<Record<string, string>> | undefined;

/** Compiles a regular expression in Go's syntax. Throws PatternError with Go's error message. */
export function labelPattern(source: string): LabelPattern {
  // A fast path for the default pattern of every relabeling step.
  if (source === '(.*)') return (text) => ({ 0: text, 1: text });
  // Compile the unwrapped pattern first, so that an error quotes it as the user wrote it.
  compilePattern(source, { dialect: 'go' });
  const pattern = compilePattern(`(?s:${source})`, { dialect: 'go', anchor: 'whole' });
  return (text) => {
    const groups = pattern.test(text) ? pattern.find(text)!.groups : undefined;
    if (!groups) return undefined;
    const found: Record<string, string> = {};
    for (const [index, name] of pattern.names.entries()) found[index] = found[name ?? index] = groups[index] ?? '';
    return found;
  };
}

/** Fills in `$1` and `${name}`. */
export const expand = (template: string, groups: Readonly<Record<string, string>>): string =>
  template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (all, bare: string | undefined, braced: string) =>
    all === '$$' ? '$' : (groups[bare ?? braced] ?? ''),
  );
