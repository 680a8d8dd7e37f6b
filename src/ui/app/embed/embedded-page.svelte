<!--
  The layout of an embedded lab: the status, the URL's panels, a task and the terminal. It fills its frame and reports its preferred
  height.
-->
<script lang="ts">
  import './embedded.css';
  import { frameTexts } from '#texts/en/frame.ts';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import { getViews } from '../../state/context.ts';
  import ElsewherePane from '../shell/elsewhere.svelte';
  import { LAZY_VIEWS, loadLesson, loadSpotLine, loadStrip, loadWorkspace } from '../shell/views.ts';
  import Lazy from '../../components/lazy.svelte';
  import { SIDE_PANELS, isView } from '../../state/named-panels.ts';
  import Notices from '../shell/notices.svelte';
  import SceneStage from '../../features/cluster/scenes/scene-stage.svelte';
  import Panel from '../shell/panel.svelte';
  import { BAR_PX } from '../../state/terminals/terminals.svelte.ts';
  import TerminalPanel from '../shell/terminal-panel.svelte';
  import PastSentence from '../../features/cluster/time/past-sentence.svelte';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import Timeline from '../../features/cluster/time/timeline.svelte';
  import PageAvailability from '../../features/visitors/page-availability.svelte';
  import EmbeddedHead from './embedded-head.svelte';
  import { mapHeightPx, reportHeight, WANTED_PX } from './heights.ts';
  import TaskBar from './task-bar.svelte';
  import WorkStrip from '../shell/work-strip.svelte';
  import PageTabs from '../shell/page-tabs.svelte';
  import { showsStrip } from '../shell/terminal-height.ts';
  import { hasBuiltInContent } from '../../state/offered.ts';

  const loadHiddenShell = () => import('./hidden-shell.svelte');
  const loadTask = () => import('../../features/course/practice/task-pane.svelte');

  const views = getViews();
  const { lab, router, layout, learning, comparing, terminals, parameters, startup } = views;
  const { panels } = parameters;
  const hasView = $derived(panels.some(isView) || layout.isEditorInFront);
  const hasTerminal = panels.includes('terminal');
  const firstBeside = panels.map((name) => SIDE_PANELS[name]).find(Boolean);
  const hasWork = $derived(hasView || firstBeside !== undefined);
  const session = $derived(learning.session);
  const isLearning = $derived(session !== undefined || ((parameters.task ?? parameters.lesson) !== undefined && !lab.lab));
  /**
   * Whether to offer the built-in etcd exercise. It's not offered if the URL names a lesson or task, even one that couldn't be opened, or
   * on blank machines, which have no etcd.
   */
  const offersTask = $derived(
    panels.includes('lesson') &&
      hasBuiltInContent() &&
      (parameters.task ?? parameters.lesson) === undefined &&
      (lab.spec ?? parameters.spec).controlPlanes !== 0,
  );
  /** A cluster that couldn't start has a banner, which offers the repair. */
  const hasTaskBar = $derived(offersTask && !isLearning && !parameters.readonly && lab.phase !== 'failed');
  const hasLesson = $derived(isLearning && panels.includes('lesson'));
  /** Whether the timeline is shown. Lessons need it, because they ask the learner to step time and change its speed. */
  const hasTime = $derived(panels.includes('timeline') || (isLearning && !parameters.isConfined));
  const isTerminalAlone = $derived(hasTerminal && !hasWork && !hasLesson);
  const px = $state({ workWidth: 0, top: 0, foot: 0 });
  const tabs = $derived(
    (['lesson', hasWork && 'view', hasTerminal && !comparing.pair && 'terminal'] as const).filter((tab) => tab !== false),
  );
  const isTabbed = $derived(hasLesson && layout.isCompact);
  const isSideBySide = $derived(hasLesson && !isTabbed && tabs.length > 1);
  const hasStrip = $derived(hasView && showsStrip(views));
  const usualTerminalPx = $derived(hasLesson && !learning.task ? WANTED_PX.sixRows : WANTED_PX.terminalBelow);
  const terminalPx = $derived(terminals.heightPx ?? usualTerminalPx);
  /** Whether the panel goes below the view, because they don't fit side by side. A panel never covers the view. */
  const isPanelBelow = $derived(px.workWidth < (hasLesson ? 900 : 700));
  const workPx = $derived.by(() => {
    if (!hasWork) return 0;
    const mapPx =
      hasView && !layout.isEditorInFront && router.stage === 'map'
        ? mapHeightPx(lab.spec ?? parameters.spec, px.workWidth)
        : WANTED_PX.view;
    if (!router.panel || !hasView) return mapPx;
    return isPanelBelow ? mapPx + WANTED_PX.panelBelow : Math.max(mapPx, WANTED_PX.panel);
  });

  terminals.resize(BAR_PX, Infinity);
  if (panels[0] === 'terminal') terminals.show();

  $effect(() => {
    if ((isTabbed || isSideBySide) && hasTerminal) terminals.resetHeight();
  });
  // An embed that has only side panels would be empty without an open one, so reopen the first panel.
  $effect(() => {
    if (!hasView && firstBeside && !router.panel) router.adjust({ panel: firstBeside });
  });
  $effect(() => {
    // Beside a lesson, use the terminal's default height, so that resizing the terminal changes the scene's height and not the frame's.
    const sharedPx = hasLesson ? usualTerminalPx : terminalPx;
    const belowPx = px.foot + (isTerminalAlone ? WANTED_PX.terminal : hasTerminal && !comparing.pair ? sharedPx : 0);
    const mainPx = isTabbed ? WANTED_PX.lesson : Math.max(hasLesson ? WANTED_PX.lesson : 0, workPx + belowPx);
    if (px.top > 0) reportHeight(px.top + (startup.elsewhere ? WANTED_PX.elsewhere : mainPx));
  });
</script>

<div
  class={[
    'embedded flex-column',
    {
      'side-by-side': isSideBySide,
      'with-lesson': hasLesson,
      tabbed: isTabbed,
      'large-terminal': hasStrip || !hasWork,
      'panel-below': isPanelBelow,
      'setting-up': learning.task?.phase === 'preparing',
      'no-view': !hasView,
      comparing: comparing.pair,
      'terminal-alone': isTerminalAlone,
      'terminal-shut': terminals.isHidden && !isTerminalAlone,
    },
  ]}
  data-tab={isTabbed ? layout.tabAmong(tabs) : undefined}
  style:--terminal="{terminalPx}px"
  style:--work="{workPx}px"
>
  <div bind:offsetHeight={px.top}>
    <ErrorBoundary><EmbeddedHead hasPause={!hasTime || learning.hidesTimeline} /><WorkStrip /><Notices /></ErrorBoundary>
    {#if isTabbed && !startup.elsewhere}<PageTabs {tabs} {hasView} />{/if}
  </div>
  {#if startup.elsewhere}
    <ElsewherePane elsewhere={startup.elsewhere} />
  {:else}
    <main>
      <h1 class="visually-hidden">{frameTexts().title}</h1>
      <div class="embedded-middle flex-column">
        {#if hasLesson}
          {#if learning.task}<Lazy load={loadTask} failedClass="lesson-pane" />{:else if session}{#key session}<Lazy
                load={loadLesson}
                failedClass="lesson-pane"
              />{/key}{/if}
        {/if}
        {#if hasWork}
          <div class="embedded-work" bind:clientWidth={px.workWidth}>
            {#if hasStrip}
              <div class="strip-box"><Lazy load={loadStrip} /></div>
            {:else if hasView}
              <div class="stage">
                {#if layout.isEditorInFront}
                  <Lazy load={loadWorkspace} />
                {:else if router.stage === 'map'}
                  <PastSentence />
                  <ThenOrNow><SceneStage /></ThenOrNow>
                {:else}
                  {#key session}{#key router.stage}<Lazy load={LAZY_VIEWS[router.stage]} />{/key}{/key}
                {/if}
                {#if views.spotlight.needsLine}<Lazy load={loadSpotLine} />{/if}
              </div>
            {/if}
            {#if router.panel}<ThenOrNow><Panel /></ThenOrNow>{/if}
          </div>
        {/if}
      </div>
      <div class="embedded-foot" bind:offsetHeight={px.foot}>
        <ErrorBoundary>
          {#if comparing.pair}{@render comparing.pair.foot()}{:else if hasTime}<Timeline
            />{:else if hasView && router.stage === 'map'}<PageAvailability />{/if}
        </ErrorBoundary>
        {#if hasTaskBar}{#key lab.spec}<ErrorBoundary><TaskBar /></ErrorBoundary>{/key}{/if}
      </div>
      {#if hasTerminal}<ErrorBoundary><TerminalPanel isFullHeight={isTabbed || !hasWork} /></ErrorBoundary>{/if}
      {#if !hasTerminal && hasLesson && learning.lesson && !parameters.readonly}<Lazy load={loadHiddenShell} />{/if}
    </main>
  {/if}
</div>
