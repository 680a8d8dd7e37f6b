/** "Compare from here" opens the comparison with two copies of a snapshot. */
import type { Fork } from './comparing.svelte.ts';
import type { Views } from './context.ts';
import { isView } from './named-panels.ts';

export const mayCompare = ({ router, parameters, openLab }: Views): boolean =>
  openLab !== undefined && router.reaches('compare') && parameters.panels.some(isView);

export function compareFrom({ router, comparing }: Views, fork: Fork): void {
  comparing.startFrom(fork);
  router.go('compare');
}
