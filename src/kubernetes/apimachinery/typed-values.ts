// Server-side apply's schema-aware operations (structured-merge-diff's typed package): list a value's fields, compare, merge and prune.
import { isObject } from '#stdlib';
import { deepCopy, deepEqual } from './equality.ts';
import { untypedSchema, type FieldSchema } from './field-schema.ts';
import { emptySet, insertPath, isEmptySet, type FieldSet } from './field-set.ts';
import { formatJson } from './json.ts';
import type { JsonObject } from './meta.ts';

export interface Comparison {
  added: FieldSet;
  modified: FieldSet;
  removed: FieldSet;
}

type Path = readonly string[];

/** Returns a list item's path element, built from its keys (including defaults) or, in a set, from its value. */
export function elementOf(item: unknown, schema: FieldSchema): string {
  if (schema.listType === 'set') return `v:${formatJson(item)}`;
  const { mapKeys } = schema;
  const keys: JsonObject = {};
  for (const name of mapKeys.length > 1 ? mapKeys.toSorted() : mapKeys) {
    const value = isObject(item) ? item[name] : undefined;
    const found = value === undefined ? schema.items?.field(name)?.defaultValue : value;
    if (found !== undefined) keys[name] = found;
  }
  return `k:${formatJson(keys)}`;
}

const isLeaf = (schema: FieldSchema): boolean =>
  schema.type === 'scalar' || (schema.type === 'list' ? schema.listType === 'atomic' : schema.isAtomic);

/** Returns the children of a map, struct or associative list, keyed by path element. Returns undefined for a leaf. */
function childrenOf(value: unknown, schema: FieldSchema): Map<string, { value: unknown; schema: FieldSchema }> | undefined {
  if (isLeaf(schema)) return undefined;
  if (Array.isArray(value)) {
    if (schema.type !== 'list' || schema.listType === 'atomic') return undefined;
    return new Map(value.map((item) => [elementOf(item, schema), { value: item, schema: schema.items ?? untypedSchema }]));
  }
  if (!isObject(value) || schema.type === 'list') return undefined;
  return new Map(
    Object.entries(value)
      .filter(([, child]) => child !== undefined)
      .map(([name, child]) => [`f:${name}`, { value: child, schema: schema.field(name) ?? untypedSchema }]),
  );
}

const isEmptyContainer = (value: unknown): boolean =>
  value === null || value === undefined || (typeof value === 'object' && Object.keys(value).length === 0);

/** Returns the paths that a manager owns by applying this configuration. */
export function touchedSet(value: unknown, schema: FieldSchema): FieldSet {
  const set = emptySet();
  collect(value, schema, [], set);
  return set;
}

function collect(value: unknown, schema: FieldSchema, path: Path, set: FieldSet): void {
  const children = childrenOf(value, schema);
  if (!children) {
    insertPath(set, path);
    return;
  }
  for (const [element, child] of children) {
    const at = [...path, element];
    if (isEmptyContainer(child.value) && !Array.isArray(child.value)) insertPath(set, at);
    else {
      collect(child.value, child.schema, at, set);
      // A list item or map entry is itself owned, in addition to its contents. A struct's field isn't: only the paths inside it are.
      if (Array.isArray(value) || schema.type !== 'struct') insertPath(set, at);
    }
  }
}

export function compareTyped(before: unknown, after: unknown, schema: FieldSchema): Comparison {
  const comparison: Comparison = { added: emptySet(), modified: emptySet(), removed: emptySet() };
  compareAt(before, after, schema, [], comparison);
  return comparison;
}

/** Whether `childrenOf` would descend into the value. */
const hasChildren = (value: unknown, schema: FieldSchema): boolean =>
  typeof value === 'object' && value !== null && !isLeaf(schema) && Array.isArray(value) === (schema.type === 'list');

/**
 * Compares two values recursively, and records the differing paths in `out`. `path` is used as a stack, and is restored before returning.
 */
function compareAt(before: unknown, after: unknown, schema: FieldSchema, path: string[], out: Comparison): void {
  if (before === undefined) insertPath(out.added, path);
  else if (after === undefined) insertPath(out.removed, path);
  // Skip equal subtrees. Most writes change little, and deepEqual is far cheaper than walking the schema.
  else if (deepEqual(before, after)) return;
  const had = hasChildren(before, schema);
  const has = hasChildren(after, schema);
  const isWalked = had === has ? had : isEmptyContainer(had ? after : before) && !isEmptyContainer(had ? before : after);
  if (!isWalked) {
    if (before !== undefined && after !== undefined) insertPath(out.modified, path);
  } else if (schema.type === 'list') compareItems(before, after, schema, path, out);
  else compareFields(had ? (before as JsonObject) : {}, has ? (after as JsonObject) : {}, schema, path, out);
}

function itemsOf(list: unknown, schema: FieldSchema): Map<string, unknown> {
  const items = new Map<string, unknown>();
  if (Array.isArray(list)) for (const item of list) items.set(elementOf(item, schema), item);
  return items;
}

function compareItems(before: unknown, after: unknown, schema: FieldSchema, path: string[], out: Comparison): void {
  const mine = itemsOf(before, schema);
  const theirs = itemsOf(after, schema);
  for (const element of theirs.keys()) if (!mine.has(element)) mine.set(element, undefined);
  for (const [element, item] of mine) {
    path.push(element);
    compareAt(item, theirs.get(element), schema.items ?? untypedSchema, path, out);
    path.pop();
  }
}

const fieldOf = (object: JsonObject, name: string): unknown => (Object.hasOwn(object, name) ? object[name] : undefined);

function compareFields(before: JsonObject, after: JsonObject, schema: FieldSchema, path: string[], out: Comparison): void {
  const names = Object.keys(after);
  for (const name in before) if (!Object.hasOwn(after, name)) names.push(name);
  for (const name of names) {
    const old = fieldOf(before, name);
    const now = fieldOf(after, name);
    if (old === now) continue;
    path.push(`f:${name}`);
    compareAt(old, now, schema.field(name) ?? untypedSchema, path, out);
    path.pop();
  }
}

/** Merges a configuration into the live value, without modifying either. */
export function mergeTyped(live: unknown, config: unknown, schema: FieldSchema): unknown {
  if (config === undefined) return deepCopy(live);
  if (live === undefined || live === null || isLeaf(schema)) return deepCopy(config);
  // A null in the configuration leaves a non-empty map or list unchanged if that is merged item by item. It replaces any other value.
  if (config === null && hasChildren(live, schema) && !isEmptyContainer(live)) return deepCopy(live);
  if (Array.isArray(live) && Array.isArray(config)) {
    return schema.type === 'list' && schema.listType !== 'atomic' ? mergeLists(live, config, schema) : deepCopy(config);
  }
  if (!isObject(live) || !isObject(config)) return deepCopy(config);
  const merged: JsonObject = {};
  for (const name of new Set([...Object.keys(live), ...Object.keys(config)])) {
    merged[name] = mergeTyped(live[name], config[name], schema.field(name) ?? untypedSchema);
  }
  return merged;
}

/**
 * Merges two lists in the configuration's order. An item that's only in the live list is placed after all the items that preceded it there.
 */
function mergeLists(live: readonly unknown[], config: readonly unknown[], schema: FieldSchema): unknown[] {
  const items = schema.items ?? untypedSchema;
  const liveElements = live.map((item) => elementOf(item, schema));
  const elements = config.map((item) => elementOf(item, schema));
  const wanted = new Set(elements);
  const done = new Set<string>();
  const merged: unknown[] = [];
  let next = 0;
  const emitLiveOnly = (): void => {
    for (; next < live.length; next++) {
      const element = liveElements[next] ?? '';
      if (wanted.has(element) && !done.has(element)) return;
      if (!wanted.has(element)) merged.push(deepCopy(live[next]));
    }
  };
  config.forEach((item, index) => {
    emitLiveOnly();
    const element = elements[index] ?? '';
    const at = liveElements.indexOf(element);
    merged.push(mergeTyped(at < 0 ? undefined : live[at], item, items));
    done.add(element);
  });
  emitLiveOnly();
  return merged;
}

/**
 * Returns a copy without the fields that the manager applied last time and that no manager owns now. A struct's field is removed whole,
 * including its defaults, once nothing in it is owned. A map or list that loses its last item becomes null.
 */
export function withoutAbandoned(value: unknown, last: FieldSet, ownedByAnyManager: FieldSet | undefined, schema: FieldSchema): unknown {
  if (!last.children.size || !hasChildren(value, schema)) return value;
  const left = Object.entries(value as object).flatMap(([name, item]: [string, unknown]) => {
    const element = Array.isArray(value) ? elementOf(item, schema) : `f:${name}`;
    const [mine, others] = [last.children.get(element), ownedByAnyManager?.children.get(element)];
    if (!mine) return [[name, item] as const];
    const isAbandoned = schema.fields.has(name) ? !others || isEmptySet(others) : mine.isMember && !others?.isMember;
    return isAbandoned ? [] : [[name, withoutAbandoned(item, mine, others, schema.items ?? schema.field(name) ?? untypedSchema)] as const];
  });
  if (left.length === 0 && !isEmptyContainer(value)) return null;
  return Array.isArray(value) ? left.map(([, item]) => item) : Object.fromEntries(left);
}

/** Returns the type's Go zero value, including non-pointer structs and empty required lists. */
export function zeroValue(schema: FieldSchema): unknown {
  if (schema.type === 'list') return [];
  if (schema.type !== 'struct') return deepCopy(schema.defaultValue);
  const zero: JsonObject = {};
  for (const name of schema.presetFields ?? schema.fields.keys()) {
    const field = schema.fields.get(name)!;
    if (field.type === 'struct' && field.defaultValue !== undefined) zero[name] = zeroValue(field);
    else if (field.type === 'list' && field.isRequired) zero[name] = [];
    else if (field.isRequired && field.type === 'scalar' && field.defaultValue !== undefined) zero[name] = field.defaultValue;
  }
  return Object.assign(zero, schema.unsetValues);
}
