/** What the names of `panels` in the address stand for: views that fill the stage, and panels beside it. */
import type { NamedPanel, PageParameters } from './parameters.ts';
import type { PageView } from './page-view.svelte.ts';

/** Those that stand beside the stage, with their names in the list of panels. */
export const BESIDE: Readonly<Partial<Record<NamedPanel, string>>> = { faults: 'faults', api: 'requests', browser: 'browser' };

/** Whether it fills the stage. */
export const isView = (panel: NamedPanel): panel is 'map' | 'dashboard' | 'etcd' | 'files' =>
  ['map', 'dashboard', 'etcd', 'files'].includes(panel);

/** Opens the first of the panels, and keeps a confined page to them. */
export function beginWithPanels(page: PageView, { panels, embed, isConfined, assignment }: PageParameters): void {
  const first = panels.find((panel) => isView(panel) || BESIDE[panel]);
  const beside = first && BESIDE[first];
  const view = panels.find(isView);
  if (isConfined) page.reachable = ['selected', ...panels.map((panel) => BESIDE[panel] ?? panel)];
  page.home = view ?? 'map';
  if (embed || !panels.includes('lesson')) page.taskHome = page.home;
  page.stage = !embed && panels.includes('lesson') && (panels[0] === 'lesson' || !first || assignment) ? 'learn' : page.home;
  if (beside) page.open(beside);
  page.isTerminalShown = panels[0] === 'terminal';
}
