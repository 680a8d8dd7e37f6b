/**
 * Service account tokens are JWTs signed with ES256 or RS256. Each is bound to a service account, and optionally to a pod, Secret or node.
 * It's valid until it expires or a bound object disappears from the watch cache.
 */
import { kindByGroupKind, storageKey } from '#api';
import { isRsa, type Crypto } from '#host';
import { decodeBase64Url } from '#stdlib';
import type { User } from './user.ts';
import type { WatchCaches } from '../watch-cache/caches.ts';

/** An object that a token is bound to. */
export interface BoundReference {
  readonly name: string;
  readonly uid: string;
}
/** The claims of a token. Times are seconds since 1970. */
export interface ServiceAccountClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly node?: BoundReference;
    readonly pod?: BoundReference;
    readonly secret?: BoundReference;
    readonly serviceaccount: BoundReference;
  };
  readonly nbf: number;
  readonly sub: string;
}

/** Returns the claims if the signature is valid. It doesn't check expiration. */
function verifyToken(crypto: Crypto, keys: readonly Uint8Array[], token: string): ServiceAccountClaims | undefined {
  const [head, payload, signature, more] = token.split('.');
  if (!head || !payload || !signature || more !== undefined) return undefined;
  const bytes = decodeBase64Url(signature);
  if (!bytes) return undefined;
  const message = new TextEncoder().encode(`${head}.${payload}`);
  if (!keys.some((key) => (isRsa(key) || bytes.length === 64) && crypto.verify(key, bytes, message))) return undefined;
  const decoded = decodeBase64Url(payload);
  return decoded && (JSON.parse(new TextDecoder().decode(decoded)) as ServiceAccountClaims);
}

/** The most verified tokens to cache. The cache avoids a signature check on every request. */
const VERIFIED_TOKENS_MAX = 1024;

/** Returns the claims if the signature is valid. */
export type TokenVerifier = (token: string) => ServiceAccountClaims | undefined;

export function createTokenVerifier(crypto: Crypto, keys: readonly Uint8Array[]): TokenVerifier {
  const verified = new Map<string, ServiceAccountClaims>();
  return (token) => {
    const known = verified.get(token);
    if (known) return known;
    const claims = verifyToken(crypto, keys, token);
    if (!claims) return undefined;
    if (verified.size >= VERIFIED_TOKENS_MAX) verified.clear();
    verified.set(token, claims);
    return claims;
  };
}

export interface TokenContext {
  readonly verify: TokenVerifier;
  readonly issuers: readonly string[];
  readonly caches: WatchCaches;
  readonly nowMs: number;
}

function isAlive(caches: WatchCaches, kindName: string, namespace: string, reference: BoundReference): boolean {
  const kind = kindByGroupKind('', kindName);
  const version = kind && caches.of(kind).get(storageKey(kind, reference.name, namespace));
  return version !== undefined && version.trimmed.metadata.uid === reference.uid;
}

/** Returns the claims if the token is currently valid for one of the audiences. */
export function checkToken(context: TokenContext, token: string, audiences: readonly string[]): ServiceAccountClaims | undefined {
  const claims = context.verify(token);
  if (!claims || !context.issuers.includes(claims.iss)) return undefined;
  const seconds = context.nowMs / 1000;
  if (seconds >= claims.exp || seconds < claims.nbf) return undefined;
  if (!audiences.some((audience) => claims.aud.includes(audience))) return undefined;
  const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  if (!isAlive(context.caches, 'ServiceAccount', namespace, serviceaccount)) return undefined;
  if (pod && !isAlive(context.caches, 'Pod', namespace, pod)) return undefined;
  if (secret && !isAlive(context.caches, 'Secret', namespace, secret)) return undefined;
  if (node && !pod && !isAlive(context.caches, 'Node', '', node)) return undefined;
  return claims;
}

export function serviceAccountUser(claims: ServiceAccountClaims): User {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  const extra: Record<string, string[]> = { 'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`] };
  if (node) {
    extra['authentication.kubernetes.io/node-name'] = [node.name];
    extra['authentication.kubernetes.io/node-uid'] = [node.uid];
  }
  if (pod) {
    extra['authentication.kubernetes.io/pod-name'] = [pod.name];
    extra['authentication.kubernetes.io/pod-uid'] = [pod.uid];
  }
  return {
    name: `system:serviceaccount:${namespace}:${serviceaccount.name}`,
    uid: serviceaccount.uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
    extra,
  };
}
