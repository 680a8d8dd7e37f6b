/** What the names of `panels` in the address stand for: views that fill the stage, and panels beside it. */
import type { NamedPanel } from './parameters.ts';

/** Those that stand beside the stage, with their names in the list of panels. */
export const BESIDE: Readonly<Partial<Record<NamedPanel, string>>> = { faults: 'faults', api: 'requests', browser: 'browser' };

/** Whether it fills the stage. */
export const isView = (panel: NamedPanel): panel is 'map' | 'dashboard' | 'etcd' | 'files' =>
  ['map', 'dashboard', 'etcd', 'files'].includes(panel);
