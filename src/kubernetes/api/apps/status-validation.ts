// Validation of the counters that controllers write through the status subresource of workloads.
import { invalid, path, type FieldError, type KubeObject } from '#apimachinery';
import { validateNotNegative } from './workload.ts';

type WithStatus = KubeObject & { status?: object };

const status = path('status');
const countOf = (object: WithStatus, name: string): number => (object.status as Record<string, number> | undefined)?.[name] ?? 0;

export function validateCounters(object: WithStatus, names: readonly string[]): FieldError[] {
  return names.flatMap((name) => validateNotNegative(countOf(object, name), status.child(name)));
}

/** Checks the counter of hash collisions, which never goes down. */
export function validateCollisionCount(object: WithStatus, old: WithStatus): FieldError[] {
  const count = countOf(object, 'collisionCount');
  if (count >= countOf(old, 'collisionCount')) return [];
  return [...validateCounters(object, ['collisionCount']), invalid(status.child('collisionCount'), count, 'cannot be decremented')];
}

/** Builds the status validation for a workload kind. `parts` names the counters that can't exceed `status.replicas`. */
export function replicaStatusValidation(
  parts: readonly string[],
  readyName = 'readyReplicas',
): (object: WithStatus, old: WithStatus) => FieldError[] {
  return (object, old) => {
    const atMost = (name: string, limit: string, shown: string): FieldError[] =>
      countOf(object, name) > countOf(object, limit)
        ? [invalid(status.child(name), countOf(object, name), `cannot be greater than ${shown}`)]
        : [];
    return [
      ...validateCounters(object, ['replicas', ...parts, 'unavailableReplicas', 'observedGeneration']),
      ...parts.flatMap((name) => atMost(name, 'replicas', 'status.replicas')),
      ...atMost('availableReplicas', 'readyReplicas', readyName),
      ...validateCollisionCount(object, old),
    ];
  };
}
