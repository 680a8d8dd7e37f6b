// Orders a list after a strategic merge. Patched elements follow the patch's order, and server-only elements stay between them.
import { deepEqual } from '../equality.ts';
import { goMapText } from '../field-errors.ts';
import type { JsonObject } from '../meta.ts';

/** Thrown when a patch is well-formed, but has a list that can't be merged. The API server reports this with code 500. */
export class ListMergeError extends Error {}

/** Whether two list elements have the same identity: equal merge keys, or equal values if the list has no merge key. */
function sameElement(a: unknown, b: unknown, mergeKey: string): boolean {
  if (!mergeKey) return deepEqual(a, b);
  return deepEqual((a as JsonObject | null)?.[mergeKey], (b as JsonObject | null)?.[mergeKey]);
}

/** Returns the element's index, or -1. */
export function positionOf(list: readonly unknown[], element: unknown, mergeKey: string): number {
  return list.findIndex((item) => sameElement(item, element, mergeKey));
}

/**
 * Sorts `merged` by `wantedOrder`. An element that isn't listed there goes before the first listed element that follows it in the server's
 * order, or else at the end.
 */
export function inElementOrder(
  merged: readonly unknown[],
  wantedOrder: readonly unknown[],
  serverOrder: readonly unknown[],
  mergeKey: string,
): unknown[] {
  const rank = (list: readonly unknown[]) => (a: unknown, b: unknown) => positionOf(list, a, mergeKey) - positionOf(list, b, mergeKey);
  const wanted = merged.filter((item) => positionOf(wantedOrder, item, mergeKey) >= 0).sort(rank(wantedOrder));
  const own = merged.filter((item) => positionOf(wantedOrder, item, mergeKey) < 0).sort(rank(serverOrder));
  const result: unknown[] = [];
  let next = 0;
  for (const item of wanted) {
    const at = positionOf(serverOrder, item, mergeKey);
    for (; next < own.length && at >= 0; next++) {
      const mine = positionOf(serverOrder, own[next], mergeKey);
      if (mine < 0 || mine > at) break;
      result.push(own[next]);
    }
    result.push(item);
  }
  return [...result, ...own.slice(next)];
}

/** Throws a ListMergeError with Kubernetes' message if an element lacks its merge key. */
export function requireKey(item: JsonObject, mergeKey: string): void {
  if (mergeKey && item[mergeKey] === undefined)
    throw new ListMergeError(`map: ${goMapText(item)} does not contain declared merge key: ${mergeKey}`);
}
