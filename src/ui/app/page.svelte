<!-- The root component. It renders the full page, an embed, the dock, or a placeholder until the lab is started. -->
<script lang="ts">
  import '../components/styles/tokens.css';
  import '../components/styles/controls.css';
  import '../components/styles/patterns.css';
  import '../components/styles/display-modes.css';
  import { receiveAnnouncements } from '../components/announce.ts';
  import ErrorBoundary from '../components/error-boundary.svelte';
  import { setViews, type Views } from '../state/context.ts';
  import { followSearchKey } from '../features/inspect/dashboard/search-key.ts';
  import DropListener from '../features/workbench/files/drop-listener.svelte';
  import Lazy from '../components/lazy.svelte';
  import { followAppearance } from '../state/preferences/appearance.ts';
  import { avoidOnScreenKeyboard } from './shell/on-screen-keyboard.ts';
  import { followPaneKeys } from './shell/pane-keys.ts';
  import WholePage from './shell/whole-page.svelte';
  import { tabTitle } from './shell/tab-title.ts';
  import { tick } from 'svelte';
  import { keepWork } from './shell/keep-work.svelte.ts';
  import WorkStrip from './shell/work-strip.svelte';

  const loadStill = () => import('./embed/still.svelte');
  const loadEmbedded = () => import('./embed/embedded-page.svelte');
  const loadDock = () => import('./dock/dock-page.svelte');
  const loadRecovered = () => import('../features/workbench/files/recovered-dialog.svelte');
  const loadRunQuestion = () => import('./shell/run-question.svelte');

  const { views }: { views: Views } = $props();
  // svelte-ignore state_referenced_locally (the views of a page never change)
  const { parameters, preferences, startup } = setViews(views);

  // svelte-ignore state_referenced_locally
  keepWork(views);

  let size = $state.raw<DOMRectReadOnly>();
  $effect(() => size && views.layout.resize(size.width, size.height));

  // Set the title a tick later, after the URL has changed, so that the previous history entry keeps its own title.
  $effect(() => {
    const title = tabTitle(views);
    void tick().then(() => (document.title = title));
  });
  // If the URL points to a task or editor tabs that no longer exist, leave that view.
  $effect(() => {
    const { lab, router, learning, addressBar, layout, workbench } = views;
    if (layout.isEditorInFront && !workbench.hasTabs) layout.show({ editor: false });
    if (router.stage === 'task' && lab.lab && !learning.task && !addressBar.isSwitching) router.adjust({ stage: 'practice' });
  });
  $effect(() => followAppearance(preferences.theme, preferences.displayMode));
  $effect(() => (visualViewport ? avoidOnScreenKeyboard(visualViewport) : undefined));
</script>

<svelte:document onkeydown={(event) => followSearchKey(event, views)} />
<svelte:window onkeydown={followPaneKeys} onkeydowncapture={({ key = '' }) => views.lab.pace.noteKey(key)} />

<div class={{ 'flex-column': !parameters.embed }} style:height="100%" bind:contentRect={size}>
  {#if startup.isWaitingForStart}
    <Lazy load={loadStill} />
  {:else if parameters.embed}
    <Lazy load={parameters.dock ? loadDock : loadEmbedded} />
  {:else}
    <WorkStrip /><ErrorBoundary><WholePage /></ErrorBoundary>
  {/if}
</div>
<div class="visually-hidden" aria-live="polite" data-announcements {@attach receiveAnnouncements}></div>
<DropListener />
{#if views.workbench.isRecoveredShown}<Lazy load={loadRecovered} />{/if}
{#if startup.isAskingToRun}<Lazy load={loadRunQuestion} />{/if}
