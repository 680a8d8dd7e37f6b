/**
 * Encodes objects for etcd and for clients, in the real server's field order. Stored JSON has no resourceVersion, which comes from etcd's
 * mod revision instead.
 */
import type { Kind, StoredForm } from '#api';
import { apiVersionOf, metadataOrder } from '#api';
import { deepCopy, formatJson, type KubeObject, type ObjectMeta, parseJson } from '#apimachinery';

function isEmptyField(value: unknown): boolean {
  if (value === undefined || value === null || value === '' || value === 0) return true;
  return typeof value === 'object' && (Array.isArray(value) ? value.length === 0 : Object.keys(value).length === 0);
}

/** Returns the metadata in wire order, without empty fields, and with the given resource version. Pass '' to omit the version. */
function orderedMetadata(metadata: ObjectMeta, resourceVersion: string): ObjectMeta {
  const ordered: Record<string, unknown> = {};
  for (const key of metadataOrder) {
    const value = key === 'resourceVersion' ? resourceVersion : metadata[key];
    const keep = key === 'deletionGracePeriodSeconds' ? value !== undefined && value !== null : !isEmptyField(value);
    if (keep) ordered[key] = value;
  }
  return ordered as unknown as ObjectMeta;
}

/** Returns a shallow copy of the object with the given resource version. */
export function withResourceVersion<T extends KubeObject>(object: T, resourceVersion: string): T {
  const first: Partial<KubeObject> = { kind: object.kind, apiVersion: object.apiVersion, metadata: object.metadata };
  const ordered: T = Object.assign(first, object);
  ordered.metadata = orderedMetadata(object.metadata, resourceVersion);
  return ordered;
}

export function encodeStored(kind: Kind, object: KubeObject): string {
  const form: StoredForm | undefined = kind.storedForm;
  const stored = form ? form.toStored(object) : object;
  return formatJson(withResourceVersion(stored, ''));
}

/** Decodes a stored value, and converts it to the version that `kind` serves. */
export function decodeStored(kind: Kind, text: string, modRevision: number): KubeObject {
  const stored = parseJson(text) as KubeObject;
  const object = kind.storedForm ? kind.storedForm.fromStored(stored) : stored;
  if (!object.kind) object.kind = kind.kind;
  if (!object.apiVersion) object.apiVersion = apiVersionOf(kind);
  return withResourceVersion(object, String(modRevision));
}

/** Matches the start of `encodeStored` output, up to where resourceVersion belongs. */
const storedHead =
  /^\{"kind":"\w+","apiVersion":"[^"\\]+","metadata":\{"name":"[^"\\]+",(?:"generateName":"[^"\\]+",)?(?:"namespace":"([^"\\]+)",)?"uid":"[^"\\]+",(?="generation"|"creationTimestamp")/;

/** Reads the namespace ('' for none) without parsing the JSON. Returns undefined if the text has an unexpected layout. */
export function namespaceOfStored(text: string): string | undefined {
  const head = storedHead.exec(text);
  return head ? (head[1] ?? '') : undefined;
}

/** Matches the end of a pod's spec as a binding leaves it. */
const boundSpecEnd = /"nodeName":"([^"\\]+)"\},"status":\{/;

/** Reads a pod's node ('' for none) without parsing the JSON. Returns undefined if the text has an unexpected layout. */
export function nodeNameOfStored(text: string): string | undefined {
  return text.includes('"nodeName"') ? boundSpecEnd.exec(text)?.[1] : '';
}

/** A fast path that splices resourceVersion into the result of `encodeStored`. Returns undefined if the object has to be encoded again. */
export function splicedText(kind: Kind, text: string, modRevision: number): string | undefined {
  const head = kind.storedForm ? undefined : storedHead.exec(text)?.[0];
  return head && `${head}"resourceVersion":"${modRevision}",${text.slice(head.length)}`;
}

/** Like `splicedText`, for any value. One that was written directly to etcd may have line breaks or its own resourceVersion. */
export function servedText(kind: Kind, text: string, modRevision: number): string | undefined {
  return text.includes('\n') || text.includes('"resourceVersion"') ? undefined : splicedText(kind, text, modRevision);
}

/** Returns a copy of an object that a request may mutate. `managedFields` isn't copied, because it's only ever replaced as a whole. */
export function draftOf<T extends KubeObject>(object: T): T {
  const { managedFields } = object.metadata;
  if (!managedFields) return deepCopy(object);
  const draft: T = deepCopy({ ...object, metadata: { ...object.metadata, managedFields: [] } });
  draft.metadata.managedFields = managedFields;
  return draft;
}
