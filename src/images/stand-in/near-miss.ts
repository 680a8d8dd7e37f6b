/** Recognizes a misspelling of a well-known repository, which no registry would have. */
import { genericImages } from '../catalog/entries/index.ts';
import { knownRepositories } from './known-software.ts';

/** Returns whether one letter was added, dropped, replaced or swapped with its neighbor. */
function isOneTypoApart(typed: string, known: string): boolean {
  let start = 0;
  while (start < typed.length && typed[start] === known[start]) start++;
  let end = 0;
  while (end < Math.min(typed.length, known.length) - start && typed.at(-1 - end) === known.at(-1 - end)) end++;
  const [ours, theirs] = [typed.slice(start, typed.length - end), known.slice(start, known.length - end)];
  // A different digit isn't a typo, because publishers number their products, as in `nexus` and `nexus3`.
  if (/\d/.test(ours + theirs)) return false;
  return Math.max(ours.length, theirs.length) === 1 || (ours.length === 2 && theirs === ours[1]! + ours[0]!);
}

const wellKnown = (): string[] => [...knownRepositories(), ...genericImages.map((image) => image.repository)];

export const isKnownRepository = (repository: string): boolean => wellKnown().includes(repository);

/** Whether a repository is one typo away from a known one, as `docker.io/bitnami/ngnix` is. */
export function isNearMiss(repository: string): boolean {
  const known = wellKnown();
  return !known.includes(repository) && known.some((name) => isOneTypoApart(repository, name));
}
