// Lets kubectl move from client-side to server-side apply, like upstream's lastAppliedManager and lastAppliedUpdater. Its server-side apply
// takes over the fields in the last-applied annotation without a conflict, and keeps the annotation up to date.
import type { FieldSchema } from './field-schema.ts';
import { differenceOf, type FieldSet } from './field-set.ts';
import { formatJson, parseJson } from './json.ts';
import type { JsonObject, KubeObject } from './meta.ts';
import { compareTyped, touchedSet } from './typed-values.ts';

const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

function parsed(text: string): KubeObject | undefined {
  try {
    return parseJson(text) as KubeObject;
  } catch {
    return undefined; // Treat a malformed annotation as missing.
  }
}

/** Returns the fields that still have their last-applied values, or undefined without a usable annotation. */
export function fieldsOfLastApplied(live: KubeObject, schema: FieldSchema): FieldSet | undefined {
  const applied = parsed(live.metadata.annotations?.[lastAppliedAnnotation] ?? '');
  if (applied?.apiVersion !== live.apiVersion) return undefined;
  const { added, modified, removed } = compareTyped(applied, live, schema);
  return [modified, added, removed].reduce(differenceOf, touchedSet(applied, schema));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as JsonObject;
  return Object.fromEntries(
    Object.keys(fields)
      .sort()
      .map((name) => [name, sorted(fields[name])]),
  );
}

/** Updates the last-applied annotation in place, if the object has one. */
export function updateLastApplied(object: KubeObject, applied: KubeObject): void {
  const annotations = object.metadata.annotations;
  if (!annotations?.[lastAppliedAnnotation]) return;
  const { managedFields, annotations: given, ...metadata } = applied.metadata;
  const { [lastAppliedAnnotation]: old, ...kept } = given ?? {};
  const appliedConfiguration = { ...applied, metadata: given ? { ...metadata, annotations: kept } : metadata };
  object.metadata.annotations = { ...annotations, [lastAppliedAnnotation]: `${formatJson(sorted(appliedConfiguration))}\n` };
}
