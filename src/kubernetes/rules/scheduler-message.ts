/**
 * Reads why the scheduler has rejected a pod. The API has that only as a sentence, such as "0/3 nodes are available: 1 node(s) were
 * unschedulable, 2 Insufficient cpu. preemption: …", so this is the one place that knows its wording.
 */

/** The first pattern that matches gives a reason its type, and its group is the reason's `name`. */
const PATTERNS = [
  ['claimMissing', /^persistentvolumeclaim "(.+?)" not found/],
  ['claimGone', /^persistentvolumeclaim "(.+?)" (?:is being deleted|bound to non-existent)/],
  ['claimUnbound', /unbound immediate PersistentVolumeClaims|available persistent volumes/],
  ['claimTaken', /ReadWriteOncePod access mode/],
  ['taint', /had untolerated taint/],
  ['insufficient', /^Insufficient (\S+)$/],
  ['insufficient', /^Too many (pods)$/],
  ['hostPort', /free ports/],
  ['antiAffinity', /anti-affinity rules/],
  ['affinity', /pod affinity/],
  ['spread', /topology spread/],
  ['volumeNode', /PersistentVolume's node affinity|volume node affinity/],
  ['nodeSelector', /node affinity\/selector/],
  ['noNodes', /^no nodes available/],
  ['devices', /^cannot allocate all claims/],
] as const;

export type SchedulerReasonType = (typeof PATTERNS)[number][0] | 'other';

export interface SchedulerReason {
  readonly type: SchedulerReasonType;
  /** The claim, or the insufficient resource, such as `cpu` or `pods`. It's empty for the other types. */
  readonly name: string;
}

export interface SchedulerVerdict {
  /** Each node is counted under the first filter that it failed, so one reason can hide another. */
  readonly reasons: readonly SchedulerReason[];
  /** Why preemption doesn't help, in the scheduler's words. */
  readonly preemption: string | undefined;
}

interface WithConditions {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly message?: string }[] };
}

function reasonOf(clause: string): SchedulerReason {
  const text = clause.replace(/^\d+ /, '').replace(/[.,]$/, '');
  for (const [type, pattern] of PATTERNS) {
    const match = pattern.exec(text);
    if (match) return { type, name: match[1] ?? '' };
  }
  return { type: 'other', name: '' };
}

/** A pod that the scheduler hasn't rejected has no reasons. */
export function schedulerVerdictOf({ status }: WithConditions): SchedulerVerdict {
  const message = status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message ?? '';
  const [filtering = '', preemption] = message.split(' preemption: ');
  const [sentence = ''] = filtering.replace(/^\S+ nodes are available: /, '').split(' no new claims to deallocate');
  const clauses = sentence === '' ? [] : sentence.split(/, (?=\d)/);
  return { reasons: clauses.map(reasonOf), preemption };
}

export const hasSchedulerReason = (reasons: readonly SchedulerReason[], wanted: SchedulerReasonType): boolean =>
  reasons.some(({ type }) => type === wanted);
