/** Keeps the address and the view in step: what the reader opens can be gone back from. An embedded page adds nothing to its host's history. */
import type { Views } from '../context.ts';
import { addressOf, parseRoute, type Route } from './route.ts';

/** Follows the view; for a component that lives as long as the page. */
export function keepHistory({ page, panels, parameters }: Views): void {
  /** What an address without a view means: what the page began with. */
  const home: Route = { stage: page.stage, panel: page.panel, selection: page.selection, dashboard: page.dashboard };
  const read = (): void => {
    const requested = parseRoute(location.hash, panels);
    const route = requested && page.reaches(requested.stage) && page.reaches(requested.panel) ? requested : home;
    if (route.stage !== page.stage) page.isLessonShown = page.isOnList || route.stage === 'task';
    page.stage = route.stage;
    if (page.isOnList) page.isTerminalShown = false;
    page.topic = route.topic ?? '';
    page.panel = route.panel;
    page.selection = route.selection;
    if (route.stage === 'dashboard') page.dashboard = route.dashboard;
    if (route.panel === 'browser') page.browsing = route.browsing ?? '';
    page.etcdKey = route.etcdKey;
    page.isPanelOpen = route.selection || route.panel !== 'selected' ? true : undefined;
  };
  read();
  $effect(() => {
    const address = addressOf(page);
    if (address === location.hash || (location.hash === '' && address === addressOf(home))) return;
    if (parameters.embed) history.replaceState(history.state, '', address);
    else history.pushState(null, '', address);
  });
  $effect(() => {
    addEventListener('popstate', read);
    return () => removeEventListener('popstate', read);
  });
}
