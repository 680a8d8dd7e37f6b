// The metadata every Kubernetes object carries (meta/v1): ObjectMeta, OwnerReference, ManagedFieldsEntry, ListMeta.
// Types only describe the JSON form; times are RFC 3339 text, resource versions are opaque text.

export type JsonObject = { [key: string]: unknown };

export interface ManagedFieldsEntry {
  manager?: string;
  operation?: 'Apply' | 'Update';
  apiVersion?: string;
  /** RFC 3339, second precision. */
  time?: string;
  fieldsType?: string;
  /** A field set in FieldsV1 form ({"f:spec": {"f:replicas": {}}}). */
  fieldsV1?: object;
  subresource?: string;
}

/** Points from a dependent object to one of its owners. */
export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  /** True for at most one reference: the managing controller. */
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

/** An object's metadata. `name` is empty or absent until the server has generated it from `generateName`. */
export interface ObjectMeta {
  name: string;
  generateName?: string;
  /** Absent on cluster-scoped objects. */
  namespace?: string;
  uid?: string;
  /** Opaque; the etcd mod revision in decimal. */
  resourceVersion?: string;
  generation?: number;
  /** RFC 3339, second precision, UTC. */
  creationTimestamp?: string;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: { [key: string]: string };
  annotations?: { [key: string]: string };
  ownerReferences?: OwnerReference[];
  finalizers?: string[];
  managedFields?: ManagedFieldsEntry[];
  selfLink?: string;
}

/** An API object of any kind. The types in #api, such as Pod, are assignable to it. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
}

export interface ListMeta {
  resourceVersion?: string;
  continue?: string;
  remainingItemCount?: number;
}

export interface KubeList<T extends KubeObject = KubeObject> {
  apiVersion: string;
  kind: string;
  metadata: ListMeta;
  items: T[];
}

/** An object's fields by name, for code that walks objects of any kind. */
export function fieldsOf(object: object): JsonObject {
  return object as JsonObject;
}

/** "namespace/name", or "name" for a cluster-scoped object: the key of caches and work queues. */
export function objectKey(object: { metadata: { name?: string; namespace?: string } }): string {
  const { namespace, name } = object.metadata;
  return namespace ? `${namespace}/${name ?? ''}` : (name ?? '');
}
