/** "Compare from here" opens the comparison with two copies of a snapshot. */
import type { Views } from './context.ts';
import { isView } from './named-panels.ts';
import type { Fork } from './page-view.svelte.ts';

export const mayCompare = ({ page, parameters, openLab }: Views): boolean =>
  openLab !== undefined && page.reaches('compare') && parameters.panels.some(isView);

export function compareFrom({ page }: Views, fork: Fork): void {
  page.fork = fork;
  page.go('compare');
}
