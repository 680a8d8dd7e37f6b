/** Compares sets of RBAC rules. Each permission of a wanted rule is checked against the held rules as if it were a request. */
import type { PolicyRule } from '#api';
import { ruleAllows, type Access } from './rules.ts';

/**
 * Expands a rule into single requests, one per verb, resource and name, each paired with a rule that allows only that request. A `*` isn't
 * expanded, so only a rule that also has `*` matches it.
 */
function* requestsOf({ verbs, nonResourceURLs, apiGroups, resources, resourceNames }: PolicyRule): Generator<[Access, PolicyRule]> {
  const names = resourceNames?.length ? resourceNames : [undefined];
  const targets = (apiGroups ?? []).flatMap((group) => (resources ?? []).map((text) => ({ group, text })));
  for (const verb of verbs ?? []) {
    for (const path of nonResourceURLs ?? [])
      yield [
        { verb, isResource: false, path },
        { verbs: [verb], nonResourceURLs: [path] },
      ];
    for (const { group, text } of targets) {
      const [resource = '', subresource = ''] = text.split(/\/(.+)/s);
      for (const name of names)
        yield [
          { verb, isResource: true, group, resource, subresource, name },
          { verbs: [verb], apiGroups: [group], resources: [text], ...(name !== undefined && { resourceNames: [name] }) },
        ];
    }
  }
}

/** Returns one rule for each permission that `wanted` grants and `held` doesn't. */
export function missingPermissions(held: readonly PolicyRule[], wanted: readonly PolicyRule[]): PolicyRule[] {
  const missing: PolicyRule[] = [];
  for (const rule of wanted)
    for (const [request, permission] of requestsOf(rule)) if (!held.some((each) => ruleAllows(each, request))) missing.push(permission);
  return missing;
}

const listText = (label: string, values: readonly string[] | undefined): string => (values ? `${label}:["${values.join('" "')}"]` : '');

/**
 * Formats the result of `missingPermissions` for an error message: one line per resource with all its verbs, and one line per URL and verb.
 */
export function describePermissions(permissions: readonly PolicyRule[]): string {
  const lines = new Set<string>();
  const verbsByTarget = new Map<string, string[]>();
  const addLine = (target: string, verbs: readonly string[]): unknown => lines.add(`{${target}, ${listText('Verbs', verbs)}}`);
  for (const { verbs, nonResourceURLs, apiGroups, resources, resourceNames } of permissions) {
    if (nonResourceURLs) addLine(listText('NonResourceURLs', nonResourceURLs), verbs);
    else {
      const parts = [listText('APIGroups', apiGroups), listText('Resources', resources), listText('ResourceNames', resourceNames)];
      const target = parts.filter(Boolean).join(', ');
      verbsByTarget.set(target, [...(verbsByTarget.get(target) ?? []), ...verbs]);
    }
  }
  for (const [target, verbs] of verbsByTarget) addLine(target, verbs);
  return [...lines].sort().join('\n');
}
