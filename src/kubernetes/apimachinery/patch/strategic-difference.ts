// Creates strategic merge patches by walking the wanted object together with its last applied and live versions. A field is sent if it
// differs from the live value, and removed only if it was last applied. Fields that other clients added therefore stay.
import { isObject } from '#stdlib';
import { deepCopy, deepEqual } from '../equality.ts';
import { untypedSchema, type FieldSchema } from '../field-schema.ts';
import type { JsonObject } from '../meta.ts';
import { requireKey } from './element-order.ts';

/** The last applied, wanted and live versions of one value. `applied` and `live` may be absent or have another type. */
interface Versions<T> {
  readonly applied: unknown;
  readonly wanted: T;
  readonly live: unknown;
  readonly isThreeWay: boolean;
}

/** A part of a patch. `removes` says whether it deletes anything at any depth, which decides whether some directives are needed. */
interface Fragment {
  readonly fields: JsonObject;
  readonly removes: boolean;
}

const asObject = (value: unknown): JsonObject => (isObject(value) ? value : {});
const asList = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const hasFields = (object: JsonObject): boolean => Object.keys(object).length > 0;
const nonNullNames = (object: JsonObject): string[] => Object.keys(object).filter((name) => (object[name] ?? null) !== null);

/** Returns the patch for one object, or undefined if it needs no change. For a list item, `strategies` are the list's patch strategies. */
function objectFragment(versions: Versions<JsonObject>, schema: FieldSchema, strategies: readonly string[]): Fragment | undefined {
  const [applied, wanted, live] = [asObject(versions.applied), versions.wanted, asObject(versions.live)];
  const fields: JsonObject = {};
  let removes = false;
  for (const name of Object.keys({ ...wanted, ...applied })) {
    const part = fieldFragment(
      name,
      { ...versions, applied: applied[name], wanted: wanted[name], live: live[name] },
      schema.field(name) ?? untypedSchema,
    );
    Object.assign(fields, part?.fields);
    if (part?.removes) removes = true;
  }
  const isNew = !isObject(versions.live);
  if (strategies.includes('retainKeys')) {
    const retained = nonNullNames(wanted).sort();
    const isNeeded = isNew ? removes : hasFields(fields) || nonNullNames(live).some((name) => wanted[name] === undefined);
    if (isNeeded && retained.length > 0) fields['$retainKeys'] = retained;
  }
  return isNew || hasFields(fields) ? { fields, removes } : undefined;
}

/** Returns one field's part of its object's patch. A list's directives are siblings of the list. */
function fieldFragment(name: string, versions: Versions<unknown>, schema: FieldSchema): Fragment | undefined {
  const { applied, wanted, live } = versions;
  const strategies = schema.patchStrategies;
  if (wanted === undefined) return applied === undefined ? undefined : { fields: { [name]: null }, removes: true };
  if (Array.isArray(wanted) && strategies.includes('merge')) return listFragment(name, { ...versions, wanted }, schema);
  if (isObject(wanted) && !strategies.includes('replace')) {
    const inner = objectFragment({ ...versions, wanted }, schema, strategies);
    return inner && { ...inner, fields: { [name]: inner.fields } };
  }
  return deepEqual(wanted, live) ? undefined : { fields: { [name]: wanted }, removes: false };
}

function listFragment(name: string, versions: Versions<unknown[]>, schema: FieldSchema): Fragment {
  const [applied, wanted, live] = [asList(versions.applied), versions.wanted, asList(versions.live)];
  const { mergeKey } = schema;
  const fields: JsonObject = {};
  let entries = wanted;
  let removes = false;
  if (!mergeKey) {
    const dropped = applied.filter((value) => !wanted.includes(value));
    entries = wanted.filter((value) => !live.includes(value));
    removes = dropped.length > 0;
    if (removes) fields[`$deleteFromPrimitiveList/${name}`] = dropped;
  } else if (applied.length > 0 || live.length > 0) {
    const items = itemFragments(versions, schema);
    removes = items.some((item) => item.removes);
    entries = removes && versions.isThreeWay ? poolByKey(items, mergeKey) : items.map((item) => item.fields);
  }
  if (entries.length > 0 || !Array.isArray(versions.live)) fields[name] = entries;
  const orderOf = (list: unknown[]): unknown[] => (mergeKey ? list.map((item) => ({ [mergeKey]: asObject(item)[mergeKey] })) : list);
  const changesLive = live.length > 0 && (entries.length > 0 || !deepEqual(orderOf(live), orderOf(wanted)));
  if (removes || changesLive) fields[`$setElementOrder/${name}`] = orderOf(wanted);
  return { fields, removes };
}

/**
 * Groups list items by merge key. Items can share a key, as port 53 does for TCP and UDP. Each group is in reverse order, so that
 * `itemFragments` pairs up the applied, wanted and live items starting from the last.
 */
function groupByKey(list: readonly unknown[], mergeKey: string): Map<string, JsonObject[]> {
  const groups = new Map<string, JsonObject[]>();
  for (const item of list.map(asObject)) {
    requireKey(item, mergeKey);
    const key = String(item[mergeKey]);
    groups.set(key, [item, ...(groups.get(key) ?? [])]);
  }
  return groups;
}

/** Returns the patch entries for a list of objects: new and changed items first, and then deletions. */
function itemFragments(versions: Versions<unknown[]>, schema: FieldSchema): Fragment[] {
  const [applied, wanted, live] = [asList(versions.applied), versions.wanted, asList(versions.live)];
  const { mergeKey, items = untypedSchema, patchStrategies } = schema;
  const [liveGroups, wantedGroups, appliedGroups] = [
    groupByKey(live, mergeKey),
    groupByKey(wanted, mergeKey),
    groupByKey(applied, mergeKey),
  ];
  const paired = [...wantedGroups].flatMap(([key, group]) =>
    group.map((item) => ({ applied: appliedGroups.get(key)?.shift(), wanted: item, live: liveGroups.get(key)?.shift() })),
  );
  // If the live list is empty, restore the wanted order, because the patch's entries then become the whole list.
  if (live.length === 0) paired.sort((a, b) => wanted.indexOf(a.wanted) - wanted.indexOf(b.wanted));
  const changes = paired.flatMap((item) => {
    const change = objectFragment({ ...versions, ...item }, items, patchStrategies);
    return change ? { ...change, fields: { ...change.fields, [mergeKey]: item.wanted[mergeKey] } } : [];
  });
  const unpaired = [...appliedGroups.keys()].sort().flatMap((key) => appliedGroups.get(key)!);
  return [...changes, ...unpaired.map((item) => ({ fields: { [mergeKey]: item[mergeKey], $patch: 'delete' }, removes: true }))];
}

/**
 * Combines the patch entries that share a merge key, as `kubectl apply` does when it removes anything from a list. All new values go into
 * one entry, preferably one that also removes something. That's why dropping one of two environment variables with the same name deletes
 * both.
 */
function poolByKey(items: readonly Fragment[], mergeKey: string): JsonObject[] {
  const entries = new Map<Fragment, JsonObject>();
  for (const item of items) {
    const sameKey = items.filter(({ fields }) => fields[mergeKey] === item.fields[mergeKey]);
    const pool = sameKey.find(({ removes }) => removes) ?? sameKey[0]!;
    for (const [name, value] of Object.entries(item.fields)) {
      const stays = item.removes && (value === null || name === mergeKey || name === '$patch');
      const target = stays ? item : pool;
      const entry = entries.get(target) ?? {};
      entries.set(target, { ...entry, [name]: value ?? entry[name] ?? null });
    }
  }
  return items.map((item) => entries.get(item)).filter((entry) => entry !== undefined);
}

const patchOf = (versions: Versions<JsonObject>, schema: FieldSchema): JsonObject =>
  deepCopy(objectFragment(versions, schema, [])?.fields ?? {});

/** The patch of `kubectl apply`, or {} if there's nothing to do. Throws a ListMergeError for a list item without its merge key. */
export function createThreeWayStrategicPatch(
  lastApplied: JsonObject,
  wanted: JsonObject,
  live: JsonObject,
  schema: FieldSchema,
): JsonObject {
  return patchOf({ applied: lastApplied, wanted, live, isThreeWay: true }, schema);
}

/** The strategic merge patch that turns `before` into `wanted`. */
export function createTwoWayMergePatch(before: JsonObject, wanted: JsonObject, schema: FieldSchema): JsonObject {
  return patchOf({ applied: before, wanted, live: before, isThreeWay: false }, schema);
}
