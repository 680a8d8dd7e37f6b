/** serviceaccounts/token (TokenRequest): signs a token for a service account, bound to a pod, secret or node if asked. */
import { kindByGroupKind, storageKey, type Kind, type Pod } from '#api';
import { badRequest, conflict, formatGroupVersionKind, formatTime, invalid, invalidObject, notFound, type KubeObject } from '#apimachinery';
import { signToken } from '#client';
import { randomUid } from '#host';
import type { BoundReference, ServiceAccountClaims } from '../authentication/service-account-token.ts';
import type { Core, Exchange, ObjectReply } from '../core.ts';
import { fieldWriteOf, recordManagedFields } from '../registry/write-context.ts';
import { unstoredKind } from '../reviews/kinds.ts';
import { readPosted } from './posted.ts';

const EXPIRATION_MIN_SECONDS = 600;
const EXPIRATION_DEFAULT_SECONDS = 3600;
/**
 * The token lifetime that projected volumes request. A token with exactly this lifetime is extended to a year, for clients that never
 * reload it, and the requested expiration goes into its `warnafter` claim.
 */
const EXTENDED_FOR_SECONDS = 3607;
const EXTENDED_SECONDS = 365 * 24 * 3600;

interface BoundObjectRef {
  kind?: string;
  apiVersion?: string;
  name?: string;
  uid?: string;
}
type TokenRequest = KubeObject & {
  spec: { audiences?: string[] | null; expirationSeconds?: number; boundObjectRef?: BoundObjectRef | null };
  status?: object;
};

const tokenRequestKind: Kind = {
  ...unstoredKind('authentication.k8s.io', 'TokenRequest', 'Namespaced'),
  strategy: {
    setDefaults(request) {
      const { spec } = request as TokenRequest;
      spec.expirationSeconds ??= EXPIRATION_DEFAULT_SECONDS;
      // Webhooks get null for these fields if they're empty.
      spec.boundObjectRef ??= null;
      if (!spec.audiences?.length) spec.audiences = null;
    },
  },
};

async function readStored(core: Core, kindName: string, namespace: string, name: string): Promise<KubeObject | undefined> {
  const kind = kindByGroupKind('', kindName);
  return kind && (await core.store.get(kind, storageKey(kind, name, namespace)))?.object;
}

/** Reads a Node from the watch cache, or from etcd if it isn't cached, as kube-apiserver does. */
async function readNode(core: Core, name: string): Promise<KubeObject | undefined> {
  const kind = kindByGroupKind('', 'Node')!;
  return core.caches.of(kind).get(storageKey(kind, name, ''))?.object ?? readStored(core, 'Node', '', name);
}

function checkUid(object: KubeObject, reference: BoundObjectRef): BoundReference {
  const { name, uid = '' } = object.metadata;
  if (reference.uid && reference.uid !== uid) {
    const detail = `the UID in the bound object reference (${reference.uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    throw conflict({ group: '', resource: `${(reference.kind ?? '').toLowerCase()}s` }, name, detail);
  }
  return { name, uid };
}

/** Resolves boundObjectRef to the token's pod, secret or node claims. */
async function boundTo(
  core: Core,
  namespace: string,
  account: string,
  reference: BoundObjectRef | null | undefined,
): Promise<Pick<ServiceAccountClaims['kubernetes.io'], 'pod' | 'secret' | 'node'>> {
  if (!reference) return {};
  const { apiVersion = '', kind = '', name = '' } = reference;
  if (apiVersion.includes('/') || !['Pod', 'Secret', 'Node'].includes(kind))
    throw badRequest(`cannot bind token to object of type ${formatGroupVersionKind(apiVersion, kind)}`);
  const object = await readStored(core, kind, kind === 'Node' ? '' : namespace, name);
  if (!object) throw notFound({ group: '', resource: `${kind.toLowerCase()}s` }, name);
  const bound = checkUid(object, reference);
  if (kind === 'Secret') return { secret: bound };
  if (kind === 'Node') return { node: bound };
  const pod = object as Pod;
  if ((pod.spec?.serviceAccountName ?? '') !== account)
    throw badRequest(`cannot bind token for serviceaccount "${account}" to pod running with different serviceaccount name.`);
  const node = pod.spec?.nodeName ? await readNode(core, pod.spec.nodeName) : undefined;
  return { ...(node && { node: { name: node.metadata.name, uid: node.metadata.uid ?? '' } }), pod: bound };
}

function checkExpiration(seconds: number): void {
  const fail = (detail: string): Error => invalidObject(tokenRequestKind, '', [invalid('spec.expirationSeconds', seconds, detail)]);
  if (seconds < EXPIRATION_MIN_SECONDS) throw fail('may not specify a duration less than 10 minutes');
  if (seconds > 2 ** 32) throw fail('may not specify a duration larger than 2^32 seconds');
}

/** Serves POST of a TokenRequest. */
export async function serveToken(core: Core, exchange: Exchange, kind: Kind): Promise<ObjectReply> {
  const { namespace, name } = exchange.info;
  const { config, nowMs } = { config: core.config, nowMs: exchange.nowMs };
  const { object: request, context, admit } = await readPosted<TokenRequest>(core, exchange, kind, tokenRequestKind);
  const write = fieldWriteOf(tokenRequestKind, { name: 'token', kind: 'TokenRequest', verbs: ['create'] }, context);
  const { metadata } = request;
  const spec = Object.fromEntries(Object.entries(request.spec).filter(([, value]) => value !== null));
  recordManagedFields(tokenRequestKind, undefined, { ...request, spec } as TokenRequest, write);
  if (metadata.name && metadata.name !== name)
    throw invalidObject(tokenRequestKind, name, [
      invalid('metadata.name', metadata.name, 'must match the service account name if specified'),
    ]);
  // Read both at once, so that etcd confirms the reads in one quorum round trip. `allSettled` lets an error about the account be reported
  // first.
  const [account, [binding]] = await Promise.all([
    readStored(core, 'ServiceAccount', namespace, name),
    Promise.allSettled([boundTo(core, namespace, name, request.spec?.boundObjectRef)]),
  ]);
  if (!account) throw notFound({ group: '', resource: 'serviceaccounts' }, name);
  if (config.release.has('TokenRequestServiceAccountUIDValidation')) matchUid(metadata, account.metadata);
  const seconds = request.spec.expirationSeconds!;
  checkExpiration(seconds);
  const namesAudiences = Boolean(request.spec.audiences?.length);
  const audiences = namesAudiences ? request.spec.audiences! : [...config.audiences];
  request.spec.audiences = audiences;
  metadata.name = name;
  await admit();
  if (!config.signingKey) throw badRequest('this server has no key to sign tokens with');
  if (binding.status === 'rejected') throw binding.reason;
  const bound = binding.value;
  const nowSeconds = Math.floor(nowMs / 1000);
  const isExtended = bound.pod !== undefined && seconds === EXTENDED_FOR_SECONDS && !namesAudiences;
  const claims: ServiceAccountClaims = {
    aud: audiences,
    exp: nowSeconds + (isExtended ? EXTENDED_SECONDS : seconds),
    iat: nowSeconds,
    iss: config.issuers[0] ?? '',
    jti: randomUid(core.random),
    'kubernetes.io': {
      namespace,
      ...bound,
      serviceaccount: { name, uid: account.metadata.uid ?? '' },
      ...(isExtended && { warnafter: nowSeconds + seconds }),
    },
    nbf: nowSeconds,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
  const object = {
    kind: request.kind,
    apiVersion: request.apiVersion,
    metadata: Object.assign({ name, namespace }, metadata, { name, creationTimestamp: formatTime(nowMs) }),
    spec: { audiences, expirationSeconds: seconds, boundObjectRef: request.spec.boundObjectRef },
    status: { token: signToken(core.crypto, config.signingKey, claims), expirationTimestamp: formatTime((nowSeconds + seconds) * 1000) },
  };
  return { status: 201, object };
}

/** Checks the UID in a TokenRequest, if it has one, so that no token is issued for a recreated service account of the same name. */
function matchUid(request: TokenRequest['metadata'], { name, uid }: TokenRequest['metadata']): void {
  request.uid ||= uid;
  if (request.uid === uid) return;
  const detail = `the UID in the token request (${request.uid}) does not match the UID of the service account (${uid})`;
  throw conflict({ group: 'authentication.k8s.io', resource: 'TokenRequest' }, name, detail);
}
