// Applies and creates JSON Merge Patches (RFC 7396), application/merge-patch+json.
import { isObject } from '#stdlib';
import { deepCopy, deepEqual } from '../equality.ts';
import type { JsonObject } from '../meta.ts';

/** Applies a merge patch without modifying its arguments. A null in the patch deletes the field. */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return deepCopy(patch);
  const result: JsonObject = isObject(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key];
    else result[key] = applyMergePatch(result[key], value);
  }
  return deepCopy(result);
}

/** Returns the merge patch that turns `from` into `to`, or {} if they're equal. */
export function createMergePatch(from: unknown, to: unknown): unknown {
  if (!isObject(from) || !isObject(to)) return deepCopy(to);
  const patch: JsonObject = {};
  for (const [key, value] of Object.entries(to)) {
    const old = from[key];
    if (old === undefined) patch[key] = deepCopy(value);
    else if (isObject(old) && isObject(value)) {
      const inner = createMergePatch(old, value) as JsonObject;
      if (Object.keys(inner).length) patch[key] = inner;
    } else if (!deepEqual(old, value)) patch[key] = deepCopy(value);
  }
  for (const key of Object.keys(from)) if (!(key in to)) patch[key] = null;
  return patch;
}

/** Returns the three-way patch for one value, or undefined if it needs no change. */
function changeOf(applied: unknown, wanted: unknown, live: unknown): unknown {
  if (wanted === undefined || wanted === null) return applied === wanted ? undefined : null;
  if (!isObject(wanted)) return deepEqual(wanted, live) ? undefined : deepCopy(wanted);
  const appliedFields = isObject(applied) ? applied : {};
  const changes = Object.keys({ ...wanted, ...appliedFields })
    .map((name) => [name, changeOf(appliedFields[name], wanted[name], isObject(live) ? live[name] : undefined)] as const)
    .filter(([, change]) => change !== undefined);
  const addsEmptyObject = !isObject(live) && deepEqual(wanted, {});
  return changes.length > 0 || addsEmptyObject ? Object.fromEntries(changes) : undefined;
}

/** A patch that makes `live` agree with `wanted`. It removes only what `wanted` has dropped or set to null since the last apply. */
export function createThreeWayMergePatch(lastApplied: unknown, wanted: unknown, live: unknown): unknown {
  return changeOf(lastApplied, wanted ?? {}, live) ?? {};
}
