<!-- The header's links to the views. On a compact page, they're a menu. -->
<script lang="ts">
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Menu from '../../components/menu.svelte';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { getViews } from '../../state/context.ts';
  import type { NamedPanel } from '../../state/parameters.ts';
  import { hasBuiltInContent, hasCourseContent } from '../../state/offered.ts';

  const VIEWS = ['learn', 'practice', 'map', 'dashboard', 'files', 'etcd', 'help'] as const;
  type View = (typeof VIEWS)[number];

  /** Maps a view to another name in the URL's `panels` that also enables it. For example, `lesson` enables the Learn view. */
  const BROUGHT_BY: Partial<Record<View, NamedPanel>> = { learn: 'lesson', practice: 'lesson', etcd: 'map' };

  const { router, layout, learning, parameters } = getViews();
  const views = $derived(VIEWS.filter(isOffered));
  const texts = $derived(frameTexts().views);

  function isOffered(view: View): boolean {
    if (view === 'help') return true;
    if (view === 'practice' && !hasBuiltInContent() && !hasCourseContent('task') && !learning.task) return false;
    const isUsable = !learning.isExam || view === 'practice' || view === 'files';
    return isUsable && parameters.panels.some((panel) => panel === view || panel === BROUGHT_BY[view]);
  }
</script>

<nav class="views flex-row" aria-label={texts.label}>
  {#if layout.isCompact}
    <Menu label={texts.label} items={views.map((view) => ({ title: texts[view], onChoose: () => router.choose(view) }))}>
      {#snippet trigger(props)}<Button variant="quiet" aria-label={texts.label} {...props}><Icon name="Menu" /></Button>{/snippet}
    </Menu>
  {:else}
    {#each views as view (view)}
      <button type="button" aria-current={view === router.current ? 'page' : undefined} onclick={() => router.choose(view)}
        >{texts[view]}</button
      >
    {/each}
  {/if}
</nav>

<style>
  nav {
    --icon: 20px;
  }
  button {
    height: 30px;
    padding: 0 clamp(var(--s1h), 1.4cqw - 7px, 11px);
    border-radius: var(--radius-small);
    color: var(--ink-soft);
  }
  button:hover {
    color: var(--ink);
  }
  button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>
