/** Gives the learner's progress the code that their results and progress files carry. */
import type { Course } from '#lessons';

/** Returns one of the learner's codes, and creates it if they have none. */
export function identify({ progress }: Pick<Course, 'progress'>): string {
  progress.refresh();
  // eslint-disable-next-line no-restricted-globals -- the learner's code has to differ between devices, whatever the lab's seed is
  const [code = crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36)] = progress.all.identities.keys();
  progress.update('identities', code, () => true as const);
  return code;
}
