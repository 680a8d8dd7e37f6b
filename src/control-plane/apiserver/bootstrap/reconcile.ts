/**
 * A starting API server gives the default roles and bindings whatever they lack, which is how an upgrade grants new permissions.
 * It never takes anything away, and it skips an object whose autoupdate annotation is "false".
 */
import type { ClusterRole, RoleBinding } from '#api';
import { deepCopy, deepEqual, type KubeObject } from '#apimachinery';
import { missingPermissions } from '../authorization/permissions.ts';
import { AUTOUPDATE } from './policy.ts';

type Policy = KubeObject & Pick<ClusterRole, 'rules' | 'aggregationRule'> & Partial<Pick<RoleBinding, 'subjects' | 'roleRef'>>;

/** Returns a completed copy of the stored object, or undefined if it lacks nothing. */
export function completedPolicy(stored: Policy, wanted: Policy): Policy | undefined {
  // The aggregation controller owns the rules of an aggregated role.
  if (stored.metadata.annotations?.[AUTOUPDATE] === 'false' || stored.aggregationRule) return undefined;
  // The default subjects must not get a role that a user bound under the same name.
  if (!deepEqual(stored.roleRef, wanted.roleRef)) return undefined;
  const rules = deepEqual(stored.rules, wanted.rules) ? [] : missingPermissions(stored.rules ?? [], wanted.rules ?? []);
  if (rules.length > 0) return deepCopy({ ...stored, rules: [...(stored.rules ?? []), ...rules] });
  const subjects = (wanted.subjects ?? []).filter((subject) => !stored.subjects?.some((each) => deepEqual(each, subject)));
  return subjects.length > 0 ? deepCopy({ ...stored, subjects: [...(stored.subjects ?? []), ...subjects] }) : undefined;
}
