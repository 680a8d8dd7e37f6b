/** Creates, updates and deletes a release's objects. Unlike Helm, it sends one request at a time. */
import { fieldSchemaOf, kindOf } from '#api';
import {
  createMergePatch,
  createThreeWayMergePatch,
  createThreeWayStrategicPatch,
  deepEqual,
  isConflict,
  isNotFound,
  type JsonObject,
  type KubeObject,
} from '#apimachinery';
import { PATCH_TYPES, pathOf, toJson, withoutResourceVersion, type Session } from '#kubectl';
import { errorMessage } from '#stdlib';
import { HelmError } from '../command.ts';
import { messageOf, performAll, withContext } from '../errors.ts';
import { logLine } from '../log.ts';
import { adoptClientSideFields, applyResource, FIELD_MANAGER, WRITE_ATTEMPTS_MAX } from './apply.ts';
import { getLive, objectPath, RESOURCE_POLICY, resourceKey, type Resource } from './resources.ts';

/** How an object is written. */
export interface CreateOptions {
  readonly isServerSide: boolean;
  /** Takes over the fields that another manager has set to other values. */
  readonly forcesConflicts?: boolean;
}

/** How `updateResources` changes an object that exists. */
export interface UpdateOptions extends CreateOptions {
  /** Replaces the object instead of patching it. */
  readonly forcesReplace: boolean;
  /** Whether client-side apply may have written the objects before. */
  readonly adoptsClientSideFields: boolean;
  /** Also compares a custom resource with the live object. By default, Helm only compares the two manifests. */
  readonly isThreeWay?: boolean;
  /** Receives each object that the update tries to create, so that the caller can clean up after a failure. */
  readonly created?: Resource[];
}

function write(session: Session, method: string, path: string, body: unknown, contentType = 'application/json'): Promise<KubeObject> {
  const query = { fieldManager: FIELD_MANAGER, ...(method === 'PUT' && { fieldValidation: 'Strict' }) };
  return session.json<KubeObject>({ method, path, query, contentType, body: toJson(body, 0) });
}

function checkOptions({ isServerSide, forcesConflicts }: CreateOptions, operation: 'create' | 'update'): void {
  if (forcesConflicts && !isServerSide)
    throw new HelmError(`invalid client ${operation} option(s): forceConflicts enabled when serverSideApply disabled`);
}

/** A create can fail with a conflict when quota admission races with another write, so it's tried again. */
async function createResource(session: Session, resource: Resource, options: CreateOptions): Promise<Resource> {
  checkOptions(options, 'create');
  if (options.isServerSide) return applyResource(session, resource, options.forcesConflicts ?? false);
  const { api, object } = resource;
  const body = withoutResourceVersion(object);
  for (let attempt = 1; ; attempt++) {
    try {
      return { api, object: await write(session, 'POST', pathOf(api, object.metadata.namespace), body) };
    } catch (error) {
      if (!isConflict(error) || attempt === WRITE_ATTEMPTS_MAX) throw error;
    }
  }
}

/** Creates as many of the objects as it can, and returns them as the server stored them. Throws MultiError. */
export const createResources = (session: Session, resources: readonly Resource[], options: CreateOptions): Promise<Resource[]> =>
  performAll(resources, (resource) => createResource(session, resource, options));

/** Deletes as many of the objects as it can, and returns a message for each failure. A missing object counts as deleted. */
export async function deleteResources(
  session: Session,
  resources: readonly Resource[],
  propagationPolicy = 'Background',
): Promise<string[]> {
  const messages: string[] = [];
  for (const resource of resources) {
    try {
      await session.json({ method: 'DELETE', path: objectPath(resource), contentType: 'application/json', body: { propagationPolicy } });
    } catch (error) {
      if (!isNotFound(error)) messages.push(messageOf(error));
    }
  }
  return messages;
}

/** The three versions of an object that exists: in the old manifest, in the new one, and in the cluster. */
type Versions = readonly [original: KubeObject, target: KubeObject, live: KubeObject];

/** A request that changes an object, and the prefix for its error message. */
interface Edit {
  readonly method: 'PUT' | 'PATCH';
  readonly body: unknown;
  readonly contentType?: string;
  readonly context: string;
}

function planEdit(versions: Versions, { forcesReplace, isThreeWay }: UpdateOptions): Edit {
  const [original, target, live] = versions;
  if (forcesReplace) {
    const metadata = { ...target.metadata, resourceVersion: target.metadata.resourceVersion || live.metadata.resourceVersion };
    return { method: 'PUT', body: { ...target, metadata }, context: 'failed to replace object' };
  }
  const context = `cannot patch "${target.metadata.name}" with kind ${target.kind}`;
  const patch = (contentType: string, body: unknown): Edit => ({ method: 'PATCH', body, contentType, context });
  const kind = kindOf(target.apiVersion, target.kind);
  if (!kind) return patch(PATCH_TYPES.merge, isThreeWay ? createThreeWayMergePatch(...versions) : createMergePatch(original, target));
  try {
    const documents = versions as unknown as [JsonObject, JsonObject, JsonObject];
    return patch(PATCH_TYPES.strategic, createThreeWayStrategicPatch(...documents, fieldSchemaOf(kind)));
  } catch (error) {
    throw new HelmError(`failed to create patch: ${errorMessage(error)}`, { cause: error });
  }
}

/** Applies, patches or replaces one existing object. Like `deleteResources`, it returns a list of error messages, which is empty on success. */
async function editResource(session: Session, target: Resource, versions: Versions, options: UpdateOptions): Promise<string[]> {
  try {
    if (options.isServerSide) {
      if (options.adoptsClientSideFields) await adoptClientSideFields(session, target);
      await applyResource(session, target, options.forcesConflicts ?? false);
    } else {
      const { method, body, contentType, context } = planEdit(versions, options);
      if (!deepEqual(body, {})) await withContext(context, () => write(session, method, objectPath(target), body, contentType));
    }
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}

/** Deletes an object that the release no longer has, unless it's marked to be kept. Returns a list of error messages. */
async function pruneResource(session: Session, resource: Resource): Promise<string[]> {
  const { kind, metadata } = resource.object;
  const messages = await getLive(session, resource).then(
    (live) => (live && live.metadata.annotations?.[RESOURCE_POLICY] !== 'keep' ? deleteResources(session, [resource]) : []),
    (error: unknown) => [messageOf(error)],
  );
  const what = `namespace=${metadata.namespace ?? ''}, name=${metadata.name}, kind=${kind}`;
  return messages.map((message) => `failed to delete resource ${what}: ${message}`);
}

function unownedWarning({ object: { kind, metadata } }: Resource): string {
  const message = 'resource exists on cluster but not in original release, using cluster state as baseline';
  return logLine('WARN', message, { namespace: metadata.namespace ?? '', name: metadata.name, kind });
}

/**
 * Applies the difference between two manifests to the cluster. If an update is rejected, the remaining objects are still updated, but none
 * is deleted. Throws HelmError.
 */
export async function updateResources(
  session: Session,
  originals: readonly Resource[],
  targets: readonly Resource[],
  options: UpdateOptions,
): Promise<void> {
  checkOptions(options, 'update');
  if (options.isServerSide && options.forcesReplace)
    throw new HelmError('invalid operation: cannot use server-side apply and force replace together');
  const owned = new Map(originals.map((resource) => [resourceKey(resource), resource.object]));
  const rejections: string[] = [];
  for (const target of targets) {
    const original = owned.get(resourceKey(target));
    const live = await withContext('could not get information about the resource', () => getLive(session, target));
    if (live) {
      if (!original) await session.err(unownedWarning(target));
      rejections.push(...(await editResource(session, target, [original ?? live, target.object, live], options)));
    } else {
      options.created?.push(target);
      await withContext('failed to create resource', () => createResource(session, target, options));
    }
  }
  const wanted = new Set(targets.map(resourceKey));
  const dropped = rejections.length > 0 ? [] : originals.filter((resource) => !wanted.has(resourceKey(resource)));
  for (const resource of dropped) rejections.push(...(await pruneResource(session, resource)));
  if (rejections.length > 0) throw new HelmError(rejections.join(' && '));
}
