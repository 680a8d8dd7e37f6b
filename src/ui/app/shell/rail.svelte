<!-- The links to the views: a rail at the side, or tabs at the bottom of a phone or an upright tablet. -->
<script lang="ts">
  import Icon from '../../components/icon.svelte';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { getViews } from '../../state/context.ts';
  import type { NamedPanel } from '../../state/parameters.ts';
  import { hasBuiltInContent, hasCourseContent } from '../../state/offered.ts';

  const ICONS = {
    learn: 'BookOpen',
    practice: 'Target',
    map: 'Map',
    dashboard: 'LayoutDashboard',
    files: 'FileText',
    etcd: 'Database',
    help: 'CircleQuestionMark',
    terminal: 'SquareTerminal',
  } as const;
  type View = keyof typeof ICONS;

  /** The URL's `panels` bring the view of the same name, and these. */
  const BROUGHT_BY: Partial<Record<View, NamedPanel>> = { learn: 'lesson', practice: 'lesson', etcd: 'map' };

  const { form }: { form: 'rail' | 'tabs' } = $props();
  const { router, layout, learning, parameters } = getViews();
  const views = $derived((Object.keys(ICONS) as View[]).filter(isOffered));
  const current = $derived(router.front === 'terminal' ? 'terminal' : router.current);

  function isOffered(view: View): boolean {
    if (view === 'help') return form === 'rail';
    if (view === 'practice' && !hasBuiltInContent() && !hasCourseContent('task') && !learning.task) return false;
    const isUsable = view === 'terminal' ? layout.isPhone : !learning.isExam || view === 'practice' || view === 'files';
    return isUsable && parameters.panels.some((panel) => panel === view || panel === BROUGHT_BY[view]);
  }
</script>

{#if form === 'rail' || views.length > 1}
  <nav class={form} aria-label={frameTexts().views.label} data-pane={form === 'rail' ? '' : undefined}>
    {#each views as view (view)}
      <button
        type="button"
        class="fine-print flex-column {view}-tab"
        aria-current={view === current ? 'page' : undefined}
        onclick={() => (view === 'terminal' ? router.showTerminal() : router.choose(view))}
      >
        <Icon name={ICONS[view]} />
        {frameTexts().views[view]}
      </button>
    {/each}
  </nav>
{/if}

<style>
  nav {
    --icon: 20px;
    --icon-stroke: 1.7;
    background: var(--panel);
  }
  .rail {
    display: flex;
    flex-direction: column;
    gap: var(--s1);
    padding: var(--s2h) var(--s0h);
    border-right: 1px solid var(--line);
  }
  .tabs {
    grid-area: tabs;
    display: none;
    padding: var(--s0h) 0 env(safe-area-inset-bottom);
    border-top: 1px solid var(--line);
  }
  button {
    align-items: center;
    gap: 3px;
    padding: 7px 0 var(--s1h);
    border-radius: var(--radius-small);
    letter-spacing: -0.03em;
  }
  .tabs button {
    flex: auto;
  }
  .help-tab {
    margin-top: auto;
  }
  [aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
  }
  @container page (max-width: 599.98px) or ((max-width: 899.98px) and (min-height: 800px)) {
    .tabs {
      display: flex;
    }
  }
</style>
