/** The panels that stand beside a view, in the order of their tabs. Each is fetched when it is first opened. */
import type { PanelEntry } from '../../state/context.ts';

/** A new panel is a component and a line here. */
export const PANELS: readonly PanelEntry[] = [
  { name: 'selected', title: { en: 'Details', de: 'Details' }, load: () => import('../../features/cluster/panel/selected.svelte') },
  { name: 'faults', title: { en: 'Faults', de: 'Störungen' }, load: () => import('../../features/cluster/faults/faults.svelte') },
  { name: 'requests', title: { en: 'Requests', de: 'Anfragen' }, load: () => import('../../features/cluster/panel/requests.svelte') },
  { name: 'browser', title: { en: 'Browser', de: 'Browser' }, load: () => import('../../features/inspect/browser/browser.svelte') },
  { name: 'cluster', title: { en: 'Settings', de: 'Einstellungen' }, load: () => import('../../features/cluster/panel/topology.svelte') },
];
