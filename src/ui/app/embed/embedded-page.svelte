<!-- The lab in somebody else's page: status, the panels that the address names, one task, the terminal. It fills its frame, and tells how high it would like that to be. -->
<script lang="ts">
  import './embedded.css';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import { getViews } from '../../state/context.ts';
  import ElsewherePane from '../shell/elsewhere.svelte';
  import { LAZY_VIEWS, loadLesson, loadWorkspace } from '../shell/views.ts';
  import Lazy from '../../components/lazy.svelte';
  import { BESIDE, isView } from '../../state/named-panels.ts';
  import Notices from '../shell/notices.svelte';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import SceneStage from '../../features/cluster/scenes/scene-stage.svelte';
  import Panel from '../shell/panel.svelte';
  import { BAR_PX, SIX_ROWS_PX } from '../../state/terminals/terminals.svelte.ts';
  import TerminalPanel from '../shell/terminal-panel.svelte';
  import PastSentence from '../../features/cluster/time/past-sentence.svelte';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import TimeBar from '../../features/cluster/time/time-bar.svelte';
  import EmbeddedHead from './embedded-head.svelte';
  import { mapHeightPx, reportHeight, WANTED_PX } from './heights.ts';
  import TaskBar from './task-bar.svelte';
  import WorkStrip from '../shell/work-strip.svelte';
  import { untrack } from 'svelte';
  import { hasBuiltInContent } from '../../state/offered.ts';

  const loadTask = () => import('../../features/course/practice/task-pane.svelte');

  const { lab, router, layout, learning, comparing, terminals, parameters, startup } = getViews();
  const { panels } = parameters;
  const hasView = $derived(panels.some(isView) || layout.isEditorInFront);
  const hasTerminal = panels.includes('terminal');
  const firstBeside = panels.map((name) => BESIDE[name]).find(Boolean);
  const hasWork = $derived(hasView || firstBeside !== undefined);
  const session = $derived(learning.session);
  const isLearning = $derived(session !== undefined || ((parameters.task ?? parameters.lesson) !== undefined && !lab.lab));
  /** The etcd task never stands in for a lesson or task that couldn't be opened. */
  const offersTask = panels.includes('lesson') && hasBuiltInContent() && (parameters.task ?? parameters.lesson) === undefined;
  const hasLesson = $derived(isLearning && panels.includes('lesson'));
  /** Lessons ask to step and to change the speed. */
  const hasTime = $derived(panels.includes('timeline') || (isLearning && !parameters.isConfined));
  const isTerminalAlone = $derived(hasTerminal && !hasWork && !hasLesson);
  const px = $state({ workWidth: 0, top: 0, foot: 0 });
  const isSideBySide = $derived(hasLesson && hasWork && !layout.isOneColumn);
  /** In one column, the lesson has a small scene of its own, and a view takes the lesson's place. */
  const isLessonInFront = $derived(hasLesson && !isSideBySide && (layout.isLessonShown || !session || !hasView));
  const showsView = $derived(hasView && !isLessonInFront);
  /** A panel never covers the view. If they don't fit side by side, it goes below. */
  const isPanelBelow = $derived(px.workWidth < (hasLesson ? 900 : 700));
  const workPx = $derived.by(() => {
    if (!hasWork) return 0;
    if (isLessonInFront) return router.panel ? WANTED_PX.panelBelow : 0;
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
    if (isSideBySide && untrack(() => terminals.isHidden)) terminals.resize(SIX_ROWS_PX, Infinity);
  });
  // With no view behind it, a panel cannot be closed.
  $effect(() => {
    if (!hasView && firstBeside && !router.panel) router.adjust({ panel: firstBeside });
  });
  $effect(() => {
    const lessonPx = hasLesson ? WANTED_PX.lesson : 0;
    const middlePx = isLessonInFront ? workPx + lessonPx : Math.max(workPx, lessonPx);
    const terminalPx = isTerminalAlone ? WANTED_PX.terminal : hasTerminal && !comparing.pair ? (terminals.heightPx ?? 0) : 0;
    const belowPx = px.foot + terminalPx;
    const mainPx = isSideBySide ? Math.max(lessonPx, workPx + belowPx) : middlePx + belowPx;
    if (px.top > 0) reportHeight(px.top + (startup.elsewhere ? WANTED_PX.elsewhere : mainPx));
  });
</script>

<div
  class="embedded flex-column"
  class:side-by-side={isSideBySide}
  class:lesson-behind={hasLesson && !isSideBySide && !isLessonInFront}
  class:lesson-in-front={isLessonInFront}
  class:panel-below={isPanelBelow}
  class:setting-up={learning.task?.phase === 'preparing'}
  class:no-view={!hasView}
  class:comparing={comparing.pair}
  class:terminal-alone={isTerminalAlone}
  class:terminal-shut={terminals.isHidden && !isTerminalAlone}
  style:--terminal="{terminals.heightPx}px"
  style:--work="{workPx}px"
  bind:clientWidth={null, (widthPx) => layout.resize(widthPx ?? 0)}
>
  <div bind:offsetHeight={px.top}>
    <ErrorBoundary><EmbeddedHead hasPause={!hasTime || learning.hidesTimeBar} /><WorkStrip /><Notices /></ErrorBoundary>
  </div>
  {#if startup.elsewhere}
    <ElsewherePane elsewhere={startup.elsewhere} />
  {:else}
    <main>
      <h1 class="visually-hidden">{frameTexts().title}</h1>
      <div class="embedded-middle flex-column">
        {#if hasLesson}
          <div class="embedded-lesson">
            {#if learning.task}<Lazy load={loadTask} />{:else if session}{#key session}<Lazy load={loadLesson} />{/key}{/if}
          </div>
        {/if}
        {#if hasWork}
          <div class="embedded-work" bind:clientWidth={px.workWidth}>
            {#if showsView}
              <div class="stage">
                {#if layout.isEditorInFront}
                  <Lazy load={loadWorkspace} />
                {:else if router.stage === 'map'}
                  <PastSentence />
                  <ThenOrNow><SceneStage /></ThenOrNow>
                {:else}
                  {#key session}{#key router.stage}<Lazy load={LAZY_VIEWS[router.stage]} />{/key}{/key}
                {/if}
              </div>
            {/if}
            {#if router.panel}<ThenOrNow><Panel /></ThenOrNow>{/if}
          </div>
        {/if}
      </div>
      <div bind:offsetHeight={px.foot}>
        <ErrorBoundary
          >{#if comparing.pair}{@render comparing.pair.foot()}{:else if hasTime}<TimeBar />{/if}</ErrorBoundary
        >
        {#if offersTask && !isLearning && !parameters.readonly}{#key lab.spec}<ErrorBoundary><TaskBar /></ErrorBoundary>{/key}{/if}
      </div>
      {#if hasTerminal}<ErrorBoundary><TerminalPanel /></ErrorBoundary>{/if}
    </main>
  {/if}
</div>
