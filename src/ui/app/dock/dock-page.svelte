<!-- The lab at the bottom of a course page: a bar, and one view below it. The host page sizes the frame. -->
<script lang="ts">
  import './dock.css';
  import { untrack } from 'svelte';
  import { on } from 'svelte/events';
  import { frameTexts } from '#texts/en/frame.ts';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import Lazy from '../../components/lazy.svelte';
  import PageAvailability from '../../features/visitors/page-availability.svelte';
  import SceneStage from '../../features/cluster/scenes/scene-stage.svelte';
  import { getViews } from '../../state/context.ts';
  import { SIDE_PANELS } from '../../state/named-panels.ts';
  import { playsScenario } from '../../state/page-course.ts';
  import { APPEARANCE_CHANGED } from '../../state/preferences/appearance.ts';
  import { every } from '../../state/updates/every.ts';
  import ElsewherePane from '../shell/elsewhere.svelte';
  import Notices from '../shell/notices.svelte';
  import { enterPane } from '../shell/pane-keys.ts';
  import Panel from '../shell/panel.svelte';
  import TerminalPanel from '../shell/terminal-panel.svelte';
  import { LAZY_VIEWS } from '../shell/views.ts';
  import WorkStrip from '../shell/work-strip.svelte';
  import DockHead from './dock-head.svelte';
  import { dock } from './dock.svelte.ts';
  import { applyAppearance } from './appearance.ts';
  import NodeSummary from './node-summary.svelte';

  /** If the notices are taller than this, the dock grows temporarily, because the terminal would have only a few rows left. */
  const NOTICES_MAX_PX = 60;
  const DIALOG_CHECK_MS = 200;

  const loadHandIn = () => import('./hand-in-dialog.svelte');
  const { lab, router, layout, learning, terminals, workbench, parameters, startup } = getViews();
  const { panels } = parameters;
  const panelTab = $derived(panels.find((name) => router.panel && SIDE_PANELS[name] === router.panel));
  const tab = $derived(layout.isTerminalShown ? 'terminal' : (panelTab ?? router.stage));
  let element = $state<HTMLElement>();
  let noticesPx = $state(0);
  let hasDialog = $state(false);
  const isCrowded = $derived(tab !== 'terminal' || terminals.front?.isFullScreen === true || noticesPx > NOTICES_MAX_PX);
  const needsRoom = $derived(hasDialog || (dock.isOpen && isCrowded));

  layout.show({ terminal: panels[0] === 'terminal' });
  learning.holdDiagnoses(playsScenario());

  // Show the requested view before the DOM updates, because it has to be visible before its own effects can focus it.
  $effect.pre(() => {
    if (terminals.isKeyboardWanted || terminals.waitingLines.length > 0) layout.show({ terminal: true });
  });
  $effect.pre(() => {
    if (!layout.isEditorInFront) return;
    router.adjust({ stage: 'files', panel: undefined });
    layout.show({ editor: false });
    workbench.showEditor(true);
  });
  $effect(() => (needsRoom ? untrack(() => dock.enlargeTemporarily()) : undefined));
  // Poll until an open dialog is gone. `focusin` reveals that a dialog has opened, but no event fires when it's unmounted.
  $effect(() => (hasDialog ? every(DIALOG_CHECK_MS, checkDialog) : undefined));
  $effect(() => {
    applyAppearance(dock.appearance);
    return on(document, APPEARANCE_CHANGED, () => untrack(() => applyAppearance(dock.appearance)));
  });
  $effect(() => {
    if (lab.lab && !parameters.readonly) lab.undo.start(lab, lab.lab, false);
  });
  $effect(() => {
    if (!dock.isFocusWanted || !element) return;
    dock.isFocusWanted = false;
    if (dock.isOpen && tab === 'terminal' && !startup.elsewhere && !terminals.busy && !terminals.question) untrack(() => terminals.focus());
    else enterPane(element.querySelector(dock.isOpen ? 'main' : 'header')!);
  });

  function checkDialog(): void {
    hasDialog = document.querySelector('dialog[open]') !== null;
  }

  function leaveByKey(event: KeyboardEvent): void {
    const isInBar = event.target instanceof Element && event.target.closest('.dock-head:not(:has([popover]))');
    if (hasDialog || (event.key !== 'F6' && !(event.key === 'Escape' && isInBar))) return;
    event.preventDefault();
    event.stopPropagation();
    dock.leave();
  }
</script>

<svelte:document onfocusin={checkDialog} onkeydowncapture={leaveByKey} />

<div
  class={['course-dock flex-column', { narrow: dock.isNarrow, collapsed: !dock.isOpen, 'one-shell': terminals.tabs.length === 1 }]}
  data-tab={tab}
  bind:this={element}
>
  <ErrorBoundary><DockHead {tab} /></ErrorBoundary>
  <div class="dock-notices" bind:offsetHeight={noticesPx}>
    <ErrorBoundary><WorkStrip /><Notices isFailureExplained={dock.offersRepair} /></ErrorBoundary>
  </div>
  {#if dock.isHandingIn}<Lazy load={loadHandIn} />{/if}
  {#if startup.elsewhere}
    <ElsewherePane elsewhere={startup.elsewhere} />
  {:else}
    <main class="dock-body fill">
      <h1 class="visually-hidden">{frameTexts().title}</h1>
      {#if panels.includes('terminal')}<ErrorBoundary><TerminalPanel /></ErrorBoundary>{/if}
      {#if tab === 'terminal'}
        {#if dock.isOpen && !dock.isNarrow && panels.includes('map')}<ErrorBoundary><NodeSummary /></ErrorBoundary>{/if}
      {:else if panelTab}
        <Panel isDocked />
      {:else}
        <div class="dock-view flex-column">
          {#if router.stage === 'map'}<SceneStage /><PageAvailability />{:else}<Lazy load={LAZY_VIEWS[router.stage]} />{/if}
        </div>
        {#if router.panel}<Panel />{/if}
      {/if}
    </main>
  {/if}
</div>
