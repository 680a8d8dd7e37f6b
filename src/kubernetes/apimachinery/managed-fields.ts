// Tracks field ownership (KEP-555) by updating metadata.managedFields after updates and server-side applies. There is one entry per
// manager, operation, apiVersion and subresource. Unchanged field sets aren't encoded again.
import { deepEqual } from './equality.ts';
import { quoteGo } from '#stdlib';
import type { FieldSchema } from './field-schema.ts';
import {
  decodeFieldsV1,
  differenceOf,
  editedFieldsV1,
  emptySet,
  encodeFieldsV1,
  equalSets,
  formatPath,
  insertPath,
  intersectionOf,
  isEmptySet,
  pathsOf,
  recursiveDifferenceOf,
  unionOf,
  type FieldSet,
} from './field-set.ts';
import { formatGroupVersionKind } from './group-version.ts';
import { fieldsOfLastApplied, updateLastApplied } from './last-applied.ts';
import type { KubeObject, ManagedFieldsEntry } from './meta.ts';
import { applyConflict, badRequest, failure, type StatusCause } from './status.ts';
import { formatTime } from './time.ts';
import { compareTyped, mergeTyped, touchedSet, withoutAbandoned, zeroValue, type Comparison } from './typed-values.ts';
import { typedErrors } from './typed-errors.ts';

/** The request details that identify a field manager. */
export interface FieldWrite {
  /** fieldManager of the request, or the client's name before the first "/" of its User-Agent. */
  manager: string;
  /** apiVersion of the request's objects. */
  apiVersion: string;
  /** '' on the main resource. */
  subresource: string;
  /** Wall time, milliseconds. */
  nowMs: number;
  /** The fields that this endpoint ignores, and that the manager therefore never owns. For example, ["spec"] on the status subresource. */
  resetFields?: readonly (readonly string[])[];
}

/** The most Update entries in managedFields. Beyond that, the oldest are merged into one `ancient-changes` entry. */
const maxUpdateManagers = 10;
const ancientChangesManager = 'ancient-changes';

const systemOwned: Readonly<FieldSet> = setOf([
  ['f:apiVersion'],
  ['f:kind'],
  ['f:metadata'],
  ...['name', 'namespace', 'creationTimestamp', 'selfLink', 'uid', 'generation', 'managedFields', 'resourceVersion', 'clusterName'].map(
    (name) => ['f:metadata', `f:${name}`],
  ),
]);

function setOf(paths: readonly (readonly string[])[]): FieldSet {
  const set = emptySet();
  for (const path of paths) insertPath(set, path);
  return set;
}

/** A managedFields entry with its decoded field set. It's re-encoded only if `changed` is true. */
interface Owner {
  entry: ManagedFieldsEntry;
  set: FieldSet;
  changed: boolean;
}

function ownersOf(entries: readonly ManagedFieldsEntry[]): Owner[] {
  return entries.map((entry) => ({ entry, set: decodeFieldsV1(entry.fieldsV1), changed: false }));
}

function changeSet(owner: Owner, set: FieldSet): void {
  if (equalSets(owner.set, set)) return;
  owner.set = set;
  owner.changed = true;
}

function entryWith({ manager, operation, apiVersion, time, subresource }: ManagedFieldsEntry, fieldsV1: object): ManagedFieldsEntry {
  const entry: ManagedFieldsEntry = { manager, operation, apiVersion, time, fieldsType: 'FieldsV1', fieldsV1 };
  if (subresource) entry.subresource = subresource;
  return entry;
}

function encoded(owners: readonly Owner[]): ManagedFieldsEntry[] {
  const holding = owners.filter(({ set }) => !isEmptySet(set));
  return sorted(holding.map(({ entry, set, changed }) => (changed ? entryWith(entry, encodeFieldsV1(set)) : entry)));
}

const ENTRY_ORDER = ['operation', 'time', 'manager', 'apiVersion', 'subresource'] as const;

function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  for (const key of ENTRY_ORDER) {
    const left = a[key] ?? '';
    const right = b[key] ?? '';
    if (left !== right) return left < right ? -1 : 1;
  }
  return 0;
}

const sorted = (entries: ManagedFieldsEntry[]): ManagedFieldsEntry[] => entries.sort(compareEntries);

function isEntryOf(entry: ManagedFieldsEntry, write: FieldWrite, operation: 'Apply' | 'Update'): boolean {
  return (
    entry.manager === write.manager &&
    entry.operation === operation &&
    (entry.subresource ?? '') === write.subresource &&
    (operation === 'Apply' || entry.apiVersion === write.apiVersion)
  );
}

/** Creates a manager's entry, which has no fields yet. */
function newEntry({ manager, apiVersion, subresource }: FieldWrite, operation: 'Apply' | 'Update', time = ''): ManagedFieldsEntry {
  return { manager, operation, apiVersion, time, ...(subresource && { subresource }) };
}

function withoutManagedFields(object: KubeObject): KubeObject {
  return object.metadata.managedFields ? { ...object, metadata: { ...object.metadata, managedFields: undefined } } : object;
}

/** Removes the added, modified and deleted fields from every other manager's set. */
function releaseFields(owners: readonly Owner[], comparison: Comparison, except: Owner, ignored: FieldSet): void {
  const lost = recursiveDifferenceOf(unionOf(unionOf(comparison.modified, comparison.added), comparison.removed), ignored);
  if (isEmptySet(lost)) return;
  for (const owner of owners) {
    if (owner !== except && !isEmptySet(intersectionOf(owner.set, lost))) changeSet(owner, differenceOf(owner.set, lost));
  }
}

function capUpdates(owners: Owner[]): Owner[] {
  const updates = owners.filter((owner) => owner.entry.operation === 'Update' && !isEmptySet(owner.set));
  if (updates.length <= maxUpdateManagers) return owners;
  const oldest = [...updates]
    .sort((a, b) => ((a.entry.time ?? '') < (b.entry.time ?? '') ? -1 : 1))
    .slice(0, updates.length - maxUpdateManagers + 1);
  const first = oldest[0];
  if (!first) return owners;
  const merged: Owner = {
    entry: { ...first.entry, manager: ancientChangesManager },
    set: oldest.map((owner) => owner.set).reduce(unionOf),
    changed: true,
  };
  delete merged.entry.subresource;
  return [...owners.filter((owner) => !oldest.includes(owner)), merged];
}

function ignoredSet(write: FieldWrite): FieldSet {
  return setOf((write.resetFields ?? []).map((path) => path.map((name) => `f:${name}`)));
}

const isFieldsV1 = (fields: unknown): boolean =>
  typeof fields === 'object' &&
  fields !== null &&
  Object.entries(fields).every(([key, inner]) => (key === '.' || key[1] === ':') && isFieldsV1(inner));

const isValidEntry = ({ operation, apiVersion, fieldsType, fieldsV1 }: ManagedFieldsEntry): boolean =>
  (operation === 'Apply' || operation === 'Update') && Boolean(apiVersion) && fieldsType === 'FieldsV1' && isFieldsV1(fieldsV1);

/** An update of the main resource may bring its own entries, which is how a client hands fields to another manager. */
function startingEntries(live: KubeObject | undefined, updated: KubeObject, { subresource }: FieldWrite): readonly ManagedFieldsEntry[] {
  const [stored = [], sent] = [live?.metadata.managedFields, updated.metadata.managedFields];
  return live && !subresource && sent && !deepEqual(sent, stored) && sent.every(isValidEntry) ? sent : stored;
}

/** Updates `updated.metadata.managedFields` in place after a create or an update. `live` is undefined for a create. */
export function recordUpdate(live: KubeObject | undefined, updated: KubeObject, schema: FieldSchema, write: FieldWrite): void {
  const isReset =
    updated.metadata.managedFields?.length === 0 ||
    (updated.metadata.managedFields?.length === 1 && !Object.keys(updated.metadata.managedFields[0] ?? {}).length);
  const before = live ? withoutManagedFields(live) : zeroValue(schema);
  const comparison = compareTyped(before, withoutManagedFields(updated), schema);
  const written = unionOf(comparison.added, comparison.modified);
  const ignored = ignoredSet(write);
  const touched = recursiveDifferenceOf(differenceOf(written, systemOwned), ignored);
  const known = isReset ? [] : [...startingEntries(live, updated, write)];
  const lost = known.length > 0 ? recursiveDifferenceOf(unionOf(written, comparison.removed), ignored) : touched;
  let mine: ManagedFieldsEntry | undefined;
  if (!isEmptySet(touched)) {
    mine = known.find((entry) => isEntryOf(entry, write, 'Update'));
    if (!mine) known.push((mine = newEntry(write, 'Update')));
  }
  const left: ManagedFieldsEntry[] = [];
  for (const entry of known) {
    const fields = editedFieldsV1(entry.fieldsV1, lost, entry === mine ? touched : undefined);
    if (!fields) continue;
    if (entry === mine) left.push(entryWith({ ...entry, time: formatTime(write.nowMs) }, fields));
    else left.push(fields === entry.fieldsV1 ? entry : entryWith(entry, fields));
  }
  const entries = left.length > maxUpdateManagers ? encoded(capUpdates(ownersOf(left))) : sorted(left);
  if (entries.length) updated.metadata.managedFields = entries;
  else delete updated.metadata.managedFields;
}

function printOwner({ entry }: Owner): string {
  let text = quoteGo(entry.manager ?? '');
  if (entry.subresource) text += ` with subresource ${quoteGo(entry.subresource)}`;
  return entry.operation === 'Update' ? `${text} using ${entry.apiVersion}` : text;
}

function conflictError(conflicts: readonly { owner: Owner; paths: string[] }[]): Error {
  const causes: StatusCause[] = conflicts.flatMap(({ owner, paths }) =>
    paths.map((field) => ({ reason: 'FieldManagerConflict', message: `conflict with ${printOwner(owner)}`, field })),
  );
  const [first] = causes;
  if (causes.length === 1 && first) return applyConflict(causes, `Apply failed with 1 conflict: ${first.message}: ${first.field}`);
  const lines = conflicts.flatMap(({ owner, paths }) => [`conflicts with ${printOwner(owner)}:`, ...paths.map((path) => `- ${path}`)]);
  return applyConflict(causes, `Apply failed with ${causes.length} conflicts: ${lines.join('\n')}`);
}

/** Names an object as the errors of server-side apply do: "default/web; apps/v1, Kind=Deployment". */
export function describeApplied({ apiVersion, kind, metadata: { namespace = '', name = '' } }: KubeObject): string {
  return `${namespace}/${name}; ${formatGroupVersionKind(apiVersion, kind)}`;
}

function checkApplied(applied: KubeObject, schema: FieldSchema): void {
  const errors = typedErrors(applied, schema);
  if (errors.length) {
    const text = errors.length === 1 ? errors[0] : `errors:\n${errors.map((error) => `  ${error}`).join('\n')}`;
    throw failure(500, '', `failed to create typed patch object (${describeApplied(applied)}): ${text}`);
  }
  if (applied.metadata.managedFields?.length) throw badRequest('metadata.managedFields must be nil');
}

/**
 * Performs a server-side apply, and returns the merged object with its managedFields. Neither argument is modified. Throws a Conflict
 * unless `force` is set, and a 500 for a configuration that doesn't fit the schema.
 */
export function applyConfiguration(
  live: KubeObject | undefined,
  applied: KubeObject,
  schema: FieldSchema,
  write: FieldWrite & { force: boolean },
): KubeObject {
  checkApplied(applied, schema);
  const before = live ? withoutManagedFields(live) : zeroValue(schema);
  const owners = ownersOf(live?.metadata.managedFields ?? []);
  let mine = owners.find(({ entry }) => isEntryOf(entry, write, 'Apply'));
  const last = mine?.set ?? emptySet();
  const wanted = recursiveDifferenceOf(differenceOf(touchedSet(applied, schema), systemOwned), ignoredSet(write));
  if (!mine) owners.push((mine = { entry: newEntry(write, 'Apply', formatTime(write.nowMs)), set: emptySet(), changed: true }));
  const hadSameSet = equalSets(mine.set, wanted);
  changeSet(mine, wanted);
  const ownedByAnyManager = owners.map((owner) => owner.set).reduce(unionOf, emptySet());
  const merged = live ? mergeTyped(before, applied, schema) : mergeTyped({}, applied, schema);
  const object = withoutAbandoned(merged, last, unionOf(ownedByAnyManager, systemOwned), schema) as KubeObject;
  const comparison = compareTyped(before, object, schema);
  // Fields that kubectl applied client-side don't conflict with its server-side apply.
  const own = write.manager === 'kubectl' && live ? fieldsOfLastApplied(live, schema) : undefined;
  const changed = recursiveDifferenceOf(unionOf(comparison.modified, comparison.added), ignoredSet(write));
  const taken = differenceOf(changed, own ?? emptySet());
  const conflicts = owners
    .filter((owner) => owner !== mine)
    .map((owner) => ({ owner, paths: pathsOf(intersectionOf(owner.set, taken)).map(formatPath) }))
    .filter(({ paths }) => paths.length);
  if (conflicts.length && !write.force) throw conflictError(conflicts);
  releaseFields(owners, comparison, mine, ignoredSet(write));
  const changesNothing = [comparison.added, comparison.modified, comparison.removed].every((set) =>
    isEmptySet(differenceOf(set, systemOwned)),
  );
  if (!hadSameSet || !changesNothing || mine.entry.apiVersion !== write.apiVersion) {
    mine.entry = { ...mine.entry, apiVersion: write.apiVersion, time: formatTime(write.nowMs) };
    mine.changed = true;
  }
  const entries = encoded(owners);
  object.metadata = { ...object.metadata, ...(entries.length && { managedFields: entries }) };
  if (write.manager === 'kubectl') updateLastApplied(object, applied);
  return object;
}
