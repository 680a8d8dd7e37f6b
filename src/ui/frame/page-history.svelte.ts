/** Keeps the address and the view in step: what the reader opens can be gone back from. An embedded page adds nothing to its host's history. */
import { addressOf, sightFrom, type Sight } from './addresses.ts';
import type { PageView } from '../state/page-view.svelte.ts';

/** Follows the view; for a component that lives as long as the page. */
export function keepHistory(page: PageView, isEmbedded: boolean): void {
  /** What an address without a view means: what the page began with. */
  const home: Sight = { stage: page.stage, panel: page.panel, selection: page.selection, dashboard: page.dashboard };
  const read = (): void => {
    const asked = sightFrom(location.hash);
    const sight = asked && page.reaches(asked.stage) && page.reaches(asked.panel) ? asked : home;
    if (sight.stage !== page.stage) page.isLessonShown = page.stage === 'learn';
    if (sight.stage === 'learn') page.isTerminalShown = false;
    page.stage = sight.stage;
    page.panel = sight.panel;
    page.selection = sight.selection;
    if (sight.stage === 'dashboard') page.dashboard = sight.dashboard;
    if (sight.panel === 'browser') page.browsing = sight.browsing ?? '';
    page.etcdKey = sight.etcdKey;
    page.isPanelOpen = sight.selection || sight.panel !== 'selected' ? true : undefined;
  };
  read();
  $effect(() => {
    const address = addressOf(page);
    if (address === location.hash || (location.hash === '' && address === addressOf(home))) return;
    if (isEmbedded) history.replaceState(history.state, '', address);
    else history.pushState(null, '', address);
  });
  $effect(() => {
    addEventListener('popstate', read);
    return () => removeEventListener('popstate', read);
  });
}
