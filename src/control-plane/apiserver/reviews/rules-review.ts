/** SelfSubjectRulesReview: what a user may do in a namespace, as rules (kubectl auth can-i --list). */
import { badRequest } from '#apimachinery';
import { missingRolesMessage } from '../authorization/rbac.ts';
import type { Core, Exchange } from '../core.ts';
import { unstoredMetadata } from '../unstored-metadata.ts';

interface RulesReview {
  kind: string;
  apiVersion: string;
  metadata: Record<string, unknown>;
  spec?: unknown;
  status?: unknown;
}

/** Returns the review with the user's rules in its status. Throws 400 if the review names no namespace. */
export function rulesReview(core: Core, exchange: Exchange, review: RulesReview): RulesReview {
  const namespace = ((review.spec ?? {}) as { namespace?: string }).namespace ?? '';
  if (!namespace) throw badRequest('no namespace on request');
  const resourceRules: object[] = [];
  const nonResourceRules: object[] = [];
  const isMaster = exchange.user.groups.includes('system:masters');
  if (isMaster) {
    resourceRules.push({ verbs: ['*'], apiGroups: ['*'], resources: ['*'] });
    nonResourceRules.push({ verbs: ['*'], nonResourceURLs: ['*'] });
  }
  core.rules.visit(exchange.user, namespace, ({ rule }) => {
    if (rule.resources?.length) {
      const names = rule.resourceNames?.length ? { resourceNames: rule.resourceNames } : {};
      resourceRules.push({ verbs: rule.verbs, apiGroups: rule.apiGroups ?? [], resources: rule.resources, ...names });
    }
    if (rule.nonResourceURLs?.length) nonResourceRules.push({ verbs: rule.verbs, nonResourceURLs: rule.nonResourceURLs });
    return false;
  });
  const evaluationError = missingRolesMessage(core.rules.danglingBindings(exchange.user, namespace));
  const status = { resourceRules, nonResourceRules, incomplete: false, ...(evaluationError && { evaluationError }) };
  return { ...review, metadata: unstoredMetadata(core), spec: {}, status };
}
