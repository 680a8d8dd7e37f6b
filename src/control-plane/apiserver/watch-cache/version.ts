/**
 * The object versions and changes in a watch cache. A version keeps etcd's JSON, which is sent to watchers with the resourceVersion spliced
 * in. Superseded versions keep only that text, and a pod's managed fields are only parsed once something needs the whole object.
 */
import { dropFieldsOfOtherReleases, type Kind } from '#api';
import { formatJson, type KubeObject, type ManagedFieldsEntry, parseJson, splitManagedFields, type WatchEventType } from '#apimachinery';
import type { etcd } from '#contracts';
import type { Release } from '#releases';
import { decodeStored, namespaceOfStored, nodeNameOfStored, servedText, withResourceVersion } from '../store/codec.ts';

/** An object at one revision. It's shared between requests, so it must not be changed. */
export interface Version {
  readonly key: string;
  readonly object: Readonly<KubeObject>;
  /** The object, possibly without `managedFields`. It's cheaper, so use it to select and look up pods. */
  readonly trimmed: Readonly<KubeObject>;
  readonly revision: number;
  /** A pod's node, or '' if there is none. */
  readonly nodeName: string;
  /** The size of its JSON, which is known without encoding it. */
  readonly bytes: number;
  json(): string;
}

export function versionOf(key: string, object: KubeObject, revision: number): Version {
  const json = formatJson(object);
  return { key, object, trimmed: object, revision, nodeName: nodeNameOf(object), bytes: json.length, json: () => json };
}

/** Returns a pod's `spec.nodeName`, or '' if there is none. The cache indexes pods by it. */
function nodeNameOf(object: Readonly<KubeObject> | undefined): string {
  const spec = (object as { spec?: { nodeName?: unknown } } | undefined)?.spec;
  return typeof spec?.nodeName === 'string' ? spec.nodeName : '';
}

/** Whether a kind's objects may be decoded lazily. These are written often, and a server without watchers reads few of them. */
export const isSeldomRead = ({ kind, ownSchema }: Kind): boolean => kind === 'Event' || kind === 'Lease' || (kind === 'Pod' && !ownSchema);

export type StoredValue = Pick<etcd.KeyValue, 'key' | 'value' | 'modRevision'>;

/** A version backed by etcd's stored JSON. */
export class StoredVersion implements Version {
  readonly key: string;
  readonly revision: number;
  readonly text: string;
  readonly namespace: string;
  readonly nodeName: string;
  private decoded: KubeObject | undefined;
  /** The JSON of the managed fields that `decoded` still lacks. */
  private unparsedFields: string | undefined;
  private encoded: string | undefined;
  /** Whether clients can be sent the stored JSON: it has been parsed, and has no fields that exist only in other Kubernetes releases. */
  private isServable = false;

  /**
   * Wraps an etcd value. Throws if it isn't a valid object. With `isLazy`, parsing is deferred if the namespace and the node can be read
   * without it.
   */
  constructor(
    private readonly kind: Kind,
    kv: StoredValue,
    isLazy: boolean,
    private readonly release: Release,
  ) {
    this.key = kv.key;
    this.revision = kv.modRevision;
    this.text = kv.value;
    this.namespace = (isLazy ? namespaceOfStored(kv.value) : undefined) ?? this.trimmed.metadata.namespace ?? '';
    const isUnparsedPod = !this.decoded && kind.kind === 'Pod';
    this.nodeName = isUnparsedPod ? (nodeNameOfStored(kv.value) ?? nodeNameOf(this.trimmed)) : nodeNameOf(this.decoded);
  }

  get bytes(): number {
    return this.text.length;
  }

  get object(): Readonly<KubeObject> {
    const object = this.trimmed;
    if (this.unparsedFields === undefined) return object;
    object.metadata.managedFields = parseJson(this.unparsedFields) as ManagedFieldsEntry[];
    this.unparsedFields = undefined;
    return object;
  }

  get trimmed(): Readonly<KubeObject> {
    if (this.decoded) return this.decoded;
    const parts = this.kind.kind === 'Pod' && !this.kind.ownSchema ? splitManagedFields(this.text) : undefined;
    this.decoded = decodeStored(this.kind, parts?.rest ?? this.text, this.revision);
    this.unparsedFields = parts?.managedFields;
    this.isServable = this.kind.ownSchema !== undefined || !dropFieldsOfOtherReleases(this.kind.schema, this.decoded, this.release);
    return this.decoded;
  }

  json(): string {
    return (this.encoded ??= (this.isServable ? servedText(this.kind, this.text, this.revision) : undefined) ?? formatJson(this.object));
  }

  /** Serializes only the raw etcd value, which is all that a checkpoint stores. */
  toJSON(): StoredValue {
    return { key: this.key, value: this.text, modRevision: this.revision };
  }

  /** Frees the decoded and encoded forms, which can be rebuilt from the text. */
  shrink(): void {
    this.decoded = undefined;
    this.unparsedFields = undefined;
    this.encoded = undefined;
  }
}

/** A change to one object. `before` is undefined for a creation, and `after` is undefined for a deletion. */
export interface Change {
  readonly revision: number;
  readonly before: Version | undefined;
  readonly after: Version | undefined;
}

/** Returns the object for a DELETED event: its last state, with the change's revision. */
export function deletedObjectOf({ revision, before, after }: Change): Readonly<KubeObject> {
  return withResourceVersion((before ?? after)!.object, String(revision));
}

/** Encodes a watch event as a line of JSON. */
export function eventLine(type: WatchEventType, change: Change): string {
  const json = type === 'DELETED' || !change.after ? formatJson(deletedObjectOf(change)) : change.after.json();
  return `{"type":"${type}","object":${json}}\n`;
}
