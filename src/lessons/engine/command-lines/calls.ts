/**
 * Parses a command line into its simple commands ("calls"), each with the machine that it runs on. It uses the shell's parser, and runs
 * nothing.
 */
import { parse, type Command, type Pipeline, type Redirection, type SyntaxNode } from 'unbash';
import { GRAMMARS, READING_PROGRAMS, READING_VERBS } from './programs.ts';
import { corrected } from './spelling.ts';
import { termsOf, valuesOf, type Term, type Word } from './terms.ts';
import { leavesOf, plainArgument } from './values.ts';

/** One simple command in a line. `pos` and `end` give its position, not including an `ssh HOST` prefix. */
export interface Call {
  readonly line: string;
  readonly pos: number;
  readonly end: number;
  readonly host: string;
  readonly program: string;
  /** The command's subcommands, such as `rollout undo`. */
  readonly verb: string;
  readonly terms: readonly Term[];
  /** Whether its input is piped from the previous command. */
  readonly isPiped: boolean;
}

interface Place {
  readonly line: string;
  /** The position in `line` at which the script being parsed starts, such as the quoted argument of `ssh`. */
  readonly offset: number;
  readonly host: Word;
  readonly isPiped: boolean;
}

export const WORKSTATION = 'workstation';
/** The longest line that is parsed, which also bounds the cost of comparing two lines. */
const LINE_MAX = 4_000;

const isComputed = (text: string): boolean => /\$(?!HOME\b)[\w({]|`/.test(text);

function redirectionTerms(redirection: Redirection, offset: number): Term[] {
  if (redirection.type !== 'HereDoc') {
    const { operator, target, descriptor, pos, end } = redirection;
    const value = plainArgument(target?.value ?? '', '');
    return descriptor || value === '/dev/null' ? [] : [{ key: operator, value, pos: offset + pos, end: offset + end }];
  }
  const { text, pos: start } = redirection.body;
  const leaves = leavesOf(text) ?? [{ path: '.', value: text.trim(), pos: 0, end: text.trimEnd().length }];
  return leaves.map(({ path, value, pos, end }) => ({
    key: path.startsWith('.') ? path : `.${path}`,
    value,
    pos: offset + start + pos,
    end: offset + start + end,
    isComputed: path !== '.' && isComputed(value),
  }));
}

/** Returns the words after a wrapper such as `sudo` and its options. */
function afterOptions(words: readonly Word[], takesValue: RegExp): Word[] {
  let at = 1;
  while (words[at]?.value.startsWith('-')) at += takesValue.test(words[at]!.value) ? 2 : 1;
  return words.slice(at);
}

function callsOfWords(words: readonly Word[], more: readonly Term[], place: Place, end: number): Call[] {
  const { line, host, isPiped } = place;
  const [first] = words;
  if (first?.value === 'sudo') return callsOfWords(afterOptions(words, /^-[ug]$/), more, place, end);
  const [target, ...remote] = first?.value === 'ssh' ? afterOptions(words, /^-[ilop]$/) : [];
  if (target) {
    const there = { ...place, host: { ...target, value: target.value.split('@').at(-1)! } };
    const [script] = remote;
    if (script && remote.length === 1 && /^['"]/.test(line[script.pos]!))
      return callsOfScript(script.value, { ...there, offset: script.pos + 1 });
    const outside = more.filter(({ key, value }) => key[0] === '>' && /^\/(?:etc|proc|root|var)\//.test(value));
    return callsOfWords(script ? remote : [first!], [...more, ...outside.map((term) => ({ ...term, key: 'unquoted' }))], there, end);
  }
  if (!first) return [];
  const all = [{ ...host, key: 'host' }, ...termsOf(words), ...more];
  // Treat a manifest's `metadata.namespace` as `--namespace`, because they have the same effect.
  const terms = all.flatMap((term) => {
    if (term.key !== '.metadata.namespace') return term;
    const value = term.value.replaceAll('"', '');
    return valuesOf(all, '--namespace').includes(value) ? [] : { ...term, key: '--namespace', value };
  });
  const [program, verb] = [valuesOf(terms, 'program')[0]!, valuesOf(terms, 'verb').join(' ')];
  return [{ line, pos: first.pos, end, host: host.value, program, verb, terms, isPiped }];
}

function callsOfCommand({ name, args, prefix, redirects, end }: Command, place: Place): Call[] {
  const { offset } = place;
  const more = redirects.flatMap((each) => redirectionTerms(each, offset));
  for (const each of prefix)
    if (each.type === 'Assignment' && each.value.type === 'Word' && each.name !== 'ETCDCTL_API')
      more.push({ key: `$${each.name}`, value: each.value.value, pos: offset + each.pos, end: offset + each.end });
  const words = (name ? [name, ...args] : []).flatMap((each): Word[] => {
    const value = each.type === 'Word' ? each.value : each.text;
    const word = { value, pos: offset + each.pos, end: offset + each.end, isComputed: isComputed(each.text.replace(/'[^']*'/g, '')) };
    if (!each.text.startsWith('\\ ')) return [word];
    more.push({ key: 'backslash', value: '\\', pos: word.pos, end: word.pos + 1 });
    return value === ' ' ? [] : [{ ...word, value: value.slice(1), pos: word.pos + 2 }];
  });
  return callsOfWords(words, more, place, offset + end);
}

/** Returns a pipeline's calls. A leading `time` becomes a `--time` flag, so that adding it is harmless but omitting it is a difference. */
function callsOfPipeline({ commands, prefixes }: Pipeline, place: Place): Call[] {
  const calls = commands.flatMap((each, at) => callsOfNode(each, at > 0 ? { ...place, isPiped: true } : place));
  const time = prefixes.find((each) => each.type === 'Time');
  if (!time) return calls;
  const term = { key: '--time', value: 'true', pos: place.offset + time.pos, end: place.offset + time.keywordEnd };
  return calls.map((call, at) => (at === 0 ? { ...call, pos: term.pos, terms: [...call.terms, term] } : call));
}

function callsOfNode(node: SyntaxNode, place: Place): Call[] {
  if (node.type === 'Command') return callsOfCommand(node, place);
  if (node.type === 'Pipeline') return callsOfPipeline(node, place);
  if (node.type === 'Statement' || node.type === 'Redirected') return callsOfNode(node.command, place);
  if (node.type === 'Script' || node.type === 'AndOr' || node.type === 'CompoundList')
    return node.commands.flatMap((each) => callsOfNode(each, place));
  if (node.type === 'While') return [node.clause, node.body].flatMap((each) => callsOfNode(each, place));
  return node.type === 'For' || node.type === 'Subshell' || node.type === 'BraceGroup' ? callsOfNode(node.body, place) : [];
}

function callsOfScript(script: string, place: Place): Call[] {
  const tree = parse(script);
  return tree.errors?.length ? [] : callsOfNode(tree, place);
}

/** Parses a line typed on the machine `host` into its simple commands. Returns none if it has a syntax error. */
export const callsOf = (line: string, host = WORKSTATION): Call[] =>
  line.length > LINE_MAX ? [] : callsOfScript(line, { line, offset: 0, host: { value: host, pos: 0, end: 0 }, isPiped: false });

/** Returns the machine or pod on which a line such as `ssh worker-1` has opened a shell. */
export function hostOf(login: string | undefined): string {
  const call = callsOf(login ?? '').at(-1);
  return (call?.program === 'kubectl' ? valuesOf(call.terms, 'name')[0] : call?.host) ?? WORKSTATION;
}

export const hasTerm = ({ terms }: Call, ...keys: string[]): boolean => terms.some(({ key }) => keys.includes(key));

/**
 * Whether a call may be an attempt to pass a check. That includes some reads, because a check may wait for a request from curl or a pod.
 */
export const isAttempt = (call: Call): boolean => !onlyReads(call) || /^(?:curl|wget|etcdctl)$/.test(call.program) || call.verb === 'exec';

/** Whether a call is known to change nothing. */
export function onlyReads(call: Call): boolean {
  if (hasTerm(call, '>', '>>')) return false;
  if (hasTerm(call, '--help', '--dry-run')) return true;
  const inner = call.verb === 'exec' ? call.terms.find(({ key, isInner }) => isInner && key === 'program') : undefined;
  const program = inner?.value ?? call.program;
  if (program === 'curl') return !hasTerm(call, '--request', '--data');
  if (program === 'sed' || program === 'openssl') return !hasTerm(call, '--i', '--in-place', '--out');
  const [verb = '', second = ''] = call.verb.split(' ');
  const verbs = [corrected(verb, GRAMMARS.get(program)?.verbs ?? []), second];
  return READING_PROGRAMS.includes(program) || verbs.some((each) => READING_VERBS.includes(each));
}

/** Whether a line parses, and all of its commands are known to change nothing. */
export function lineOnlyReads(line: string): boolean {
  const calls = callsOf(line);
  return calls.length > 0 && calls.every(onlyReads);
}
