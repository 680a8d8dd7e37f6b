/** Matches RBAC rules (rbac/v1 PolicyRule) against a request. */
import type { PolicyRule } from '#api';
import type { Attributes } from './attributes.ts';
import type { decisions } from '#contracts';

function has(list: readonly string[] | undefined, value: string): boolean {
  return list !== undefined && (list.includes(value) || list.includes('*'));
}

function resourceMatches(list: readonly string[] | undefined, resource: string, subresource: string): boolean {
  if (!list) return false;
  const full = subresource ? `${resource}/${subresource}` : resource;
  return list.some((entry) => entry === '*' || entry === full || (subresource !== '' && entry === `*/${subresource}`));
}

function pathMatches(urls: readonly string[] | undefined, path: string): boolean {
  if (!urls) return false;
  return urls.some((url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1))));
}

/** The parts of a request that a rule looks at. Without a name, only a rule for all names matches. */
export type Access = { readonly verb: string } & (
  | { readonly isResource: false; readonly path: string }
  | {
      readonly isResource: true;
      readonly group: string;
      readonly resource: string;
      readonly subresource: string;
      readonly name: string | undefined;
    }
);

export function ruleAllows(rule: PolicyRule, attributes: Access): boolean {
  if (!has(rule.verbs, attributes.verb)) return false;
  if (!attributes.isResource) return pathMatches(rule.nonResourceURLs, attributes.path);
  if (!has(rule.apiGroups, attributes.group)) return false;
  if (!resourceMatches(rule.resources, attributes.resource, attributes.subresource)) return false;
  return !rule.resourceNames?.length || rule.resourceNames.some((name) => name === attributes.name);
}

/**
 * Returns every part of a rule that doesn't match the request, such as the verb. `ruleAllows` is faster, as it stops at the first mismatch.
 */
export function missesOf(
  rule: PolicyRule,
  { verb, isResource, path, group, resource, subresource, name }: Attributes,
): decisions.RulePart[] {
  const matches = {
    verb: has(rule.verbs, verb),
    resource: isResource ? resourceMatches(rule.resources, resource, subresource) : pathMatches(rule.nonResourceURLs, path),
    group: !isResource || has(rule.apiGroups, group),
    name: !isResource || !rule.resourceNames?.length || rule.resourceNames.includes(name),
  };
  return (['verb', 'resource', 'group', 'name'] as const).filter((part) => !matches[part]);
}
