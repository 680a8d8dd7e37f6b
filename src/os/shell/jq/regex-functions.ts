/** jq's functions with regular expressions: test, match, capture, scan, split/2, splits, sub, gsub. */
import { PatternError, type Match, type Pattern } from '#stdlib';
import { results, type Builtin, type Scope } from './evaluate.ts';
import { JqError, shown, type Fields } from './values.ts';

type WithArgumentValues = (compute: (value: unknown, ...args: unknown[]) => unknown) => Builtin;

/** Whether a filter's text mentions a function of this file. If so, the regular expression engine must be loaded before the filter runs. */
export const usesRegexps = (filter: string): boolean => /\b(?:test|match|capture|scan|splits?|g?sub)\b/.test(filter);

/** The matches of a pattern in a text. */
interface Found {
  readonly text: string;
  readonly names: Pattern['names'];
  readonly matches: readonly Match[];
}

function search({ regexps }: Scope, text: unknown, pattern: unknown, flags: unknown, always = ''): Found {
  const [source, given] = Array.isArray(pattern) ? (pattern as [unknown, unknown]) : [pattern, flags];
  if (typeof text !== 'string') throw new JqError(`${shown(text)} cannot be matched, as it is not a string`);
  if (typeof source !== 'string') throw new JqError(`${shown(source)} cannot be matched, as it is not a string`);
  const letters = given ?? '';
  if (typeof letters !== 'string') throw new JqError(`${shown(letters)} is not a string`);
  if (/[^gimnpslx]/.test(letters)) throw new JqError(`${letters} is not a valid modifier string`);
  const has = (letter: string): boolean => (letters + always).includes(letter);
  try {
    const options = { ignoreCase: has('i'), freeSpacing: has('x'), dotAll: has('p') || has('m'), longest: has('l') };
    const compiled = regexps!.compile(source, { dialect: 'oniguruma', ...options });
    const matches: Match[] = [];
    for (const match of compiled.findAll(text)) {
      if (has('n') && match.start === match.end) continue;
      matches.push(match);
      if (!has('g')) break;
    }
    return { text, names: compiled.names, matches };
  } catch (error) {
    throw error instanceof PatternError ? new JqError(`Regex failure: ${error.message}`) : error;
  }
}

const captured = (names: Pattern['names'], { groups }: Match): Fields =>
  Object.fromEntries(names.flatMap((name, group) => (name === undefined ? [] : [[name, groups[group] ?? null]])));

/** The objects that `match` returns. Their offsets and lengths count code points. */
function describe({ text, names, matches }: Found): Fields[] {
  const lengthOf = (part: string): number => [...part].length;
  let [position, offset] = [0, 0];
  const offsetAt = (target: number): number => {
    offset += Math.sign(target - position) * lengthOf(text.substring(position, target));
    position = target;
    return offset;
  };
  return matches.map(({ start, groups: [whole = '', ...groups], offsets }) => ({
    offset: offsetAt(start),
    length: lengthOf(whole),
    string: whole,
    captures: groups.map((group, at) => {
      const name = names[at + 1] ?? null;
      if (group === undefined) return { offset: -1, string: null, length: 0, name };
      return { offset: offsetAt(offsets[2 * at + 2]!), length: lengthOf(group), string: group, name };
    }),
  }));
}

/** The texts before, between and after the matches. */
const gapsOf = ({ text, matches }: Found): string[] =>
  [...matches, undefined].map((match, at) => text.slice(matches[at - 1]?.end ?? 0, match?.start));

/** Implements `sub` and `gsub`. The replacement is a filter whose input is the object of named captures. */
const substitution = (always: string): Builtin =>
  function* ({ value }, [pattern, replacement, flags], scope) {
    for (const letters of flags ? results(flags, value, scope) : ['']) {
      for (const source of results(pattern!, value, scope)) {
        const found = search(scope, value, source, letters, always);
        const replacements = found.matches.map((match) => {
          const [next] = results(replacement!, captured(found.names, match), scope);
          if (typeof next !== 'string') throw new JqError(`${shown(next)} cannot be added to a string`);
          return next;
        });
        yield { value: gapsOf(found).reduce((text, gap, at) => text + gap + (replacements[at] ?? ''), '') };
      }
    }
  };

/** The functions by name and number of arguments. */
export function regexFunctions(withArgumentValues: WithArgumentValues): readonly (readonly [string, Builtin])[] {
  const each = (outputs: (found: Found) => readonly unknown[], always = ''): Builtin =>
    function* (item, args, scope) {
      const compute = withArgumentValues((value, pattern, flags) => outputs(search(scope, value, pattern, flags, always)));
      for (const { value } of compute(item, args, scope)) for (const one of value as unknown[]) yield { value: one };
    };
  const test = each(({ matches }) => [matches.length > 0]);
  const match = each(describe);
  const capture = each(({ names, matches }) => matches.map((one) => captured(names, one)));
  const scanned = ({ groups }: Match): unknown => (groups.length > 1 ? groups.slice(1).map((group) => group ?? null) : groups[0]);
  const scan = each(({ matches }) => matches.map(scanned), 'g');
  return [
    ['test/1', test],
    ['test/2', test],
    ['match/1', match],
    ['match/2', match],
    ['capture/1', capture],
    ['capture/2', capture],
    ['scan/1', scan],
    ['scan/2', scan],
    ['split/2', each((found) => [gapsOf(found)], 'g')],
    ['splits/1', each(gapsOf, 'g')],
    ['splits/2', each(gapsOf, 'g')],
    ['sub/2', substitution('')],
    ['sub/3', substitution('')],
    ['gsub/2', substitution('g')],
    ['gsub/3', substitution('g')],
  ];
}
