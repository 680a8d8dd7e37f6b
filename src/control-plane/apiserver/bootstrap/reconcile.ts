/**
 * Adds missing rules and subjects to the default roles and bindings at startup, which is how an upgrade grants new permissions. It never
 * removes any, and skips objects whose autoupdate annotation is "false".
 */
import type { ClusterRole, RoleBinding } from '#api';
import { deepCopy, deepEqual, type KubeObject } from '#apimachinery';
import { missingPermissions } from '../authorization/permissions.ts';
import { AUTOUPDATE } from './policy.ts';

type Policy = KubeObject & Pick<ClusterRole, 'rules' | 'aggregationRule'> & Partial<Pick<RoleBinding, 'subjects' | 'roleRef'>>;

const isReconciled = (stored: Policy, wanted: Policy): boolean =>
  wanted.metadata.annotations?.[AUTOUPDATE] !== undefined && stored.metadata.annotations?.[AUTOUPDATE] !== 'false';

/** Whether a default binding points to the wrong role. It then has to be replaced, because `roleRef` is immutable. */
export const bindsOtherRole = (stored: Policy, wanted: Policy): boolean =>
  isReconciled(stored, wanted) && !deepEqual(stored.roleRef, wanted.roleRef);

const union = <T>(stored: readonly T[] = [], wanted: readonly T[] = []): T[] => [
  ...stored,
  ...wanted.filter((item) => !stored.some((each) => deepEqual(each, item))),
];

/** Returns a copy of the stored role or binding with the missing defaults added, or undefined if it needs no update. */
export function completedPolicy(stored: Policy, wanted: Policy): Policy | undefined {
  if (!isReconciled(stored, wanted) || bindsOtherRole(stored, wanted)) return undefined;
  const completed = { ...stored, metadata: { ...stored.metadata } };
  for (const map of ['labels', 'annotations'] as const) completed.metadata[map] = { ...wanted.metadata[map], ...stored.metadata[map] };
  if (wanted.subjects) completed.subjects = union(stored.subjects, wanted.subjects);
  const selectors = union(stored.aggregationRule?.clusterRoleSelectors, wanted.aggregationRule?.clusterRoleSelectors);
  // The aggregation controller owns the rules of an aggregated role.
  if (selectors.length > 0) completed.aggregationRule = { clusterRoleSelectors: selectors };
  else if (wanted.rules && !deepEqual(stored.rules, wanted.rules))
    completed.rules = [...(stored.rules ?? []), ...missingPermissions(stored.rules ?? [], wanted.rules)];
  return deepEqual(completed, stored) ? undefined : deepCopy(completed);
}
