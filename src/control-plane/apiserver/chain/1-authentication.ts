/**
 * Stage 1, authentication. It tries a client certificate, the front proxy, then static, service account and bootstrap tokens. A request
 * without credentials is anonymous, and one with invalid credentials gets 401.
 */
import { failure, unauthorized } from '#apimachinery';
import { certificateProblems } from '#client';
import { header, type HeaderPairs, type Peer } from '#host';
import { bootstrapTokenUser } from '../authentication/bootstrap-token.ts';
import { bridgeIdentityOf, maySendLabHeaders, trustedLeaf } from '../authentication/bridge.ts';
import { userOfCertificate } from '../authentication/client-certificate.ts';
import { withImpliedGroups } from '../authentication/impersonation.ts';
import { LEGACY_ISSUER, legacyTokenUser } from '../authentication/legacy-token.ts';
import { checkToken, serviceAccountUser, whyUnsigned } from '../authentication/service-account-token.ts';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';

const refusal = (reason: string | undefined): { problems: string[] } => ({
  problems: reason === undefined ? ['invalid bearer token'] : ['invalid bearer token', reason],
});

/** Returns a bearer token's user and matching audiences, or the reasons why it's invalid. TokenReview uses this too. */
export function userOfToken(
  core: Core,
  token: string,
  audiences: readonly string[],
  nowMs: number,
): { user: User; audiences: readonly string[] } | { problems: readonly string[] } {
  const { config, caches } = core;
  const known = config.staticTokens.find((entry) => entry.token === token);
  if (known) return { user: { name: known.user, uid: known.uid, groups: known.groups }, audiences };
  const claims = checkToken({ verify: core.verifyToken, issuers: config.issuers, caches, nowMs }, token, audiences);
  if (typeof claims === 'string') return refusal(claims);
  if (claims) return { user: serviceAccountUser(claims), audiences: audiences.filter((audience) => claims.aud.includes(audience)) };
  const holder = legacyTokenUser(core.verifyToken, caches, token);
  if (typeof holder === 'string') return refusal(holder);
  if (holder) return { user: holder, audiences: audiences.filter((audience) => config.audiences.includes(audience)) };
  const bootstrap = config.bootstrapTokens ? bootstrapTokenUser(caches, token, nowMs) : undefined;
  if (bootstrap) return { user: bootstrap, audiences };
  return refusal(whyUnsigned(core.crypto, config.verificationKeys, [...config.issuers, LEGACY_ISSUER], token));
}

function bearerToken(headers: HeaderPairs): string {
  const value = header(headers, 'authorization') ?? '';
  const [scheme = '', token = ''] = value.trim().split(/\s+/);
  return scheme.toLowerCase() === 'bearer' ? token : '';
}

function withGroup({ name, uid, groups, extra }: User, group: string): User {
  return { name, uid, groups: groups.includes(group) ? groups : [...groups, group], extra };
}

/** Returns the user of the request's own credentials, ignoring the X-Bridge-Identity header. Throws 401. */
export function directUser(core: Core, headers: HeaderPairs, peer: Peer | undefined, nowMs: number): User {
  const certified = userOfCertificate(peer?.certificate, core.config, headers, core.crypto);
  if (certified) return withGroup(certified, 'system:authenticated');
  const token = bearerToken(headers);
  const found = token ? userOfToken(core, token, core.config.audiences, nowMs) : { problems: [] };
  if ('user' in found) return withGroup(found.user, 'system:authenticated');
  // An expired or untrusted certificate is rejected, not treated as anonymous.
  const problems = [...certificateProblems(peer?.certificateProblem, core.config.requestHeaderCas.length > 0), ...found.problems];
  if (problems.length > 0) core.failures.unauthenticated(problems);
  if (problems.length > 0 || !core.config.anonymous) throw unauthorized();
  return withGroup({ name: 'system:anonymous', groups: [] }, 'system:unauthenticated');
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
