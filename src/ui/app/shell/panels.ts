/** The side panels, in tab order. Each is loaded when it's first opened. */
import { panelTitles } from '#texts/en/panel-titles.ts';
import type { PanelEntry } from '../../state/context.ts';

/** To add a panel, write a component and list it here. */
export const PANELS: readonly PanelEntry[] = [
  { name: 'selected', title: () => panelTitles().selected, load: () => import('../../features/cluster/panel/selected.svelte') },
  { name: 'faults', title: () => panelTitles().faults, load: () => import('../../features/cluster/faults/faults.svelte') },
  { name: 'requests', title: () => panelTitles().requests, load: () => import('../../features/cluster/panel/requests.svelte') },
  { name: 'browser', title: () => panelTitles().browser, load: () => import('../../features/inspect/browser/browser.svelte') },
  { name: 'cluster', title: () => panelTitles().cluster, load: () => import('./settings.svelte') },
];
