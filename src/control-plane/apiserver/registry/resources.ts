/** Routes REST verbs on collections, objects and subresources to their handlers. */
import { storageKey, type Kind, type Subresource, type Verb } from '#api';
import { badRequest, isNotFound, methodNotSupported, notFound, resourceNotServed, type KubeObject } from '#apimachinery';
import type { HttpAnswer } from '#host';
import { decodeBody } from '../chain/3-decoding.ts';
import { readWriteContext } from './write-options.ts';
import { objectReply, type Core, type Exchange, type ObjectReply } from '../core.ts';
import { negotiate, type OutputMedia, withEncoder } from '../media-types.ts';
import { createObject } from './create.ts';
import { readDeleteOptions, type DeleteOptions } from './delete-options.ts';
import { deleteObject } from './delete.ts';
import { parseResourceVersion } from './list-options.ts';
import { listObjects, type ListResult } from './list.ts';
import { patchObject } from './patch.ts';
import { updateObject } from './update.ts';
import { watchObjects } from './watch.ts';
import { requestContext } from './write-context.ts';
import { eventRenderer, includeObjectOf, renderList, renderObject } from '../render.ts';
import { draftOf } from '../store/codec.ts';
import { serveComponentStatuses } from './component-statuses.ts';
import { serveReview } from '../reviews/index.ts';
import { serveSubresource } from '../subresources/index.ts';

const objectForms: readonly OutputMedia['as'][] = ['Table', 'PartialObjectMetadata'];
const listForms: readonly OutputMedia['as'][] = ['Table', 'PartialObjectMetadataList'];
const watchForms: readonly OutputMedia['as'][] = ['Table', 'PartialObjectMetadata'];

function formsOf(verb: string): readonly OutputMedia['as'][] {
  if (verb === 'list' || verb === 'deletecollection') return listForms;
  return verb === 'watch' ? watchForms : objectForms;
}

/** Reads one object from the cache if the request's resourceVersion allows that, and otherwise from etcd. Throws 404. */
async function readObject(core: Core, exchange: Exchange, kind: Kind): Promise<ObjectReply> {
  const { name, namespace, query } = exchange.info;
  const key = storageKey(kind, name, namespace);
  const minRevision = parseResourceVersion(query.get('resourceVersion') ?? '', false);
  const usesCache = Boolean(query.get('resourceVersion')) && !core.caches.of(kind).refusal;
  if (usesCache && minRevision > 0) await core.caches.of(kind).waitFor(minRevision);
  if (usesCache && query.get('resourceVersion') === '0') {
    const version = core.caches.of(kind).get(key);
    if (version) return objectReply(200, version.object as KubeObject, kind, version.json());
  }
  const stored = await core.store.get(kind, key);
  if (!stored) throw notFound({ group: kind.group, resource: kind.plural }, name);
  return objectReply(200, stored.object, kind, core.store.jsonOf(stored.object));
}

async function replaceObject(core: Core, exchange: Exchange, kind: Kind, subresource: Subresource | undefined): Promise<ObjectReply> {
  const { name, namespace } = exchange.info;
  const context = readWriteContext(exchange, 'UpdateOptions');
  const body = await decodeBody(exchange, kind, context.fieldValidation);
  if (!body.metadata.name) throw badRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`);
  if (body.metadata.name !== name)
    throw badRequest(`the name of the object (${body.metadata.name}) does not match the name on the URL (${name})`);
  if (namespace && body.metadata.namespace && body.metadata.namespace !== namespace && kind.scope === 'Namespaced') {
    throw badRequest(`the namespace of the object (${body.metadata.namespace}) does not match the namespace on the request (${namespace})`);
  }
  const mayCreate = !subresource && kind.strategy.allowCreateOnUpdate === true;
  const request = { kind, namespace, name, mayCreate, isPut: true, ...(subresource && { subresource }), make: () => draftOf(body) };
  const { object, created } = await updateObject(core, request, context);
  return objectReply(created ? 201 : 200, object, kind, core.store.jsonOf(object));
}

/** The concurrency of deletecollection. */
const DELETE_WORKERS = 4;

async function deleteCollection(core: Core, exchange: Exchange, kind: Kind): Promise<ListResult> {
  const options: DeleteOptions = await readDeleteOptions(exchange);
  const list = await listObjects(core, exchange, kind);
  const context = requestContext(exchange, options.dryRun);
  const waiting = [...list.items];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const { name, namespace = '' } = next.object.metadata;
      try {
        await deleteObject(core, kind, namespace, name, options, context, '');
      } catch (error) {
        // It's fine if the object has already been deleted.
        if (!isNotFound(error)) throw error;
      }
    }
  };
  await Promise.all(Array.from({ length: DELETE_WORKERS }, work));
  return list;
}

async function serveVerb(
  core: Core,
  exchange: Exchange,
  kind: Kind,
  subresource: Subresource | undefined,
): Promise<ObjectReply | ListResult> {
  const { info } = exchange;
  switch (info.verb) {
    case 'get':
      return readObject(core, exchange, kind);
    case 'list':
      return listObjects(core, exchange, kind);
    case 'create': {
      const context = readWriteContext(exchange, 'CreateOptions');
      if (kind.ownSchema) await core.served.readyForCreation(kind);
      const body = await decodeBody(exchange, kind, context.fieldValidation);
      const object = await createObject(core, kind, info.namespace, body, context);
      return objectReply(201, object, kind, core.store.jsonOf(object));
    }
    case 'update':
      return replaceObject(core, exchange, kind, subresource);
    case 'patch': {
      const { object, created } = await patchObject(core, exchange, kind, subresource);
      return objectReply(created ? 201 : 200, object, kind, core.store.jsonOf(object));
    }
    case 'delete': {
      const options = await readDeleteOptions(exchange);
      const context = requestContext(exchange, options.dryRun);
      const { object, isGone } = await deleteObject(core, kind, info.namespace, info.name, options, context);
      return objectReply(!isGone && options.orphanDependents === false ? 202 : 200, object as KubeObject, kind);
    }
    case 'deletecollection':
      return deleteCollection(core, exchange, kind);
    default:
      throw methodNotSupported();
  }
}

/** Whether any kind is served under a group and version. */
export function isServedGroupVersion(core: Core, group: string, version: string): boolean {
  return core.served.all.some((kind) => kind.group === group && kind.version === version);
}

function findKind(core: Core, exchange: Exchange): { kind: Kind; subresource: Subresource | undefined } {
  const { group, version, resource, subresource: name, verb, namespace } = exchange.info;
  const kind = core.served.at(group, version, resource);
  if (!kind) throw resourceNotServed();
  if (kind.scope === 'Cluster' && namespace && kind.plural !== 'namespaces') throw resourceNotServed();
  // Only list and watch can omit the namespace for a namespaced kind.
  if (kind.scope === 'Namespaced' && !namespace && !['list', 'watch'].includes(verb))
    throw exchange.info.name ? resourceNotServed() : methodNotSupported();
  if (!name) return { kind, subresource: undefined };
  const subresource = kind.subresources.find((each) => each.name === name);
  if (!subresource) throw resourceNotServed();
  return { kind, subresource };
}

/** Serves a resource request that authentication and authorization have let through. Throws StatusError. */
export async function serveResource(core: Core, exchange: Exchange): Promise<HttpAnswer> {
  const { info, headers } = exchange;
  const { kind, subresource } = findKind(core, exchange);
  if (subresource && !(subresource.strategy && info.verb !== 'create')) {
    const special = await serveSubresource(core, exchange, kind, subresource);
    if ('headers' in special) return special;
    return renderObject(special, await withEncoder(core.load, negotiate(headers, info.query, objectForms, !kind.ownSchema)), exchange);
  }
  const verbs: readonly Verb[] = subresource ? subresource.verbs : kind.verbs;
  const isOnObject = info.method !== 'POST' || !exchange.info.name;
  if (!verbs.includes(info.verb as Verb) || !isOnObject) throw methodNotSupported();
  if ((info.verb === 'update' || info.verb === 'patch') && !info.name) throw methodNotSupported();
  if (kind.deprecation) exchange.warnings.add(kind.deprecation);
  const hasProtobuf = !kind.ownSchema && info.verb !== 'watch';
  const media = await withEncoder(core.load, negotiate(headers, info.query, formsOf(info.verb), hasProtobuf));
  // Reject an invalid includeObject before the request has any effect.
  if (media.as === 'Table') includeObjectOf(info.query);
  if (kind.kind === 'ComponentStatus' && !kind.storagePrefix) {
    const reply = await serveComponentStatuses(core, exchange, kind);
    return 'items' in reply ? renderList(reply, media, exchange) : renderObject(reply, media, exchange);
  }
  if (!kind.storagePrefix) return renderObject(await serveReview(core, exchange, kind), media, exchange);
  if (info.verb === 'watch')
    return watchObjects(
      core,
      exchange,
      kind,
      eventRenderer(kind, media, exchange, () => core.clock.wallMs()),
    );
  const reply = await serveVerb(core, exchange, kind, subresource);
  if ('items' in reply) core.work?.listed(reply.items.length);
  else if (info.verb !== 'get') exchange.wrote?.(reply.object as KubeObject);
  return 'items' in reply ? renderList(reply, media, exchange) : renderObject(reply, media, exchange);
}
