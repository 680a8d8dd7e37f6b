/**
 * Traces a failed check on a pod or ReplicaSet back to the workload whose template it was made from, because the learner edits that
 * workload.
 */
import { deepEqual } from '#apimachinery';
import type { Values } from '../values.ts';
import { ANY_ITEM, fieldAt } from './field-path.ts';
import type { Miss } from './misses.ts';

export const TEMPLATE_OWNERS = ['replicasets', 'deployments', 'statefulsets', 'daemonsets'];
/** Matches the fields that a pod gets unchanged from its template. Admission or the scheduler may have changed any other field. */
const FROM_TEMPLATE = /^spec\.(?:template\.|nodeSelector|(?:containers|initContainers)\.(?!volumeMounts))/;

/**
 * Restates a failed comparison on a pod or ReplicaSet as one on its owner's template. Returns undefined if that template has changed since.
 */
export function inTemplate(miss: Miss, values: Values): Miss | undefined {
  const reference = fieldAt(miss.item, ['metadata', 'ownerReferences', 0]) as { kind: string; uid: string } | undefined;
  const source = `${reference?.kind.toLowerCase()}s`;
  if (!TEMPLATE_OWNERS.includes(source) || !FROM_TEMPLATE.test(miss.field)) return miss;
  const item = (values(source) as unknown[] | undefined)?.find((each) => fieldAt(each, ['metadata', 'uid']) === reference?.uid);
  if (!item) return miss;
  const prefix = miss.source === 'pods' ? ['spec', 'template'] : [];
  const compared = miss.path.includes(ANY_ITEM) ? miss.path.slice(0, miss.path.indexOf(ANY_ITEM)) : miss.path;
  if (!deepEqual(fieldAt(miss.item, compared), fieldAt(item, [...prefix, ...compared]))) return undefined;
  return inTemplate({ ...miss, source, item, field: [...prefix, miss.field].join('.'), path: [...prefix, ...miss.path] }, values);
}
