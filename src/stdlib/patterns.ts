/**
 * The interface to regular expressions. The engine (`#stdlib/regexp`) is large and no boot needs it, so programs get it with
 * `process.load(loadRegexps)`.
 */

/**
 * The syntax of a pattern.
 * - `go`: RE2, as Go's `regexp` package reads it.
 * - `basic`, `extended`, `fixed`: POSIX with GNU's extensions. The leftmost-longest match wins.
 * - `awk`: extended, with escapes inside brackets. `emacs`: the default of `find -regex`.
 * - `pcre` (`grep -P`, nginx) and `oniguruma` (jq): Perl's syntax.
 */
export type Dialect = 'go' | 'basic' | 'extended' | 'fixed' | 'awk' | 'emacs' | 'pcre' | 'oniguruma';

/** How to read and match a pattern. The `go` dialect takes only `anchor: 'whole'` and `acceptsPerl`; its flags are part of the pattern. */
export interface PatternOptions {
  readonly dialect: Dialect;
  readonly ignoreCase?: boolean;
  /** `^` and `$` also match next to a newline. */
  readonly multiline?: boolean;
  /** `.` also matches a newline. It always does in the POSIX dialects. */
  readonly dotAll?: boolean;
  /** Perl's `x` flag: white space and comments in the pattern are skipped. */
  readonly freeSpacing?: boolean;
  /** Prefers the longest match, in a dialect that would otherwise take the first alternative that matches. */
  readonly longest?: boolean;
  /** The match must begin the text (`start`), be the entire text (`whole`), or have no word character on either side (`word`). */
  readonly anchor?: 'start' | 'whole' | 'word' | undefined;
  /** Falls back to PCRE for a pattern that Go's syntax rejects. Earlier lab versions stored such patterns, and they must keep working. */
  readonly acceptsPerl?: boolean;
  /** `grep` tolerates stray operators. `sed` reads escapes such as `\n` and `\x41`, also inside brackets. */
  readonly program?: 'grep' | 'sed';
  /** `\d` is a digit in a POSIX dialect, as in musl, Alpine's C library. */
  readonly isMusl?: boolean;
  /** For sed and grep: `.` and negated classes don't match a byte that isn't valid UTF-8. */
  readonly isUtf8?: boolean;
}

/** One match. Positions count UTF-16 units. */
export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match, then each capture group. A group that didn't match is undefined. */
  readonly groups: readonly (string | undefined)[];
  /** The start and end of each entry of `groups`, in pairs. A group that didn't match has -1. */
  readonly offsets: readonly number[];
}

/** A compiled pattern. Its methods throw a PatternError of the kind `steps` when matching takes too long. */
export interface Pattern {
  /** The name of each group by its number; the length is the number of groups plus one. */
  readonly names: readonly (string | undefined)[];
  /** The warnings that GNU grep prints for this pattern. */
  readonly warnings: readonly string[];
  test(text: string): boolean;
  /** The first match that starts at `from` or later. */
  find(text: string, from?: number): Match | undefined;
  /** All matches that don't overlap. Only the Perl dialects count an empty match right after another match. */
  findAll(text: string): Iterable<Match>;
  /** Replaces the first `count` matches, or all of them. */
  replace(text: string, replacement: (match: Match) => string, count?: number): string;
}

/** The engine, with a bounded cache of compiled patterns. */
export interface Regexps {
  /** Compiles a pattern, or a list of alternative patterns. Throws PatternError. */
  compile(source: string | readonly string[], options: PatternOptions): Pattern;
}
