/** Sprig's functions for regular expressions, in RE2's syntax. */
import { PatternError, quoteGo, type Match, type Pattern, type Regexps } from '#stdlib';
import { fail, goFunction, type GoFunctions } from '#stdlib/template';
import { checkListLength, nilList, stringList } from '../data.ts';
import { checkStringLength, ofString } from './strings.ts';

/** Expands `$1`, `${1}`, `$name` and `$$` in a replacement. As in Go, the longest name wins, so `$1a` means the group `1a`, not group 1. */
const expand = (replacement: string, { names }: Pattern, { groups }: Match): string =>
  replacement.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    return name === undefined ? '$' : (groups[/^(?:0|[1-9]\d*)$/.test(name) ? Number(name) : names.indexOf(name)] ?? '');
  });

function replaceAll(pattern: Pattern, text: string, replacement: (match: Match) => string): string {
  let added = 0;
  return pattern.replace(text, (match) => {
    const result = replacement(match);
    checkStringLength((added += result.length));
    return result;
  });
}

function findAll(pattern: Pattern, text: string, count: number): Match[] {
  const matches: Match[] = [];
  for (const match of pattern.findAll(text)) {
    if (matches.length === count) break;
    checkListLength(matches.push(match));
  }
  return matches;
}

function split(pattern: Pattern, text: string, count: number): string[] {
  const parts: string[] = [];
  let [from, lastStart] = [0, 0];
  for (const { start, end } of findAll(pattern, text, count)) {
    if (parts.length === count - 1) break;
    if (end > 0) parts.push(text.slice(from, start));
    [from, lastStart] = [end, start];
  }
  return lastStart === text.length ? parts : [...parts, text.slice(from)];
}

/** Returns the functions that take a pattern. The caller prefixes each name with `regex` or `mustRegex`. */
const usingPatterns = (compile: (source: string) => Pattern): GoFunctions => ({
  Match: goFunction(['string', 'string'], (source, text) => compile(source).test(text)),
  Find: goFunction(['string', 'string'], (source, text) => compile(source).find(text)?.groups[0] ?? ''),
  FindAll: goFunction(['string', 'string', 'int'], (source, text, count) => {
    const found = findAll(compile(source), text, count).map(({ groups }) => groups[0]!);
    return found.length === 0 ? nilList('[]string') : stringList(found);
  }),
  ReplaceAll: goFunction(['string', 'string', 'string'], (source, text, replacement) => {
    const pattern = compile(source);
    return replaceAll(pattern, text, (match) => expand(replacement, pattern, match));
  }),
  ReplaceAllLiteral: goFunction(['string', 'string', 'string'], (source, text, replacement) =>
    replaceAll(compile(source), text, () => replacement),
  ),
  Split: goFunction(['string', 'string', 'int'], (source, text, count) => {
    const pattern = compile(source);
    return count === 0 ? nilList('[]string') : stringList(text === '' && source !== '' ? [''] : split(pattern, text, count));
  }),
});

export function regexpFunctions(regexps: Regexps): GoFunctions {
  const compile = (source: string): Pattern => regexps.compile(source, { dialect: 'go' });
  const compileOr = <Other>(source: string, otherwise: (error: PatternError) => Other): Pattern | Other => {
    try {
      return compile(source);
    } catch (error) {
      if (error instanceof PatternError && error.kind === 'syntax') return otherwise(error);
      throw error;
    }
  };
  const compileOrPanic = (source: string): Pattern =>
    compileOr(source, ({ message }) => fail(`regexp: Compile(${source.includes('`') ? quoteGo(source) : `\`${source}\``}): ${message}`));
  const named = (prefix: string, functions: GoFunctions): GoFunctions =>
    Object.fromEntries(Object.entries(functions).map(([name, one]) => [prefix + name, one]));
  return {
    ...named('regex', usingPatterns(compileOrPanic)),
    ...named('mustRegex', usingPatterns(compile)),
    // As in Sprig, `regexMatch` returns false for an invalid pattern instead of failing.
    regexMatch: goFunction(['string', 'string'], (source, text) => compileOr(source, () => undefined)?.test(text) ?? false),
    regexQuoteMeta: ofString((text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
  };
}
