/** Decides whether one word is a misspelling of another. */
import { editDistance } from '#stdlib';

/** The edit distance takes quadratic time, so longer words aren't compared. */
const LENGTH_MAX = 120;

const lettersOf = (word: string): string => [...word].sort().join('');

/** One wrong, missing or extra letter counts, and so do two swapped ones and another case. A long word may have two wrong letters. */
export function isTypo(typed: string, word: string): boolean {
  const length = Math.max(typed.length, word.length);
  if (typed === word || length > LENGTH_MAX || Math.abs(typed.length - word.length) > 2) return false;
  const distance = editDistance(typed.toLowerCase(), word.toLowerCase());
  return distance <= (length > 8 || lettersOf(typed) === lettersOf(word) ? 2 : length > 2 ? 1 : 0);
}

/** Returns the word that was probably meant, which is the typed one if it's among `words` or resembles none of them. */
export function corrected(typed: string, words: readonly string[]): string {
  if (words.includes(typed)) return typed;
  return words.filter((word) => isTypo(typed, word)).sort((a, b) => editDistance(a, typed) - editDistance(b, typed))[0] ?? typed;
}
