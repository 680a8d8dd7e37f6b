/** Ctrl K, or Cmd K, opens the dashboard's search from every view. */
import type { Views } from '../../../state/context.ts';

/**
 * Handles the shortcut, unless the page has no dashboard or the key was already handled, as it is in a shell, where Ctrl+K cuts the line.
 */
export function followSearchKey(event: KeyboardEvent, { router, layout, parameters }: Views): void {
  if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'k' || event.defaultPrevented) return;
  if (!parameters.panels.includes('dashboard')) return;
  event.preventDefault();
  router.go('dashboard');
  layout.show({ search: true });
}
