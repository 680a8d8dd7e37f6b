/** Recognizes a mistyped command of any program by textual similarity. Such a match is uncertain, so the advice on it is worded mildly. */
import { hasTerm, onlyReads, type Call } from '../command-lines/calls.ts';
import { isFlag, type Difference } from '../command-lines/compare.ts';
import { isAlternativeSolution, relevantDifferences, type LineResult, type NearMiss } from './near-miss.ts';

const partsOf = (value: string): string[] => value.toLowerCase().match(/[a-z\d]+/g) ?? [];

function areAlike(one: string, other: string): boolean {
  const [own, wanted] = [partsOf(one), partsOf(other)];
  return own.filter((part) => wanted.includes(part)).length * 2 >= Math.max(own.length, wanted.length);
}

/** Whether a difference looks like an accident. A very different word counts as intentional. */
function isAccident({ key, typed, expected, isTypo }: Difference, own: Call, { hasFailed, foundNothing, error }: LineResult): boolean {
  const isFruitless = hasFailed || (foundNothing && onlyReads(own));
  // A different argument order counts only if the command failed or copies files, because many programs accept any order.
  if (key === 'order') return isFruitless || /^(?:mv|cp|scp)$/.test(own.verb || own.program);
  if (key === 'kind' || key === 'program') return false;
  if (!expected) return hasFailed && error.includes(typed!.value);
  if (!typed) return hasFailed || key[0] === '$' || (!onlyReads(own) && key !== '--');
  const isAlike = isTypo === true || areAlike(typed.value, expected.value);
  if (isFruitless) return isAlike || key === 'host' || (isFlag({ key }) && key === typed.key);
  // Count a successful read only if it's a similar network request, which is probably an attempt at the step's test. Any other read may
  // just be exploring.
  if (onlyReads(own)) return isAlike && own.terms.some(({ key, value }) => key === 'program' && /^(?:curl|wget|nslookup)$/.test(value));
  return key === 'host' || (/^(?:mv|cp|scp|sed)$/.test(own.program) ? isTypo === true : isAlike || own.program === 'sh');
}

export function resemblanceOf<Expected extends Call>(typed: Call, expected: Expected, result: LineResult): NearMiss<Expected> | undefined {
  if (typed.program !== expected.program || typed.verb !== expected.verb || typed.isPiped !== expected.isPiped) return undefined;
  const differences = relevantDifferences(typed, expected, result);
  const count = differences[0]?.key === 'order' ? 1 : differences.length;
  if (count === 0 || count > Math.max(1, expected.terms.length / 3) || hasTerm(typed, '--help')) return undefined;
  if (!result.hasFailed && (onlyReads(typed) !== onlyReads(expected) || isAlternativeSolution(typed, expected, differences)))
    return undefined;
  return differences.every((each) => isAccident(each, typed, result)) ? { typed, expected, differences, isUncertain: true } : undefined;
}
