/**
 * Pure functions for an Indexed Job's completion indexes. They parse and format sets such as `0-3,5`, read a pod's index, and pick the next
 * to run.
 */
import type { Job, Pod } from '#api';
import { maybeParseTime } from '#apimachinery';

/** Annotation and label with a pod's index. */
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';

/** Parses text such as `0-3,5,7-8`. It drops malformed ranges, and indexes at or above `below`. */
export function parseRanges(text: string | undefined, below: number): { first: number; last: number }[] {
  return (text ?? '').split(',').flatMap((range) => {
    const [, from, to] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    const [first, last] = [Number(from), Math.min(Number(to ?? from), below - 1)];
    return first <= last ? [{ first, last }] : [];
  });
}

/** Like `parseRanges`, but returns the individual indexes. */
export function parseIndexes(text: string | undefined, below: number): Set<number> {
  const indexes = new Set<number>();
  for (const { first, last } of parseRanges(text, below)) for (let index = first; index <= last; index++) indexes.add(index);
  return indexes;
}

/** Formats indexes as text such as `0-3,5,6`. Runs of three or more become a range. */
export function formatIndexes(indexes: ReadonlySet<number>): string {
  const ranges: { first: number; last: number }[] = [];
  for (const index of [...indexes].sort((a, b) => a - b)) {
    const open = ranges.at(-1);
    if (open?.last === index - 1) open.last = index;
    else ranges.push({ first: index, last: index });
  }
  return ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}${last === first + 1 ? ',' : '-'}${last}`)).join(',');
}

export const isIndexed = (job: Job): boolean => job.spec?.completionMode === 'Indexed';

/** Returns a pod's completion index, or undefined if it has none. */
export function indexOf(pod: Pod): number | undefined {
  const text = pod.metadata.annotations?.[COMPLETION_INDEX];
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;
}

/** The smallest `count` indexes below `completions` that are not in `taken`. */
export function nextIndexes(count: number, completions: number, taken: ReadonlySet<number>): number[] {
  const next: number[] = [];
  for (let index = 0; index < completions && next.length < count; index++) if (!taken.has(index)) next.push(index);
  return next;
}

const createdMs = (pod: Pod): number => maybeParseTime(pod.metadata.creationTimestamp) ?? 0;

/** Returns the active pods whose index is missing, out of range, finished or held by an older pod. */
export function surplusPods(active: readonly Pod[], completions: number, finishedIndexes: ReadonlySet<number>): Pod[] {
  const seen = new Set<number>();
  return [...active]
    .sort((a, b) => createdMs(a) - createdMs(b))
    .filter((pod) => {
      const index = indexOf(pod);
      if (index === undefined || index >= completions || finishedIndexes.has(index) || seen.has(index)) return true;
      seen.add(index);
      return false;
    });
}
