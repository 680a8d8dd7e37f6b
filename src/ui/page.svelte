<!-- The page: head, rail of views, the stage with its time bar and terminal, the panel beside it. On a phone there is one view at a time. -->
<script lang="ts">
  import './styles/tokens.css';
  import './styles/looks.css';
  import './styles/regions.css';
  import { setViews, type Views } from './context.ts';
  import { followSearchKey } from './dashboard/search-key.ts';
  import ElsewherePane from './frame/elsewhere.svelte';
  import FailoverInvitation from './story/failover-invitation.svelte';
  import { followLooks } from './frame/looks.ts';
  import { frameWords } from './language/en/frame.ts';
  import Late from './frame/late.svelte';
  import Map from './map/map.svelte';
  import Notices from './frame/notices.svelte';
  import { keepHistory } from './frame/page-history.svelte.ts';
  import { followPaneKeys } from './frame/pane-keys.ts';
  import PaneTabs from './frame/pane-tabs.svelte';
  import Panel from './panel/panel.svelte';
  import Rail from './frame/rail.svelte';
  import TerminalPanel from './terminal/terminal-panel.svelte';
  import PastSentence from './time/past-sentence.svelte';
  import ThenOrNow from './time/then-or-now.svelte';
  import TimeBar from './time/time-bar.svelte';
  import TopBar from './frame/top-bar.svelte';

  const LATE_VIEWS = {
    learn: () => import('./learn/path.svelte'),
    dashboard: () => import('./dashboard/dashboard.svelte'),
    etcd: () => import('./etcd/etcd-view.svelte'),
    compare: () => import('./compare/compare-view.svelte'),
    help: () => import('./help/help.svelte'),
  };

  const loadLesson = () => import('./learn/lesson-pane.svelte');

  const { views }: { views: Views } = $props();
  // svelte-ignore state_referenced_locally (the views of a page never change)
  setViews(views);
  const { page, terminals, parameters } = $derived(views);
  const hasLab = $derived(parameters.panels.includes('map') || parameters.panels.includes('dashboard'));
  const hasStage = $derived(hasLab || parameters.panels.includes('lesson'));
  /** Each has a cluster of its own, so views begin anew with it. */
  const session = $derived(page.lesson?.session);
  const hasLesson = $derived(session !== undefined && parameters.panels.includes('lesson'));
  const hasTerminal = $derived(parameters.panels.includes('terminal'));

  // svelte-ignore state_referenced_locally (the views of a page never change)
  keepHistory(page, parameters.embed);
  $effect(() => followLooks(page.theme, page.looks));

  /** What is stored nowhere would be lost. */
  function askBeforeLeaving(event: BeforeUnloadEvent): void {
    if (page.isInMemory && !parameters.embed && views.lab.phase === 'ready') event.preventDefault();
  }
</script>

<svelte:document onkeydown={(event) => followSearchKey(event, views)} />
<svelte:window onkeydown={followPaneKeys} onbeforeunload={askBeforeLeaving} />

<div
  class="page"
  class:embed={parameters.embed}
  class:whole={page.stage !== 'map'}
  class:on-path={page.stage === 'learn'}
  class:learning={hasLesson && page.stage !== 'learn'}
  class:lesson-shown={page.isLessonShown}
  class:lesson-alone={!hasLab && page.stage === 'map'}
  class:no-stage={!hasStage}
  class:no-terminal={!hasTerminal}
  class:panel-open={page.isPanelOpen === true}
  class:explains={page.panel === 'selected'}
  class:panel-shut={page.isPanelOpen === false}
  class:terminal-shown={page.isTerminalShown || !hasStage}
  style:--terminal={terminals.heightPx === undefined ? undefined : `${terminals.heightPx}px`}
>
  <ThenOrNow><TopBar /></ThenOrNow>
  {#if page.elsewhere}
    <ElsewherePane elsewhere={page.elsewhere} />
  {:else}
    {#if !parameters.embed}<Rail />{/if}
    <main>
      <h1 class="visually-hidden">{frameWords().title}</h1>
      {#if hasLesson}{#key session}<Late load={loadLesson} />{/key}{/if}
      <div class="stage">
        <Notices />
        {#if page.stage !== 'map'}
          {#key session}{#key page.stage}<Late load={LATE_VIEWS[page.stage]} />{/key}{/key}
        {:else if hasLab}
          <PastSentence />
          <ThenOrNow><FailoverInvitation isBrief /><Map /></ThenOrNow>
        {/if}
      </div>
      {#if page.compared}{@render page.compared.foot()}{:else}<TimeBar />{/if}
      {#if hasTerminal}<TerminalPanel />{/if}
      <ThenOrNow><Panel /></ThenOrNow>
    </main>
    <PaneTabs />
  {/if}
</div>
