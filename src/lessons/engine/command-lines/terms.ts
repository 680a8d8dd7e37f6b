/** Reads the words of one simple command as terms: its program, subcommands, objects, flags and other arguments. */
import { FlagError, parseFlags, type FlagSpec } from '#stdlib';
import { isClusterWide, resourceOf } from './kinds.ts';
import { GRAMMARS, PROGRAM_ALIASES, type Grammar } from './programs.ts';
import { corrected, isTypo } from './spelling.ts';
import { plainArgument, plainValues } from './values.ts';

/** A word of a command line: its position, and its value without quotes. */
export interface Word {
  readonly value: string;
  readonly pos: number;
  readonly end: number;
  /** Whether it contains a variable or substitution, so that its real value is unknown. */
  readonly isComputed?: boolean;
}

/** A word together with its role in the command. Two terms mean the same if their keys and values are equal. */
export interface Term extends Word {
  /**
   * The word's role: `host`, `program`, `verb`, `kind`, `name`, `argument`, `backslash`, `overridden`, `unquoted`, `--flag`, `--`,
   * `$VARIABLE`, `>`, or a manifest field's `.path`.
   */
  readonly key: string;
  /** Whether it belongs to the inner command after `--`, as in `kubectl exec`. */
  readonly isInner?: boolean;
}

const TAKES_KIND = /^(?:get|describe|create|delete|edit|patch|expose|scale|autoscale|label|annotate|taint|top|wait|set|rollout)$/;
const TAKES_POD = /^(?:run|logs|exec|attach|port-forward)$/;
const TAKES_NODE = /^(?:drain|cordon|uncordon)$/;
/** Flags that take a comma-separated list, and of which kubectl uses only the last if they're repeated. */
const LAST_WINS = /^--(?:selector|field-selector|labels|requests|limits)$/;
/** A placeholder for the next word, used to detect whether a flag consumes it. */
const NEXT = '\0';

export const valuesOf = (terms: readonly Term[], key: string): string[] =>
  terms.filter((term) => term.key === key && !term.isInner).map(({ value }) => value);

function entriesOf(word: string, specs: readonly FlagSpec[] | undefined, program: string): readonly (readonly [string, string])[] {
  if (/^-\d+$/.test(word)) return [['lines', word.slice(1)]];
  if (program === 'openssl' || program === 'find') return [[word.slice(1), NEXT]];
  if (!specs && !word.startsWith('--')) return [...word.slice(1)].map((letter) => [letter, 'true']);
  const isSwitch = !specs || specs.some(({ name, type }) => type === 'bool' && name.length > 4 && isTypo(word.slice(2), name));
  try {
    const isDeclared = specs?.some(({ name }) => word === `--${name}`);
    return parseFlags(isSwitch && !isDeclared ? [word] : [word, NEXT], specs ?? [], { keepsUnknown: true }).entries;
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    return [[word, 'true']];
  }
}

/** Classifies kubectl's positional words as kinds, names or other arguments. `deployment/web` becomes a kind and a name. */
function objectTerms(verb: string, words: readonly Word[]): Term[] {
  const implied = TAKES_POD.test(verb) ? 'pods' : TAKES_NODE.test(verb) ? 'nodes' : undefined;
  const hasType = verb === 'create' && words.length > 2 && /^(?:secrets|services)$/.test(resourceOf(words[0]!.value));
  return words.flatMap((word, at): Term[] => {
    const { value, pos } = word;
    if (verb === 'auth' && at === 1) return [{ ...word, key: 'argument', value: value.replace(/^[^/]+/, resourceOf) }];
    if ((!implied && !TAKES_KIND.test(verb)) || /[=:]|-$/.test(value) || (hasType && at === 1))
      return [{ ...word, key: 'argument', value: plainArgument(value, 'kubectl') }];
    const slash = value.indexOf('/');
    if (slash > 0 && !word.isComputed) {
      const kind = { key: 'kind', value: resourceOf(value.slice(0, slash)), pos, end: pos + slash };
      return [...(kind.value === implied ? [] : [kind]), { ...word, key: 'name', value: value.slice(slash + 1), pos: kind.end + 1 }];
    }
    if (at > 0 || implied) return [{ ...word, key: 'name' }];
    return value.split(',').map((each) => ({ ...word, key: 'kind', value: resourceOf(each) }));
  });
}

function positionalTerms(words: readonly Word[], program: string, grammar: Grammar | undefined): Term[] {
  const verb = corrected(words[0]?.value ?? '', grammar?.verbs ?? []);
  const count = grammar?.groups.includes(verb) ? 2 : grammar?.verbs.length ? 1 : 0;
  const verbs = words.slice(0, count).map((word) => ({ ...word, key: 'verb' }));
  if (program === 'kubectl') return [...verbs, ...objectTerms(verb, words.slice(count))];
  const rest = words.slice(count).map((word) => ({ ...word, key: 'argument', value: plainArgument(word.value, program) }));
  const [from, to] = rest;
  // Drop the file's name from a copy's destination, so that `cp a dir/a` and `cp a dir` compare as equal.
  const file = `/${from?.value.split(/[/:]/).at(-1)}`;
  if (/^(?:mv|cp|scp)$/.test(program) && to?.value.endsWith(file)) to.value = to.value.slice(0, -file.length);
  return [...verbs, ...rest];
}

/**
 * Parses a command's words into terms. A misspelled program or subcommand is parsed like the correct one, so the typo is the only
 * difference.
 */
export function termsOf([first, ...words]: readonly Word[], isInner = false): Term[] {
  if (!first) return [];
  const name = PROGRAM_ALIASES.get(first.value) ?? first.value;
  const program = corrected(name, [...GRAMMARS.keys()]);
  const grammar = GRAMMARS.get(program);
  const positional: Word[] = [];
  const others: Term[] = [];
  for (let at = 0; at < words.length; at++) {
    const [word, next] = [words[at]!, words[at + 1]];
    if (word.value === '--' && !isInner) {
      others.push({ ...word, key: '--' }, ...termsOf(words.slice(at + 1), true).map((term) => ({ ...term, isInner: true })));
      break;
    }
    if (!/^-./.test(word.value)) {
      positional.push(word);
      continue;
    }
    const specs = grammar && [...(grammar.flagsAfter?.get(corrected(positional[0]?.value ?? '', grammar.verbs)) ?? []), ...grammar.flags];
    for (const [flag, given] of entriesOf(word.value, specs, program)) {
      const last = given === NEXT && next && !/^-\D/.test(next.value) ? words[++at]! : word;
      const text = last !== word ? last.value : given === NEXT ? 'true' : given;
      const key = flag === 'cpu-percent' ? '--cpu' : `--${flag}`;
      others.push(...plainValues(flag, text, program).map((value) => ({ ...last, pos: word.pos, key, value })));
    }
  }
  const isOverridden = ({ key, pos }: Term): boolean =>
    program === 'kubectl' && LAST_WINS.test(key) && others.some((later) => later.key === key && later.pos > pos && !later.isInner);
  const flags = others.map((term) => (isOverridden(term) ? { ...term, key: 'overridden' } : term));
  const terms = [{ ...first, key: 'program', value: name }, ...positionalTerms(positional, program, grammar), ...flags];
  const kinds = TAKES_NODE.test(positional[0]?.value ?? '') ? ['nodes'] : valuesOf(terms, 'kind');
  return kinds.length > 0 && kinds.every(isClusterWide) ? terms.filter(({ key }) => key !== '--namespace') : terms;
}
