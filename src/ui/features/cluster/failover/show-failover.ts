/** The failover's story is told in the Details panel, while nothing is selected. */
import type { Views } from '../../../state/context.ts';

export const tellsFailover = ({ lab, learning, parameters }: Views): boolean =>
  lab.failover.story !== undefined && !parameters.embed && !parameters.readonly && !learning.session;

export function showFailover({ router }: Views): void {
  router.adjust({ selection: undefined });
  router.open('selected');
}
