<!-- The whole page: head, rail of views, the stage with its time bar and terminal, the panel beside it. On a phone there is one view at a time. -->
<script lang="ts">
  import '../../components/styles/regions.css';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import Lazy from '../../components/lazy.svelte';
  import Notices from './notices.svelte';
  import { LAZY_VIEWS, loadLesson, loadWorkspace } from './views.ts';
  import { isView } from '../../state/named-panels.ts';
  import Panel from './panel.svelte';
  import Rail from './rail.svelte';
  import TerminalPanel from './terminal-panel.svelte';
  import PastSentence from '../../features/cluster/time/past-sentence.svelte';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import TimeBar from '../../features/cluster/time/time-bar.svelte';
  import TopBar from './top-bar.svelte';
  import MapStage from './map-stage.svelte';

  const loadElsewhere = () => import('./elsewhere.svelte');
  const loadTask = () => import('../../features/course/practice/task-pane.svelte');

  const { lab, router, layout, learning, comparing, terminals, parameters, preferences, startup } = getViews();
  const hasLab = $derived(parameters.panels.some(isView) || layout.isEditorInFront || router.stage === 'task');
  const hasStage = $derived(hasLab || parameters.panels.includes('lesson'));
  /** Each has a cluster of its own, so views begin anew with it. */
  const session = $derived(learning.session);
  const hasLesson = $derived(session !== undefined && parameters.panels.includes('lesson'));
  const hasTerminal = $derived(parameters.panels.includes('terminal'));
  const isLearning = $derived(hasLesson && !router.isOnList);
  /** Learn, Practice and the handbook have no terminal. */
  const isOnPath = $derived(!layout.isEditorInFront && (router.isOnList || (router.stage === 'handbook' && !hasLesson)));
  /** The panels are in the dock when their column is closed, or would squeeze the scene. A phone has no dock. */
  const isDocked = $derived.by(() => {
    if (layout.isPhone || learning.isExam || comparing.pair) return false;
    return isLearning || (hasStage && !isOnPath && (router.panel ? !layout.hasRoomForPanel : router.stage === 'map'));
  });
  const isLessonInFront = $derived(isLearning && layout.isOneColumn && (layout.isLessonShown || !hasLab));

  $effect(() => {
    const hasUsedMap = router.selection || router.replay || router.scene.show !== 'cluster' || lab.failover.story || lab.faults.length > 0;
    const isPaused = lab.phase === 'ready' && lab.clock.status.rate === 0;
    if (hasUsedMap || isPaused || lab.undo.loaded?.history.steps.length) preferences.dismissWelcome();
  });
</script>

<div
  class="page"
  class:whole={router.stage !== 'map' || layout.isEditorInFront}
  class:on-path={isOnPath}
  class:editing={layout.isEditorInFront}
  class:in-exam={learning.isExam}
  class:learning={isLearning}
  class:setting-up={learning.task?.phase === 'preparing'}
  class:docked={isDocked}
  class:lesson-shown={layout.isLessonShown}
  class:lesson-alone={!hasLab && router.stage === 'map'}
  class:no-stage={!hasStage}
  class:no-terminal={!hasTerminal}
  class:panel-open={router.panel && !learning.isExam}
  class:explains={router.panel === 'selected'}
  class:terminal-shown={layout.isTerminalShown || !hasStage}
  bind:clientWidth={null, (widthPx) => layout.resize(widthPx ?? 0)}
  style:--terminal={terminals.heightPx === undefined ? undefined : `${terminals.heightPx}px`}
>
  <ErrorBoundary class="failed-head"><ThenOrNow><TopBar /></ThenOrNow></ErrorBoundary>
  {#if startup.elsewhere && router.stage !== 'handbook'}
    <Lazy load={loadElsewhere} props={{ elsewhere: startup.elsewhere }} />
  {:else}
    <Rail form="rail" />
    <main id="main">
      <h1 class="visually-hidden">{frameTexts().title}</h1>
      {#if hasLesson && learning.task}<Lazy load={loadTask} failedClass="lesson-pane" />{:else if hasLesson}{#key session}<Lazy
            load={loadLesson}
            failedClass="lesson-pane"
          />{/key}{/if}
      <div class="stage">
        <ErrorBoundary><Notices /></ErrorBoundary>
        {#if layout.isEditorInFront}
          <Lazy load={loadWorkspace} />
        {:else if router.stage !== 'map'}
          {#key session}{#key router.stage}<Lazy load={LAZY_VIEWS[router.stage]} />{/key}{/key}
        {:else if hasLab && !isLessonInFront}
          <PastSentence />
          <ErrorBoundary><ThenOrNow><MapStage /></ThenOrNow></ErrorBoundary>
        {/if}
      </div>
      <ErrorBoundary class="time"
        >{#if comparing.pair}{@render comparing.pair.foot()}{:else if !learning.isExam}<TimeBar />{/if}</ErrorBoundary
      >
      {#if hasTerminal}<ErrorBoundary class="terminal"><TerminalPanel isDock={isDocked} /></ErrorBoundary>{/if}
      {#if router.panel && !learning.isExam && (!isDocked || !hasTerminal)}<ThenOrNow><Panel /></ThenOrNow>{/if}
    </main>
    <Rail form="tabs" />
  {/if}
</div>
