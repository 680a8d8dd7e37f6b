/** Records an authorization for the Access scene, with the rules as this server saw them at that moment. */
import type { decisions } from '#contracts';
import type { Attributes, Decision } from './attributes.ts';
import type { BoundRule, RbacRules } from './rbac.ts';
import { missesOf } from './rules.ts';

const RULES_MAX = 40;

function considered({ rule, binding: { kind, metadata, roleRef } }: BoundRule, attributes: Attributes): decisions.ConsideredRule {
  const { name, namespace, labels } = metadata;
  return {
    binding: `${kind} ${name}`,
    role: `${roleRef.kind} ${roleRef.name}`,
    isDefault: labels?.['kubernetes.io/bootstrapping'] !== undefined,
    grants: {
      verb: rule.verbs,
      resource: rule.resources ?? rule.nonResourceURLs ?? [],
      group: rule.apiGroups ?? [],
      name: rule.resourceNames ?? [],
      namespace: namespace ? [namespace] : [],
    },
    misses: [...missesOf(rule, attributes), ...(namespace && namespace !== attributes.namespace ? (['namespace'] as const) : [])],
  };
}

/** Of equally near rules, one about the right resource is the likelier one to need a change. */
const distanceOf = ({ misses, isDefault }: decisions.ConsideredRule): number =>
  misses.length && misses.length + Number(isDefault) / 2 + Number(misses.includes('resource')) / 4;

export function recordOf(attributes: Attributes, { allowed, reason }: Decision, rbac: RbacRules): decisions.Authorization {
  const { user, verb, isResource, resource, subresource, path, group, name, namespace } = attributes;
  const rules = rbac
    .allOf(user)
    .filter(({ origin }) => !allowed || reason.endsWith(origin))
    .map((bound) => considered(bound, attributes))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  return {
    user: user.name,
    asked: { verb, resource: isResource ? [resource, subresource].filter(Boolean).join('/') : path, group, name, namespace },
    isAllowed: allowed,
    // If a rule matches a refused request, RBAC is turned off.
    rules: rules.slice(0, allowed ? 1 : rules[0]?.misses.length === 0 ? 0 : RULES_MAX),
  };
}
