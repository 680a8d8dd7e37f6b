/**
 * Updates an object: read it, build the new version, check preconditions, admit, validate and write. A conflicting write restarts the
 * sequence. Removing the last finalizer from a terminating object deletes it.
 */
import { storageKey, type Kind, type Subresource } from '#api';
import { conflict, deepEqual, invalid, invalidObject, notFound, type KubeObject } from '#apimachinery';
import { loadRegexps } from '#stdlib';
import type { AdmissionRequest } from '../admission/chain.ts';
import { admitMutating } from '../chain/4-mutating-admission.ts';
import { validateChange } from '../chain/5-validation.ts';
import { admitValidating } from '../chain/6-validating-admission.ts';
import { storeDecision } from '../chain/7-storage.ts';
import type { Core } from '../core.ts';
import type { Stored, UpdateDecision } from '../store/object-store.ts';
import { admitAndCreate, placeInNamespace } from './create.ts';
import { fieldWriteOf, recordManagedFields, type WriteContext } from './write-context.ts';

/** A subresource that shows part of its parent as an object of another kind, as Scale does. Admission sees only that object. */
export interface View {
  readonly kind: Kind;
  of(parent: KubeObject): KubeObject;
  /** Returns a copy of the parent with the view's changes. */
  writeTo(parent: KubeObject, view: KubeObject): KubeObject;
}

export interface UpdateRequest {
  readonly kind: Kind;
  readonly namespace: string;
  readonly name: string;
  readonly subresource?: Subresource;
  /** If set, `make` returns an object of the view's kind. */
  readonly view?: View;
  /** Returns a new object without mutating `current`, which is only undefined with `mayCreate`. */
  make(current: KubeObject | undefined): KubeObject | Promise<KubeObject>;
  /** Set for PUT, where the body's UID is a precondition. In a patch, a different UID is a validation error. */
  readonly isPut?: boolean;
  /** Whether to create the object if it's missing. */
  readonly mayCreate?: boolean;
  /** Set if `make` updates `managedFields` itself, as server-side apply does. */
  readonly ownsFields?: boolean;
}

export interface UpdateResult {
  readonly object: KubeObject;
  readonly created: boolean;
}

/** The storage layer's 409 for an object that was recreated with another UID. */
export function uidConflict(kind: Kind, name: string, key: string, wanted: string, found = ''): Error {
  const detail = `Precondition failed: UID in precondition: ${wanted}, UID in object meta: ${found}`;
  return conflict(
    { group: kind.group, resource: kind.plural },
    name,
    `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${detail}`,
  );
}

function checkPreconditions(request: UpdateRequest, key: string, object: KubeObject, current: KubeObject): void {
  const resource = { group: request.kind.group, resource: request.kind.plural };
  const { uid, resourceVersion } = object.metadata;
  if (request.isPut && uid && uid !== current.metadata.uid) throw uidConflict(request.kind, request.name, key, uid, current.metadata.uid);
  if (resourceVersion && resourceVersion !== '0' && resourceVersion !== current.metadata.resourceVersion)
    throw conflict(resource, request.name);
  if (!resourceVersion && request.kind.strategy.allowUnconditionalUpdate === false) {
    throw invalidObject(request.kind, request.name, [invalid('metadata.resourceVersion', 0, 'must be specified for an update')]);
  }
  object.metadata.resourceVersion = current.metadata.resourceVersion;
}

/** Whether this update completes a deletion, because no finalizers or grace period remain. */
function completesDeletion(object: KubeObject, old: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = object.metadata;
  if (!deletionTimestamp || !old.metadata.deletionTimestamp) return false;
  if (finalizers?.length) return false;
  const specFinalizers = (object as { spec?: { finalizers?: string[] } }).spec?.finalizers;
  if (object.kind === 'Namespace' && specFinalizers?.length) return false;
  return !deletionGracePeriodSeconds;
}

async function prepareUpdate(
  core: Core,
  request: UpdateRequest,
  key: string,
  current: Stored,
  context: WriteContext,
): Promise<{ decision: UpdateDecision; settle: () => Promise<void>; keep: () => void }> {
  const { kind, namespace, name, subresource, view } = request;
  const old = current.object;
  const prepare = (object: KubeObject): KubeObject => {
    placeInNamespace(kind, object, namespace);
    checkPreconditions(request, key, object, old);
    if (!request.ownsFields) recordManagedFields(kind, old, object, fieldWriteOf(kind, subresource, context));
    return object;
  };
  const made = await request.make(old);
  const seen: AdmissionRequest = {
    operation: 'UPDATE',
    kind,
    subresource: subresource?.name ?? '',
    objectKind: view?.kind,
    namespace,
    name,
    object: view ? made : prepare(made),
    old: view ? view.of(old) : old,
  };
  const mutated = await admitMutating(core, seen, context);
  const object = view ? prepare(view.writeTo(old, made)) : made;
  validateChange(core, kind, object, old, subresource, context, kind.strategy.usesRegexps ? await core.load(loadRegexps) : undefined);
  const attributes = view ? { ...mutated, object: view.of(object) } : mutated;
  await admitValidating(core, attributes);
  const reservation = await core.services.reserve(kind, object, old, context.dryRun);
  object.metadata.resourceVersion = old.metadata.resourceVersion;
  const decision: UpdateDecision = completesDeletion(object, old)
    ? { remove: true }
    : deepEqual(object, old)
      ? { keep: true }
      : { put: object, linked: attributes.linked };
  return { decision, settle: () => reservation.settle(), keep: () => reservation.keep() };
}

/** Changes an object. Throws StatusError. */
export async function updateObject(core: Core, request: UpdateRequest, context: WriteContext): Promise<UpdateResult> {
  const { kind, namespace, name } = request;
  const key = storageKey(kind, name, namespace);
  const cachedVersion = core.caches.of(kind).get(key);
  const cached = cachedVersion && { key, object: cachedVersion.object as KubeObject, modRevision: cachedVersion.revision };
  const isMissing = !cached && request.mayCreate === true && !(await core.store.get(kind, key));
  if (isMissing) {
    const object = await request.make(undefined);
    // Ignore the resourceVersion, which may belong to a deleted object. A POST would reject it.
    delete object.metadata.resourceVersion;
    placeInNamespace(kind, object, namespace);
    if (!request.ownsFields) recordManagedFields(kind, undefined, object, fieldWriteOf(kind, undefined, context));
    return { object: await admitAndCreate(core, kind, namespace, object, context), created: true };
  }
  let settle: () => Promise<void> = () => Promise.resolve();
  let keep: () => void = () => undefined;
  let isGone = false;
  const decide = async (current: Stored | undefined): Promise<UpdateDecision> => {
    await settle();
    settle = () => Promise.resolve();
    if (!current) throw notFound({ group: kind.group, resource: kind.plural }, name);
    const changed = await prepareUpdate(core, request, key, current, context);
    settle = changed.settle;
    keep = changed.keep;
    isGone = 'remove' in changed.decision;
    return changed.decision;
  };
  try {
    const object = await storeDecision(core, kind, key, decide, { dryRun: context.dryRun, cached });
    if (!context.dryRun) {
      if (isGone) await core.services.release(kind, object);
      else keep();
    }
    return { object, created: false };
  } finally {
    await settle();
  }
}
