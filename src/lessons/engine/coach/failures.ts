/** Says what a failed command's own error shows, if no command of the step explains it. Pure. */
import { hasTerm, onlyReads, type Call } from '../command-lines/calls.ts';
import { isFlag, sourceOf } from '../command-lines/compare.ts';
import { isClusterWide, KIND_NAMES } from '../command-lines/kinds.ts';
import { GRAMMARS } from '../command-lines/programs.ts';
import { corrected } from '../command-lines/spelling.ts';
import { valuesOf, type Term } from '../command-lines/terms.ts';
import type { SeenRequest } from '../requests.ts';
import type { Advice, FailureReason, FinishedCommand } from './advice.ts';
import type { Plan } from './plan.ts';

/** The first pattern that matches decides. Its first group is the name that the error is about. */
const REASONS: readonly (readonly [FailureReason, RegExp])[] = [
  ['no-command', /([^\s:]{1,80}): command not found$/m],
  ['usage', /unknown (?:shorthand )?(?:flag|command|option):? ["']?([^\s"']+)|doesn't have a resource type "([^"]*)"/i],
  ['held', /^E: Held packages were changed/m],
  ['forbidden', /\bis forbidden\b|Unauthorized/],
  ['not-found', /"([^"\n]*)" not found|([^\s:'"]{1,200})'?: No such file or directory|the path "([^"]*)" does not exist/],
  ['exists', /"([^"\n]*)" already exists/],
  ['closed-port', /Failed to connect to (?:localhost|127\.0\.0\.1) port (\d+)/],
  ['unreachable', /connection refused|was refused|Unable to connect|no route to host|timed out|deadline exceeded|ServiceUnavailable/i],
  ['invalid', /\bis invalid\b|error (?:validating|parsing)/],
];

/** Another error may be just what the learner is looking for. */
const TYPING_MISTAKES: readonly FailureReason[] = ['no-command', 'usage', 'held', 'not-found', 'exists', 'invalid', 'closed-port'];
/** How much of an output's end is read, and how much of its error is quoted. */
const READ_MAX = 4_000;
const QUOTED_MAX = 240;

export function reasonOf(output: string): { readonly reason: FailureReason; readonly name: string } {
  for (const [reason, pattern] of REASONS) {
    const found = pattern.exec(output.slice(-READ_MAX));
    if (found) return { reason, name: found.slice(1).find((group) => group !== undefined) ?? '' };
  }
  return { reason: 'other', name: '' };
}

export const isTypingMistake = (output: string): boolean => TYPING_MISTAKES.includes(reasonOf(output).reason);

/** The line of an output that reports an error, or nothing. */
export function errorOf(output: string): string {
  const lines = output.slice(-READ_MAX).split('\n');
  const line = lines.find((each) => /^(?:error|E:|fail|fata|unknown|The |(?:-?bash|ssh|scp|curl|wget|mv|cp|cat|sed):)/i.test(each)) ?? '';
  return line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX)}…` : line.trim();
}

function spellingsFor(term: Term, { program }: Call, { known, words }: Plan): readonly string[] {
  const grammar = GRAMMARS.get(program);
  const terms = known.flatMap((call) => (call.program === program ? call.terms : []));
  if (term.key === 'program') return [...GRAMMARS.keys(), 'ssh', 'scp', 'sudo', 'source'];
  if (term.key === 'verb') return [...(grammar?.verbs ?? []), ...valuesOf(terms, 'verb')];
  return term.key === 'kind' ? KIND_NAMES : [...words];
}

/** Finds the word that the error names, if it resembles a program, a subcommand, a flag, a kind or a word of the step's text. */
function misspellingOf(call: Call, name: string, plan: Plan): Advice | undefined {
  const term = call.terms.find((each) => each.key === name || each.value === name || sourceOf(call, each) === name);
  const pos = term ? call.line.indexOf(name, term.pos) : -1;
  if (!term || pos < 0) return undefined;
  const flags = [
    ...plan.known.flatMap(({ verb, terms }) => (verb === call.verb ? terms.filter(isFlag).map(({ key }) => key) : [])),
    ...(GRAMMARS.get(call.program)?.flags ?? []).map((flag) => `--${flag.name}`),
  ];
  const wanted = corrected(name, term.key === name ? flags : spellingsFor(term, call, plan));
  if (wanted === name) return undefined;
  const [before, after] = [call.line.slice(0, pos), call.line.slice(pos + name.length)];
  const typed = [{ text: before }, { text: name, isMarked: true }, { text: after }];
  return { kind: 'misspelled', name, wanted, typed, fix: { do: 'paste', line: before + wanted + after } };
}

/** kubectl exits with 0 when a selector matches nothing, so it's easy to miss that nothing has changed. */
export function noMatchOf(call: Call, output: string, current: string): Advice | undefined {
  const selector = valuesOf(call.terms, '--selector').join();
  if (onlyReads(call) || !selector || !output.startsWith('No resources found')) return undefined;
  const isEverywhere = hasTerm(call, '--all-namespaces') || valuesOf(call.terms, 'kind').some(isClusterWide);
  const namespace = isEverywhere ? '' : (valuesOf(call.terms, '--namespace')[0] ?? current);
  return { kind: 'no-match', selector, namespace, fix: { do: 'nothing' } };
}

/** `requests` are those of the command. Returns undefined if the failure is an answer to looking around. */
export function failureOf({ output, login }: FinishedCommand, calls: readonly Call[], plan: Plan, requests: readonly SeenRequest[]): Advice | undefined {
  if (login && output.includes('connection to the server localhost:8080')) return { kind: 'elsewhere', login, fix: { do: 'run', line: 'exit' } };
  const { reason, name } = reasonOf(output);
  const error = errorOf(output);
  const [misspelling] = name && reason !== 'exists' ? calls.flatMap((call) => misspellingOf(call, name, plan) ?? []) : [];
  if (misspelling) return misspelling;
  const isLook = calls.length > 0 && calls.every((call) => onlyReads(call) || call.verb === 'exec');
  const isRemote = login !== undefined || calls.some(({ verb, pos }) => verb === 'exec' || pos > 0);
  if (!isTypingMistake(output) && (!error || (isLook && !error.startsWith('error:')))) return undefined;
  if (reason === 'closed-port' && isRemote) return undefined;
  const missing = requests.find((each) => each.code === 404 && each.name === name && each.resource !== 'namespaces');
  const namespace = reason === 'not-found' ? (missing?.namespace ?? '') : '';
  return { kind: 'failed', reason, name, namespace, error, fix: { do: 'nothing' } };
}
