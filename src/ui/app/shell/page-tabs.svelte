<!-- A compact page's tabs: the lesson or task, the view, and the terminal. In the lab, the map and the dashboard each have a tab. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { getViews } from '../../state/context.ts';
  import type { PageTab } from '../../state/layout.svelte.ts';
  import { isView } from '../../state/named-panels.ts';
  import { offeredViews } from '../../state/offered-views.ts';
  import { PANELS } from './panels.ts';

  /** If `hasView` is false, the view's tab shows the open panel instead. */
  const { tabs, hasView }: { tabs: readonly PageTab[]; hasView: boolean } = $props();
  const views = getViews();
  const { router, layout, learning, parameters } = views;
  const texts = $derived(frameTexts().views);
  const current = $derived(layout.tabAmong(tabs));
  /** The view that has a tab beside the current one's. */
  const other = $derived.by(() => {
    if (parameters.embed || !hasView || !isView(router.stage)) return undefined;
    const wanted = router.stage === 'map' && !layout.isEditorInFront ? 'dashboard' : 'map';
    return offeredViews(views).find((view) => view === wanted);
  });
  const shown = $derived(
    tabs.flatMap((tab): (PageTab | 'map' | 'dashboard')[] => {
      if (tab !== 'view' || !other) return [tab];
      return other === 'map' ? ['map', tab] : [tab, 'dashboard'];
    }),
  );

  const isOther = (tab: PageTab | 'map' | 'dashboard'): tab is 'map' | 'dashboard' => tab === 'map' || tab === 'dashboard';

  function titleOf(tab: PageTab): string {
    if (tab === 'terminal') return texts.terminal;
    if (tab === 'lesson' && !learning.session) return texts.guide;
    if (tab === 'lesson') return learning.task ? texts.task : texts.lesson;
    const panel = PANELS.find(({ name }) => name === router.panel);
    if (panel && !hasView) return panel.title();
    if (layout.isEditorInFront || router.stage === 'task') return texts.editor;
    return texts[router.stage];
  }

  /** Focuses `button` if the focused element has just been hidden. That happens to a button that switches tabs, such as Run. */
  function rescueFocus(button: HTMLElement): void {
    const { activeElement } = document;
    if (document.hasFocus() && activeElement && getComputedStyle(activeElement).visibility === 'hidden')
      button.focus({ preventScroll: true });
  }
</script>

{#if tabs.length > 1 || other}
  <nav class="tabs" aria-label={texts.tabs} data-pane>
    <!-- The two views' tabs keep their buttons when they swap roles, so that the focus stays. -->
    {#each shown as tab, at (at)}
      <button
        type="button"
        data-page-tab={tab}
        aria-current={tab === current ? 'page' : undefined}
        onclick={() => (isOther(tab) ? router.go(tab) : router.showTab(tab))}
        {@attach tab === current && rescueFocus}
      >
        {isOther(tab) ? texts[tab] : titleOf(tab)}
      </button>
    {/each}
  </nav>
{/if}

<style>
  nav {
    grid-area: tabs;
    display: flex;
    background: var(--panel);
    box-shadow: inset 0 -1px var(--line);
  }
  button {
    flex: 1;
    min-width: 44px;
    height: 44px;
    padding: 0 var(--s1h);
    color: var(--ink-soft);
    outline-offset: -2px;
  }
  [aria-current] {
    box-shadow: inset 0 -2px var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>
