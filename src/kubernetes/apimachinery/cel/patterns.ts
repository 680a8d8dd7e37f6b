// CEL's functions with regular expressions. The syntax is Go's.
import { PatternError, type Pattern, type Regexps } from '#stdlib';
import { CelError, numberOf } from './values.ts';

const FUNCTIONS: Readonly<Record<string, (pattern: Pattern, text: string, limit: number) => unknown>> = {
  matches: (pattern, text) => pattern.test(text),
  find: (pattern, text) => pattern.find(text)?.groups[0] ?? '',
  findAll(pattern, text, limit) {
    const found: unknown[] = [];
    for (const { groups } of pattern.findAll(text)) {
      if (found.length === limit) break;
      found.push(groups[0]);
    }
    return found;
  },
};

/** Whether a call takes a pattern: `text.matches(p)`, `matches(text, p)`, `text.find(p)` or `text.findAll(p)`. */
export const takesPattern = (name: string, isMethod: boolean): boolean =>
  name === 'matches' || (isMethod && Object.hasOwn(FUNCTIONS, name));

/**
 * Calls `matches`, `find` or `findAll`. Throws CelError. A literal pattern may use Perl syntax that Go rejects. Validation refuses such a
 * pattern today, but one that an earlier lab version stored must keep working.
 */
export function callWithPattern(
  name: string,
  [text, source, limit = -1]: readonly unknown[],
  isLiteral: boolean,
  regexps: Regexps,
): unknown {
  const count = numberOf(limit);
  if (typeof text !== 'string' || typeof source !== 'string' || count === undefined) throw new CelError('no such overload');
  try {
    return FUNCTIONS[name]!(regexps.compile(source, { dialect: 'go', acceptsPerl: isLiteral }), text, count);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    if (error.kind === 'steps') throw new CelError('operation cancelled: actual cost limit exceeded');
    throw new CelError(name === 'matches' ? error.message : `Illegal regex: ${error.message}`);
  }
}
