/** Records an authorization decision for the page's Access scene, with the RBAC rules as this server saw them at that moment. */
import type { KubeObject } from '#apimachinery';
import type { decisions } from '#contracts';
import type { Attributes, Decision } from './attributes.ts';
import type { BoundRule, RbacRules } from './rbac.ts';
import { missesOf } from './rules.ts';

const RULES_MAX = 40;

const isBootstrapped = ({ metadata }: KubeObject): boolean => metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined;

const namesOf = ({ kind, metadata: { name, namespace = '' }, roleRef }: BoundRule['binding']): decisions.NamedBinding => ({
  key: `${namespace}/${name}`,
  binding: `${kind} ${name}`,
  role: `${roleRef.kind} ${roleRef.name}`,
});

function considered({ rule, binding, role }: BoundRule, attributes: Attributes): decisions.ConsideredRule {
  const { namespace } = binding.metadata;
  return {
    ...namesOf(binding),
    isDefault: isBootstrapped(binding),
    isBuiltIn: isBootstrapped(role),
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

/**
 * Scores how far a rule is from matching, so that the likeliest rule to fix comes first. The score is the number of mismatched parts,
 * and ties favor a user-defined role, then the right resource. Broad built-in roles nearly match most requests without being relevant, so
 * a rule comes last if it's from a default binding, or from a built-in role that's bound in another namespace.
 */
function distanceOf({ misses, isDefault, isBuiltIn }: decisions.ConsideredRule): number {
  const isUnrelated = isDefault || (isBuiltIn && misses.includes('namespace'));
  return misses.length && misses.length + 5 * Number(isUnrelated) + Number(isBuiltIn) / 2 + Number(misses.includes('resource')) / 4;
}

export function recordOf(attributes: Attributes, { allowed, reason }: Decision, rbac: RbacRules): decisions.Authorization {
  const { user, verb, isResource, resource, subresource, path, group, name, namespace } = attributes;
  const rules = rbac
    .allOf(user)
    .filter(({ origin }) => !allowed || reason.endsWith(origin))
    .sort((a, b) => Number(b.role.metadata.resourceVersion) - Number(a.role.metadata.resourceVersion))
    .map((bound) => considered(bound, attributes))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  return {
    user: user.name,
    asked: { verb, resource: isResource ? [resource, subresource].filter(Boolean).join('/') : path, group, name, namespace },
    isAllowed: allowed,
    dangling: allowed ? [] : rbac.danglingBindings(user, namespace).slice(0, RULES_MAX).map(namesOf),
    // Show the allowing rule, or the nearest misses. Show none if a rule matches a refused request, which means that RBAC is turned off.
    rules: rules.slice(0, allowed ? 1 : rules[0]?.misses.length === 0 ? 0 : RULES_MAX),
  };
}
