/** Creates, patches and deletes a release's objects (pkg/kube/client.go). Unlike Helm, it sends one request at a time. */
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

/** A quota's admission check can conflict with another write, and then succeeds on a later try. */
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

function createPatch(original: KubeObject, target: KubeObject, live: KubeObject, isThreeWay = false): { patch: unknown; type: string } {
  const kind = kindOf(target.apiVersion, target.kind);
  if (!kind) {
    const patch = isThreeWay ? createThreeWayMergePatch(original, target, live) : createMergePatch(original, target);
    return { patch, type: PATCH_TYPES.merge };
  }
  try {
    const versions = [original, target, live] as unknown as [JsonObject, JsonObject, JsonObject];
    return { patch: createThreeWayStrategicPatch(...versions, fieldSchemaOf(kind)), type: PATCH_TYPES.strategic };
  } catch (error) {
    throw new HelmError(`failed to create patch: ${errorMessage(error)}`, { cause: error });
  }
}

async function updateResource(
  session: Session,
  original: Resource,
  target: Resource,
  live: KubeObject,
  options: UpdateOptions,
): Promise<void> {
  const { object } = target;
  if (options.isForced) {
    const body = { ...object, metadata: { resourceVersion: live.metadata.resourceVersion, ...object.metadata } };
    await withContext('failed to replace object', () => write(session, 'PUT', objectPath(target), body));
    return;
  }
  const { patch, type } = createPatch(original.object, object, live, options.isThreeWay);
  if (deepEqual(patch, {})) return;
  const context = `cannot patch "${object.metadata.name}" with kind ${object.kind}`;
  await withContext(context, () => write(session, 'PATCH', objectPath(target), patch, type));
}

/** An object that can't be deleted doesn't fail the update. Helm only logs that with --debug, while the lab always warns. */
async function prune(session: Session, resource: Resource): Promise<void> {
  const messages = await getLive(session, resource).then(
    (live) => (live && live.metadata.annotations?.[RESOURCE_POLICY] !== 'keep' ? deleteResources(session, [resource]) : []),
    (error: unknown) => [messageOf(error)],
  );
  for (const message of messages) await session.err(`WARNING: failed to delete "${resource.object.metadata.name}": ${message}\n`);
}

/** Moves the cluster from one manifest to another: it creates what's missing, patches what exists, and deletes what was removed. */
export async function updateResources(
  session: Session,
  originals: readonly Resource[],
  targets: readonly Resource[],
  options: UpdateOptions,
): Promise<void> {
  const originalByKey = new Map(originals.map((resource) => [resourceKey(resource), resource]));
  const messages: string[] = [];
  for (const target of targets) {
    const live = await withContext('could not get information about the resource', () => getLive(session, target));
    if (!live) {
      options.created?.push(target);
      await withContext('failed to create resource', () => createResource(session, target));
      continue;
    }
    const original = originalByKey.get(resourceKey(target));
    if (!original) throw new HelmError(`no ${target.api.kind} with the name "${target.object.metadata.name}" found`);
    await updateResource(session, original, target, live, options).catch((error: unknown) => messages.push(messageOf(error)));
  }
  if (messages.length > 0) throw new HelmError(messages.join(' && '));
  const kept = new Set(targets.map(resourceKey));
  for (const original of originals) if (!kept.has(resourceKey(original))) await prune(session, original);
}
