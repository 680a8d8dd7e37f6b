/** Turns the explanation of a failing check into advice, if the learner has made a mistake that waiting won't repair. */
import { objectOf, type Finding } from '../findings/finding.ts';
import type { RequestRecord } from '../requests.ts';
import type { Advice } from './advice.ts';
import { deletionOf } from './objects.ts';

/**
 * Whether the failing image comes from the lesson's own commands. A step may ask for a broken image, or its setup may have rolled one out.
 */
export function isLessonsImage({ miss, stuck }: Finding, lines: readonly string[]): boolean {
  const image = stuck?.detail ?? (miss.field.endsWith('image') ? miss.found : undefined);
  return lines.some((line) => line.split(/[\s='"]/).some((word) => word === image && word.includes(':')));
}

/** Builds the advice. The fix deletes the faulty object if the learner `created` it in this step, and otherwise resets the step. */
export function mismatchOf(check: string, { miss, otherKind, stuck }: Finding, created: readonly RequestRecord[], step: number): Advice {
  const object = (objectOf(miss.item) ?? stuck?.pod)?.metadata;
  const owners = miss.source === 'endpointslices' ? /^services$/ : /^(?:deployments|statefulsets|daemonsets|jobs|cronjobs)$/;
  const owns = ({ name, namespace, resource }: RequestRecord): boolean =>
    object?.ownerReferences !== undefined && namespace === object.namespace && object.name.startsWith(`${name}-`) && owners.test(resource);
  const culprit = otherKind ?? created.find(({ uid }) => uid === object?.uid) ?? created.find(owns);
  const pod = stuck?.pod.metadata;
  return {
    kind: 'mismatch',
    check,
    name: culprit?.name ?? '',
    ...(pod && { pod: `${pod.namespace}/${pod.name}` }),
    fix: culprit ? deletionOf(culprit) : { do: 'reset', step },
  };
}
