/** Creates an object: managed fields, mutating admission, validation, validating admission, then a write that fails if the key exists. */
import { storageKey, type Kind } from '#api';
import { alreadyExists, badRequest, failure, generateNameConflict, type KubeObject } from '#apimachinery';
import { loadRegexps } from '#stdlib';
import type { AdmissionRequest } from '../admission/chain.ts';
import { refuse, type AdmissionAttributes } from '../admission/plugin.ts';
import { waitForBoundRole } from '../authorization/escalation.ts';
import { admitMutating } from '../chain/4-mutating-admission.ts';
import { validateNew } from '../chain/5-validation.ts';
import { admitValidating } from '../chain/6-validating-admission.ts';
import { storeNew } from '../chain/7-storage.ts';
import type { Core } from '../core.ts';
import { needsPodSlot, POD_LIMIT_TEXT } from '../pod-limit.ts';
import { draftOf } from '../store/codec.ts';
import { fieldWriteOf, recordManagedFields, type WriteContext } from './write-context.ts';

/** How many generated names are tried before giving up. */
const NAME_TRIES_MAX = 8;

/** Sets the object's namespace from the request. Throws 400 if they conflict. */
export function placeInNamespace(kind: Kind, object: KubeObject, namespace: string): void {
  if (kind.scope === 'Cluster') {
    delete object.metadata.namespace;
    return;
  }
  if (object.metadata.namespace && object.metadata.namespace !== namespace) {
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  }
  object.metadata.namespace = namespace;
}

/** Validates, admits and stores the object. Returns undefined if its name is taken. */
async function createNamed(
  core: Core,
  kind: Kind,
  object: KubeObject,
  attributes: AdmissionAttributes,
  context: WriteContext,
): Promise<KubeObject | undefined> {
  if (kind.kind.endsWith('RoleBinding')) await waitForBoundRole(core, context.user, kind, object);
  validateNew(core, kind, object, context, kind.strategy.usesRegexps ? await core.load(loadRegexps) : undefined);
  const named = { ...attributes, object, name: object.metadata.name };
  await admitValidating(core, named);
  if (object.metadata.resourceVersion) throw failure(500, '', 'resourceVersion should not be set on objects to be created');
  if (!needsPodSlot(attributes)) return storeNew(core, kind, object, context.dryRun, named.linked);
  const settleSlot = core.podLimit.take(storageKey(kind, object.metadata.name, attributes.namespace));
  if (!settleSlot) throw refuse({ ...attributes, object }, POD_LIMIT_TEXT);
  let stored: KubeObject | undefined;
  try {
    return (stored = await storeNew(core, kind, object, context.dryRun, named.linked));
  } finally {
    settleSlot(stored && !context.dryRun ? Number(stored.metadata.resourceVersion) : undefined);
  }
}

/** Creates a decoded and defaulted object. It mutates `object`, so don't reuse it. Throws StatusError. */
export async function createObject(
  core: Core,
  kind: Kind,
  namespace: string,
  object: KubeObject,
  context: WriteContext,
): Promise<KubeObject> {
  placeInNamespace(kind, object, namespace);
  if (!object.metadata.managedFields?.length) recordManagedFields(kind, undefined, object, fieldWriteOf(kind, undefined, context));
  return admitAndCreate(core, kind, namespace, object, context);
}

/** Creates an object whose managed fields are already recorded, as after a server-side apply. */
export async function admitAndCreate(
  core: Core,
  kind: Kind,
  namespace: string,
  object: KubeObject,
  context: WriteContext,
): Promise<KubeObject> {
  const request: AdmissionRequest = {
    operation: 'CREATE',
    kind,
    subresource: '',
    namespace: kind.scope === 'Namespaced' ? namespace : '',
    name: object.metadata.name ?? '',
    object,
    old: undefined,
  };
  const attributes = await admitMutating(core, request, context);
  const isGenerated = !object.metadata.name && Boolean(object.metadata.generateName);
  for (let attempt = 1; ; attempt++) {
    const candidate = isGenerated ? draftOf(object) : object;
    const stored = await createNamed(core, kind, candidate, attributes, context);
    if (stored) return stored;
    const resource = { group: kind.group, resource: kind.plural };
    if (!isGenerated) {
      const existing = core.caches.of(kind).get(storageKey(kind, object.metadata.name, attributes.namespace));
      throw alreadyExists(resource, object.metadata.name, Boolean(existing?.object.metadata.deletionTimestamp));
    }
    if (attempt >= NAME_TRIES_MAX) throw generateNameConflict(resource, candidate.metadata.name, 1);
  }
}
