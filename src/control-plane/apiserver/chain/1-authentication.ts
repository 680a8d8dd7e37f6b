/**
 * Stage 1, authentication. It tries a client certificate, the front proxy, then static, service account and bootstrap tokens. A request
 * without credentials is anonymous, and one with invalid credentials gets 401.
 */
import { failure, unauthorized } from '#apimachinery';
import { header, type HeaderPairs, type Peer } from '#host';
import { bootstrapTokenUser } from '../authentication/bootstrap-token.ts';
import { bridgeIdentityOf, maySendLabHeaders, trustedLeaf } from '../authentication/bridge.ts';
import { userOfCertificate } from '../authentication/client-certificate.ts';
import { withImpliedGroups } from '../authentication/impersonation.ts';
import { legacyTokenUser } from '../authentication/legacy-token.ts';
import { checkToken, serviceAccountUser } from '../authentication/service-account-token.ts';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';

/** Returns a bearer token's user and matching audiences, or undefined if it's invalid. TokenReview uses this too. */
export function userOfToken(
  core: Core,
  token: string,
  audiences: readonly string[],
  nowMs: number,
): { user: User; audiences: readonly string[] } | undefined {
  const { config, caches } = core;
  const known = config.staticTokens.find((entry) => entry.token === token);
  if (known) return { user: { name: known.user, uid: known.uid, groups: known.groups }, audiences };
  const claims = checkToken({ verify: core.verifyToken, issuers: config.issuers, caches, nowMs }, token, audiences);
  if (claims) return { user: serviceAccountUser(claims), audiences: audiences.filter((audience) => claims.aud.includes(audience)) };
  const holder = legacyTokenUser(core.verifyToken, caches, token);
  if (holder) return { user: holder, audiences: audiences.filter((audience) => config.audiences.includes(audience)) };
  const bootstrap = config.bootstrapTokens ? bootstrapTokenUser(caches, token, nowMs) : undefined;
  return bootstrap && { user: bootstrap, audiences };
}

function bearerToken(headers: HeaderPairs): string {
  const value = header(headers, 'authorization') ?? '';
  const [scheme = '', token = ''] = value.trim().split(/\s+/);
  return scheme.toLowerCase() === 'bearer' ? token : '';
}

function withGroup(user: User, group: string): User {
  return user.groups.includes(group) ? user : { ...user, groups: [...user.groups, group] };
}

/** Returns the user of the request's own credentials, ignoring the X-Bridge-Identity header. Throws 401. */
export function directUser(core: Core, headers: HeaderPairs, peer: Peer | undefined, nowMs: number): User {
  const certified = userOfCertificate(peer?.certificate, core.config, headers, core.crypto);
  if (certified) return withGroup(certified, 'system:authenticated');
  const token = bearerToken(headers);
  if (token) {
    const found = userOfToken(core, token, core.config.audiences, nowMs);
    if (!found) throw unauthorized();
    return withGroup(found.user, 'system:authenticated');
  }
  // An expired or untrusted certificate is rejected, not treated as anonymous.
  if (!core.config.anonymous || peer?.certificateProblem !== undefined) throw unauthorized();
  return { name: 'system:anonymous', groups: ['system:unauthenticated'] };
}

/** Returns the request's user. Throws 401, or 403 if the caller isn't allowed to act for a bridge client. */
export function authenticate(core: Core, headers: HeaderPairs, peer: Peer | undefined, nowMs: number): User {
  const caller = directUser(core, headers, peer, nowMs);
  const bridged = bridgeIdentityOf(headers);
  if (!bridged?.chain && !bridged?.user) return caller;
  if (!maySendLabHeaders(core, caller))
    throw failure(403, 'Forbidden', `User "${caller.name}" cannot act for a client of the lab's bridge: only a cluster administrator can`);
  const certificate = bridged.chain && trustedLeaf(core, bridged.chain, nowMs);
  const user = userOfCertificate(certificate, core.config, [], core.crypto) ?? bridged.user;
  if (user) return { ...user, ...withImpliedGroups(user.name, user.groups) };
  const credential: HeaderPairs = [['authorization', bridged.authorization ?? '']];
  if (!bearerToken(credential)) throw unauthorized();
  return directUser(core, credential, undefined, nowMs);
}
