<!-- The layout of the full page: the header, lesson, current view, timeline and dock. A compact page has them in tabs. -->
<script lang="ts">
  import '../../components/styles/regions.css';
  import './message-band.css';
  import { frameTexts } from '#texts/en/frame.ts';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import { getViews } from '../../state/context.ts';
  import Elsewhere from './elsewhere.svelte';
  import Lazy from '../../components/lazy.svelte';
  import Notices from './notices.svelte';
  import { LAZY_VIEWS, loadGuide, loadLesson, loadSpotLine, loadStrip, loadWorkspace } from './views.ts';
  import { isView } from '../../state/named-panels.ts';
  import Panel from './panel.svelte';
  import PageTabs from './page-tabs.svelte';
  import { showsStrip } from './terminal-height.ts';
  import TerminalPanel from './terminal-panel.svelte';
  import PastSentence from '../../features/cluster/time/past-sentence.svelte';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import Timeline from '../../features/cluster/time/timeline.svelte';
  import TopBar from './top-bar.svelte';
  import ViewSwitch from '../../features/cluster/scenes/view-switch.svelte';
  import { playsOnMap } from '../../state/router/route.ts';
  import { typeIntoTerminal } from './type-anywhere.ts';
  import MapStage from './map-stage.svelte';

  const loadTask = () => import('../../features/course/practice/task-pane.svelte');

  const views = getViews();
  const { lab, router, layout, learning, comparing, terminals, parameters, preferences, startup, workbench } = views;
  const hasLab = $derived(parameters.panels.some(isView) || layout.isEditorInFront || router.stage === 'task');
  const hasStage = $derived(hasLab || parameters.panels.includes('lesson'));
  /** The open lesson's or task's session. Each session has its own cluster, so the views are recreated when it changes. */
  const session = $derived(learning.session);
  const hasLesson = $derived(session !== undefined && parameters.panels.includes('lesson'));
  const hasTerminal = $derived(parameters.panels.includes('terminal'));
  /** Whether Learn, Practice or the handbook is showing. These views have no terminal. */
  const isOnPath = $derived(!layout.isEditorInFront && (router.isOnList || (router.stage === 'handbook' && !hasLesson)));
  const hasGuide = $derived(router.guide !== '' && !session && !isOnPath);
  const isLearning = $derived(hasGuide || (hasLesson && !router.isOnList));
  /** Whether the panels are tabs in the terminal's bar. On a compact page, they're a sheet instead. */
  const hasDock = $derived(!layout.isCompact && !learning.isExam && !comparing.pair && (isLearning || (hasStage && !isOnPath)));
  /** Settings is opened from the header, and has a column of its own if there's room. */
  const isDocked = $derived(hasDock && (router.panel !== 'cluster' || isLearning || !layout.hasRoomForPanel));
  const hasView = $derived(hasLab || (hasStage && router.stage !== 'map'));
  const tabs = $derived(
    ([isLearning && 'lesson', (hasView || !!router.panel) && 'view', hasTerminal && !comparing.pair && 'terminal'] as const).filter(
      (tab) => tab !== false,
    ),
  );
  const hasStrip = $derived(hasView && showsStrip(views));
  const isTerminalFull = $derived(layout.isCompact || !hasView || (router.stage === 'task' && !workbench.hasTabs));
  const isElsewhere = $derived(startup.elsewhere !== undefined && router.stage !== 'handbook');
  const isOnMap = $derived(hasLab && router.stage === 'map' && !layout.isEditorInFront);

  /** Whether one of the lab's views is showing, which have a band for one message and the switch among them. */
  const hasBand = $derived(hasLab && isView(router.stage) && !hasStrip && !layout.isEditorInFront && !learning.isExam);
  /** The terminal is one line until it's used. Below the map, it starts open in a task, and if the URL asks for it. */
  const isFolded = $derived(!terminals.isUnfolded && !(isOnMap && !learning.lesson && (session !== undefined || parameters.opensTerminal)));
  const takesTyping = $derived(isOnMap && hasTerminal && hasDock && !parameters.readonly);
  const isLookingBack = $derived(lab.recording.shown !== undefined || (isOnMap && router.replay !== undefined));

  // A fault or another change doesn't end the welcome while the map is showing, because the map would move into its place.
  $effect(() => {
    const hasUsedMap = router.selection || router.replay || router.scene.show !== 'cluster';
    const isPaused = lab.phase === 'ready' && lab.clock.status.rate === 0;
    if (hasUsedMap || isPaused || (!isOnMap && lab.undo.loaded?.history.steps.length)) preferences.dismissWelcome();
  });
</script>

<svelte:window onkeydown={(event) => takesTyping && typeIntoTerminal(event, views)} />
<div
  class={[
    'page',
    {
      whole: router.stage !== 'map' || layout.isEditorInFront,
      'on-path': isOnPath,
      tabbed: layout.isCompact,
      pictured: layout.hasPictureInStep && hasLab && layout.tabAmong(tabs) === 'lesson' && !layout.isEditorInFront,
      'large-terminal': hasStrip || (!hasView && hasTerminal),
      'in-lesson': isLearning && learning.lesson,
      'reads-below-editor': layout.isEditorInFront && layout.isReadingStep,
      folded: isFolded,
      'in-exam': learning.isExam,
      learning: isLearning,
      'setting-up': learning.task?.phase === 'preparing',
      docked: isDocked,
      'no-view': !hasView,
      'no-terminal': !hasTerminal,
      'panel-open': router.panel && !learning.isExam,
      explains: router.panel === 'selected',
      overview: router.panel === 'selected' && !router.selection,
      replaying: playsOnMap(router.replay),
      'terminal-shown': layout.isTerminalShown || !hasStage,
    },
  ]}
  data-tab={layout.isCompact ? layout.tabAmong(tabs) : undefined}
  style:--terminal={terminals.heightPx === undefined ? undefined : `${terminals.heightPx}px`}
>
  <ErrorBoundary class="failed-head"><ThenOrNow><TopBar hasViews={hasStage && !isElsewhere} /></ThenOrNow></ErrorBoundary>
  {#if startup.elsewhere && isElsewhere}
    <Elsewhere elsewhere={startup.elsewhere} />
  {:else}
    {#if layout.isCompact}<PageTabs {tabs} {hasView} />{/if}
    <main id="main">
      <h1 class="visually-hidden">{frameTexts().title}</h1>
      {#if hasLesson && learning.task}<Lazy load={loadTask} failedClass="lesson-pane" />{:else if hasLesson}{#key session}<Lazy
            load={loadLesson}
            failedClass="lesson-pane"
          />{/key}{:else if hasGuide}<Lazy load={loadGuide} failedClass="lesson-pane" />{/if}
      <div class={['stage', { banded: hasBand, 'on-map': hasBand && isOnMap, 'looking-back': isLookingBack }]}>
        <ErrorBoundary><Notices isWaiting={isLookingBack} /></ErrorBoundary>
        {#if hasBand && (isOnMap || !layout.isCompact)}<ViewSwitch hasViews />{/if}
        {#if hasStrip}
          <div class="strip-box"><Lazy load={loadStrip} /></div>
        {:else if layout.isEditorInFront}
          <Lazy load={loadWorkspace} />
        {:else if router.stage !== 'map'}
          {#key session}{#key router.stage}<Lazy load={LAZY_VIEWS[router.stage]} />{/key}{/key}
        {:else if hasLab}
          <PastSentence />
          <ErrorBoundary><ThenOrNow><MapStage /></ThenOrNow></ErrorBoundary>
        {/if}
        {#if views.spotlight.needsLine && hasLab && !hasStrip}<Lazy load={loadSpotLine} />{/if}
      </div>
      <ErrorBoundary class="time">
        {#if comparing.pair}{@render comparing.pair.foot()}{:else if !learning.isExam}<Timeline />{/if}
      </ErrorBoundary>
      {#if hasTerminal}<ErrorBoundary class="terminal">
          <TerminalPanel isDock={hasDock} hasPanel={isDocked} isFullHeight={isTerminalFull} />
        </ErrorBoundary>{/if}
      {#if router.panel && !learning.isExam && (!isDocked || !hasTerminal)}<ThenOrNow><Panel /></ThenOrNow>{/if}
    </main>
  {/if}
</div>
