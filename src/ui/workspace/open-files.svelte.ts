/** The files that are open in the editor's tabs. */
import type { Views } from '../context.ts';

/** Opens a file of the workstation in a tab, or shows the tab that it already has. */
export function openFile(views: Views, path: string): Promise<void> {
  return Promise.resolve(views.page.go(views.page.stage, path));
}
