/**
 * Compares two commands as plain text. This is the fallback for when a lost quote, space or leading word makes every word parse
 * differently.
 */
import { hasTerm, type Call } from '../command-lines/calls.ts';
import { sourceOf, type Difference } from '../command-lines/compare.ts';
import { KIND_NAMES, resourceOf } from '../command-lines/kinds.ts';
import { PROGRAM_ALIASES } from '../command-lines/programs.ts';
import { valuesOf, type Term } from '../command-lines/terms.ts';
import type { LineResult } from './near-miss.ts';

/** Pairs of programs that learners mix up, as `typed/expected`. */
const CONFUSED = ['docker/crictl', 'kubectl/etcdctl', 'kubectl/kubeadm', 'kubeadm/kubectl', 'kubectl/helm', 'kubectl/crictl'];

const plain = (text: string): string => (KIND_NAMES.includes(text) ? resourceOf(text) : (PROGRAM_ALIASES.get(text) ?? text));
const partsOf = (call: Call): string[] =>
  sourceOf(call, call)
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? [];

const splitAtSpaces = (call: Call): Term[] =>
  [...sourceOf(call, call).matchAll(/\S+/g)]
    .filter(([text]) => text !== '\\')
    .map(({ 0: text, index }) => ({ key: 'text', value: plain(text), pos: call.pos + index, end: call.pos + index + text.length }));

/** Returns the words in which two calls differ, without the words that both start and end with. */
export function textDifference(typed: Call, expected: Call): Difference | undefined {
  const [own, wanted] = [splitAtSpaces(typed), splitAtSpaces(expected)];
  let gap = typed.pos;
  for (; own[0] && own[0].value === wanted[0]?.value; wanted.shift()) gap = own.shift()!.end;
  for (; own[0] && own.at(-1)!.value === wanted.at(-1)?.value; wanted.pop()) own.pop();
  const joined = (terms: readonly Term[]): Term => ({
    key: 'text',
    value: terms.map(({ value }) => value).join(' '),
    pos: terms[0]?.pos ?? gap,
    end: terms.at(-1)?.end ?? gap,
  });
  return own[0] || wanted[0] ? { key: 'text', typed: joined(own), ...(wanted[0] && { expected: joined(wanted) }) } : undefined;
}

/** Whether a failed call is a garbled version of `wanted`: all of its words occur there, but are quoted, split or ordered differently. */
export function isGarbled(own: Call, wanted: Call, { hasFailed, foundNothing, reason }: LineResult): boolean {
  if (wanted.line.includes('<<')) return false;
  if (foundNothing && [own, wanted].every(({ program, verb }) => program === 'etcdctl' && verb === 'get')) {
    const [one, other] = [own, wanted].map(({ terms }) => valuesOf(terms, 'argument')[0]?.split('/').findLast(Boolean));
    return one === other;
  }
  // Detect a missing quote in `kubectl exec … > file`, which makes the workstation's shell do the redirection instead of the pod's.
  const writesLocally = own.verb === 'exec' && hasTerm(own, '>') && !hasTerm(wanted, '>') && wanted.line.includes('>');
  if (!writesLocally && (!hasFailed || foundNothing || (/^(?:unreachable|refused)$/.test(reason) && own.program === wanted.program)))
    return false;
  const isConfused = own.program.startsWith(wanted.program) || CONFUSED.includes(`${own.program}/${wanted.program}`);
  const [parts, others] = [partsOf(own), partsOf(wanted)];
  const isShared = (part: string): boolean =>
    (part === 'get' && parts.includes(wanted.verb)) ||
    others.some((other) => plain(other) === plain(part) || (part.length > 2 && part !== 'get' && other.includes(part)));
  const isRejected = reason === 'usage' || reason === 'no-command';
  return parts.length >= Math.max(2, others.length / 4) && parts.slice(isConfused && isRejected ? 1 : 0).every(isShared);
}
