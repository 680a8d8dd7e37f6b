/** --record: kubectl writes its own command line into an annotation, which `rollout history` shows as CHANGE-CAUSE. */
import type { KubeObject } from '#apimachinery';
import type { Invocation } from './command.ts';
import { defineFlag } from './common-flags.ts';
import { PATCH_TYPES, sendPatch } from './patches.ts';
import type { Info } from './targets.ts';

export const recordFlag = defineFlag('record', 'bool', 'Record the command line in an annotation of the resource.', {
  hidden: true,
  deprecated: '--record will be removed in the future',
});

/** The annotation to add, or undefined without --record. kubectl lists the arguments first, and then each flag in its long form. */
export function recordedAnnotation({ path, args, flags }: Invocation): Record<string, string> | undefined {
  if (!flags.on('record')) return undefined;
  return { 'kubernetes.io/change-cause': [path, ...args, ...flags.entries.map(([name, value]) => `--${name}=${value}`)].join(' ') };
}

/** With --record, returns the object with the change-cause annotation added. Otherwise returns it unchanged. */
export function withChangeCause(invocation: Invocation, object: KubeObject): KubeObject {
  const recorded = recordedAnnotation(invocation);
  return recorded ? { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...recorded } } } : object;
}

/** Records the change cause with a patch of its own, and returns the patched object. Without --record, it sends nothing. */
export async function patchChangeCause(
  invocation: Invocation,
  info: Pick<Info, 'resource' | 'namespace' | 'name'>,
): Promise<KubeObject | undefined> {
  const annotations = recordedAnnotation(invocation);
  return annotations && sendPatch(invocation, info, { metadata: { annotations } }, PATCH_TYPES.merge);
}
