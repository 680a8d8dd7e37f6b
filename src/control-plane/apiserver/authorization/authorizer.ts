/** Runs the authorizers in --authorization-mode until one allows the request. The group system:masters bypasses them. */
import type { Release } from '#releases';
import type { WatchCaches } from '../watch-cache/caches.ts';
import type { Attributes, Decision } from './attributes.ts';
import { createNodeAuthorizer } from './node.ts';
import type { RbacRules } from './rbac.ts';

export interface Authorizer {
  authorize(attributes: Attributes): Decision;
}

const known: readonly string[] = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

/** RBAC's `system:public-info-viewer` lets everyone read these. Here that holds even before the roles are cached, so that probes get answers. */
const alwaysAllowedPaths: readonly string[] = ['/healthz', '/readyz', '/livez'];

/**
 * Validates --authorization-mode, with kube-apiserver's messages. `files` has the paths of the ABAC policy and the webhook configuration.
 */
export function authorizationModeErrors(modes: readonly string[], files: { readonly ABAC: string; readonly Webhook: string }): string[] {
  const about = (mode: string): string[] => {
    if (!known.includes(mode)) return [`authorization-mode ${JSON.stringify(mode)} is not a valid mode`];
    if (mode !== 'ABAC' && mode !== 'Webhook') return [];
    const file = mode === 'ABAC' ? 'policy' : 'config';
    return [
      files[mode]
        ? `authorization-mode ${mode} is not supported in this lab`
        : `authorization-mode ${mode}'s authorization ${file} file not passed`,
    ];
  };
  const isRepeated = new Set(modes).size < modes.length;
  const shown = `[${modes.map((mode) => JSON.stringify(mode)).join(' ')}]`;
  return [...modes.flatMap(about), ...(isRepeated ? [`authorization-mode ${shown} has mode specified more than once`] : [])];
}

/** The authorizer of the given modes (Node, RBAC, AlwaysAllow, AlwaysDeny). Throws an Error for a mode that is unknown. */
export function createAuthorizer(modes: readonly string[], caches: WatchCaches, rbac: RbacRules, release: Release): Authorizer {
  const node = createNodeAuthorizer(caches, release);
  const authorizers = modes.map((mode): ((attributes: Attributes) => Decision | undefined) => {
    if (mode === 'Node') return node;
    if (mode === 'RBAC') return (attributes) => rbac.authorize(attributes);
    if (mode === 'AlwaysAllow') return () => ({ allowed: true, reason: '' });
    if (mode === 'AlwaysDeny') return () => undefined;
    throw new Error(`unknown authorization mode ${mode} specified`);
  });
  return {
    authorize(attributes) {
      if (attributes.user.groups.includes('system:masters')) return { allowed: true, reason: '' };
      if (!attributes.isResource && modes.includes('RBAC') && alwaysAllowedPaths.includes(attributes.path))
        return { allowed: true, reason: '' };
      const reasons: string[] = [];
      for (const authorize of authorizers) {
        const decision = authorize(attributes);
        if (decision?.allowed) return decision;
        if (decision?.reason) reasons.push(decision.reason);
      }
      return { allowed: false, reason: reasons.join('\n') };
    },
  };
}
