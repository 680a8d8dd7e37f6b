/** Ctrl K, or Cmd K, opens the dashboard's search from every view. */
import type { Views } from '../../../state/context.ts';

/** Takes that key, where the page has a dashboard and nobody else took it: a shell cuts its line with it. */
export function followSearchKey(event: KeyboardEvent, { router, layout, parameters }: Views): void {
  if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'k' || event.defaultPrevented) return;
  if (!parameters.panels.includes('dashboard')) return;
  event.preventDefault();
  router.go('dashboard');
  layout.show({ search: true });
}
