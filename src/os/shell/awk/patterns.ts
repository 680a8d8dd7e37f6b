/** Compiles awk's regular expressions, and reports an invalid one with mawk's or BusyBox's message. */
import { PatternError, type Pattern, type PatternMistake, type Regexps } from '#stdlib';
import { UsageError } from '../applet.ts';
import { fromByteString } from '../record-reader.ts';
import { tokenize } from './tokens.ts';

/** Limits the cache of compiled patterns, because a program can build any number of them from its input. */
const CACHE_SIZE_MAX = 64;

/** mawk's messages, where they differ from glibc's. */
const MAWK_REASONS: Readonly<Partial<Record<PatternMistake, string>>> = {
  'unclosed-group': "missing ')'",
  'nothing-to-repeat': 'missing operand',
  'bad-brackets': 'bad class -- [], [^] or [',
};

/** Returns a function that compiles a pattern, or throws UsageError. `where` is the location for mawk's error message, such as `line 3`. */
export function awkCompiler(regexps: Regexps, isBusybox: boolean): (source: string, where?: string) => Pattern {
  const cache = new Map<string, Pattern>();
  return (source, where = 'run time error') => {
    if (cache.size > CACHE_SIZE_MAX) cache.clear();
    try {
      if (!cache.has(source)) cache.set(source, regexps.compile(source, { dialect: 'awk' }));
      return cache.get(source)!;
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      if (isBusybox) throw new UsageError(`bad regex '${fromByteString(source)}': ${error.message}`);
      const reason = (error.mistake && MAWK_REASONS[error.mistake]) ?? error.message;
      throw new UsageError(`${where}: regular expression compile failed (${reason})\n${fromByteString(source)}`, 2);
    }
  };
}

/** Compiles each `/…/` of a program, so that a bad one stops it before it reads or writes anything. */
export function compileLiterals(program: string, compile: ReturnType<typeof awkCompiler>): void {
  for (const { kind, text, line } of tokenize(program)) if (kind === 'regex') compile(text, `line ${line}`);
}
