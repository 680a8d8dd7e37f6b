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

/** Caches each struct's pruning steps by release. Only a few paths differ between releases, so the steps visit only those. */
const plansOf = memoize<Minor, Map<string, readonly Step[]>>(() => new Map());

/**
 * Computes a struct's pruning steps by comparing one release's fields with those of all releases. It reads facts.json directly, because
 * using compiled schemas would make a starting server compile almost every schema twice.
 */
function stepsOf(struct: string, minor: Minor): readonly Step[] {
  const known = plansOf(minor).get(struct);
  if (known) return known;
  // Types can be recursive, so the list is cached before it's filled.
  const steps: Step[] = [];
  plansOf(minor).set(struct, steps);
  const release = releaseNamed(minor);
  const own = fieldFactsOf(struct, release);
  const omitted = unsetValuesOf(struct, release) ? undefined : unsetValuesOf(struct, undefined);
  for (const field of fieldFactsOf(struct).keys()) {
    const text = own.get(field);
    if (text === undefined) steps.push({ field, action: 'drop' });
    else if (omitted && field in omitted) steps.push({ field, action: 'drop-null' });
    else {
      const match = REFERENCE.exec(text);
      if (!match) continue;
      const inner = stepsOf(match[2]!, minor);
      if (inner.length > 0) steps.push({ field, action: 'enter', steps: inner, depth: match[1]!.length });
    }
  }
  return steps;
}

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
  prune(object, stepsOf(shortNameOf(type), release.minor), 0) > 0;
