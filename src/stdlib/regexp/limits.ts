/** The limits on regular expressions. They keep any pattern from blocking a machine for more than a few seconds. */
import { PatternError } from '../pattern-error.ts';

/** The maximum length of a pattern. */
export const LENGTH_MAX = 100_000;
/** The maximum total length of a list of fixed strings, as with `grep -F -f`. */
export const LITERALS_LENGTH_MAX = 1_000_000;
/** The most instructions in a compiled pattern, after counted repeats are expanded. */
export const SIZE_MAX = 100_000;
/** The nesting depth of parentheses, as in PCRE. Go's own limit is 1,000. */
export const NESTING_MAX = 250;
/** The largest count in `{n,m}`: glibc's RE_DUP_MAX. Go's own limit is 1,000. */
export const REPEAT_MAX = 32_767;
/** The backtracking matcher's step budget for one text: PCRE's default, plus more for each character. */
export const STEPS_MAX = 10_000_000;
export const STEPS_PER_CHARACTER = 50;
/**
 * RE2's work budget for one text, measured as characters read times instructions. For a long text, WORK_PER_CHARACTER sets the budget
 * instead.
 */
export const WORK_MAX = 100_000_000;
export const WORK_PER_CHARACTER = 1_000;

export const tooBig = (): PatternError => new PatternError('size', 'Regular expression too big');
export const tooManySteps = (): PatternError => new PatternError('steps', 'regular expression exceeded the match limit');
