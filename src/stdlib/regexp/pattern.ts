/** Builds the methods of a compiled pattern on top of either engine. */
import type { Match, Pattern } from '../patterns.ts';
import type { Matcher } from './re2.ts';
import type { Collected } from './tree.ts';

/** Builds a Pattern from a matcher. With `keepsAdjacentEmpty`, an empty match right after another match counts, as in Perl. */
export function patternOf(matcher: Matcher, { names, warnings }: Collected, keepsAdjacentEmpty: boolean): Pattern {
  function matchOf(text: string, found: readonly number[]): Match {
    // Pad the offsets with -1, because RE2 omits the groups that it has optimized away.
    const offsets = found.length < 2 * names.length ? Array.from({ length: 2 * names.length }, (_, at) => found[at] ?? -1) : found;
    const groups = names.map((_, group) => (offsets[2 * group]! < 0 ? undefined : text.slice(offsets[2 * group], offsets[2 * group + 1])));
    return { start: offsets[0]!, end: offsets[1]!, groups, offsets };
  }

  function* findAll(text: string): Generator<Match> {
    const search = matcher(text);
    for (let from = 0, lastEnd = -1; from <= text.length;) {
      const offsets = search(from, true);
      if (!offsets) return;
      const [start, end] = offsets as [number, number];
      if (end > lastEnd || keepsAdjacentEmpty) yield matchOf(text, offsets);
      lastEnd = end;
      from = end > Math.max(start, from) ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  return {
    names,
    warnings,
    findAll,
    test: (text) => matcher(text)(0, false) !== undefined,
    find(text, from = 0) {
      const offsets = from > text.length ? undefined : matcher(text)(from, true);
      return offsets && matchOf(text, offsets);
    },
    replace(text, replacement, count = Infinity) {
      let [result, copied, done] = ['', 0, 0];
      for (const match of count > 0 ? findAll(text) : []) {
        result += text.slice(copied, match.start) + replacement(match);
        copied = match.end;
        if (++done >= count) break;
      }
      return result + text.slice(copied);
    },
  };
}
