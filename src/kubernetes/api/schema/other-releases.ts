// Removes the fields that an API server's release doesn't know from stored objects, which another release may have written before or
// during an upgrade. A real server loses those fields when it decodes an object into its Go types, but the lab serves the stored JSON.
import { type Release, releaseNamed, type Minor } from '#releases';
import { memoize } from '#stdlib';
import { fieldFactsOf, shortNameOf } from './compile.ts';
import { unsetValuesOf } from './go-fields.ts';

/** One step in pruning a struct: drop a field that the release lacks, drop a field only if it's null, or descend into a field. */
type Step =
  | { readonly field: string; readonly action: 'drop' | 'drop-null' }
  | { readonly field: string; readonly action: 'enter'; readonly steps: readonly Step[]; readonly depth: number };

/** Matches a field description in facts.json that refers to a named type, inside any number of lists and maps. */
const REFERENCE = /^!?([[{]*)@([^|]+)/;

/**
 * Returns a lookup of each struct's pruning steps in one release. Only a few paths differ between releases, so the steps visit only those.
 * It reads facts.json directly, because using compiled schemas would make a starting server compile almost every schema twice.
 */
const plannerOf = memoize((minor: Minor) => {
  const release = releaseNamed(minor);
  const plans = new Map<string, readonly Step[]>();
  return function stepsOf(struct: string): readonly Step[] {
    const known = plans.get(struct);
    if (known) return known;
    // Types can be recursive, so the list is cached before it's filled.
    const steps: Step[] = [];
    plans.set(struct, steps);
    const own = fieldFactsOf(struct, release);
    const omitted = unsetValuesOf(struct, release) ? undefined : unsetValuesOf(struct, undefined);
    for (const field in fieldFactsOf(struct)) {
      const text = own[field];
      if (text === undefined) steps.push({ field, action: 'drop' });
      else if (omitted && field in omitted) steps.push({ field, action: 'drop-null' });
      else {
        const match = REFERENCE.exec(text);
        if (!match) continue;
        const inner = stepsOf(match[2]!);
        if (inner.length > 0) steps.push({ field, action: 'enter', steps: inner, depth: match[1]!.length });
      }
    }
    return steps;
  };
});

/**
 * Applies the steps in place, and returns the number of fields removed. `depth` is the number of lists and maps around the target structs.
 */
function prune(value: unknown, steps: readonly Step[], depth: number): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (depth > 0) return Object.values(value).reduce((count: number, each) => count + prune(each, steps, depth - 1), 0);
  const object = value as Record<string, unknown>;
  let count = 0;
  for (const step of steps) {
    const { field } = step;
    if (step.action === 'enter') count += prune(object[field], step.steps, step.depth);
    else if (step.action === 'drop' ? field in object : object[field] === null) {
      delete object[field];
      count++;
    }
  }
  return count;
}

/** Removes, in place, the fields that only other releases write. Returns whether anything was removed. */
export const dropFieldsOfOtherReleases = (type: string, object: object, release: Release): boolean =>
  prune(object, plannerOf(release.minor)(shortNameOf(type)), 0) > 0;
