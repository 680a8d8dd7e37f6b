// The API server adds these labels to a Job's pod template.
import type { Job } from '../types.ts';

/** The label that a Job's generated selector matches. */
export const uidLabel = 'batch.kubernetes.io/controller-uid';

export function generatedLabels({ metadata: { uid = '', name } }: Job): Record<string, string> {
  return { [uidLabel]: uid, 'controller-uid': uid, 'batch.kubernetes.io/job-name': name, 'job-name': name };
}
