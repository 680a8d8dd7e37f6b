/** Creates, patches and deletes a release's objects. Unlike Helm, it sends one request at a time. */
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
import { getLive, objectPath, RESOURCE_POLICY, resourceKey, type Resource } from './resources.ts';

/** How many times to try creating an object. A create can fail with a conflict when quota admission races with another write. */
const CREATE_ATTEMPTS_MAX = 5;

/** How `updateResources` changes an object that exists. */
export interface UpdateOptions {
  /** Replaces the object instead of patching it. */
  readonly isForced: boolean;
  /** Also compares a custom resource with the live object. By default, Helm only compares the two manifests. */
  readonly isThreeWay?: boolean;
  /** Receives each object that the update tries to create, so that the caller can clean up after a failure. */
  readonly created?: Resource[];
}

const write = (session: Session, method: string, path: string, body: unknown, contentType = 'application/json'): Promise<KubeObject> =>
  session.json<KubeObject>({ method, path, query: { fieldManager: 'helm' }, contentType, body: toJson(body, 0) });

async function createResource(session: Session, { api, object }: Resource): Promise<Resource> {
  const body = withoutResourceVersion(object);
  for (let attempt = 1; ; attempt++) {
    try {
      return { api, object: await write(session, 'POST', pathOf(api, object.metadata.namespace), body) };
    } catch (error) {
      if (!isConflict(error) || attempt === CREATE_ATTEMPTS_MAX) throw error;
    }
  }
}

/** Creates as many of the objects as it can, and returns them as the server stored them. Throws MultiError. */
export const createResources = (session: Session, resources: readonly Resource[]): Promise<Resource[]> =>
  performAll(resources, (resource) => createResource(session, resource));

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

function planEdit(versions: Versions, { isForced, isThreeWay }: UpdateOptions): Edit {
  const [original, target, live] = versions;
  if (isForced) {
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

/** Patches or replaces one existing object. Like `deleteResources`, it returns a list of error messages, which is empty on success. */
async function editResource(session: Session, path: string, versions: Versions, options: UpdateOptions): Promise<string[]> {
  try {
    const { method, body, contentType, context } = planEdit(versions, options);
    if (!deepEqual(body, {})) await withContext(context, () => write(session, method, path, body, contentType));
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}

/** Deletes an object that the release no longer has, unless it's marked to be kept. A failure is only a warning. */
async function pruneResource(session: Session, resource: Resource): Promise<void> {
  const messages = await getLive(session, resource).then(
    (live) => (live && live.metadata.annotations?.[RESOURCE_POLICY] !== 'keep' ? deleteResources(session, [resource]) : []),
    (error: unknown) => [messageOf(error)],
  );
  for (const message of messages) await session.err(`WARNING: failed to delete "${resource.object.metadata.name}": ${message}\n`);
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
  const owned = new Map(originals.map((resource) => [resourceKey(resource), resource.object]));
  const rejections: string[] = [];
  for (const target of targets) {
    const original = owned.get(resourceKey(target));
    const live = await withContext('could not get information about the resource', () => getLive(session, target));
    if (live && original) rejections.push(...(await editResource(session, objectPath(target), [original, target.object, live], options)));
    else if (live) throw new HelmError(`no ${target.api.kind} with the name "${target.object.metadata.name}" found`);
    else {
      options.created?.push(target);
      await withContext('failed to create resource', () => createResource(session, target));
    }
  }
  if (rejections.length > 0) throw new HelmError(rejections.join(' && '));
  const wanted = new Set(targets.map(resourceKey));
  for (const resource of originals) if (!wanted.has(resourceKey(resource))) await pruneResource(session, resource);
}
