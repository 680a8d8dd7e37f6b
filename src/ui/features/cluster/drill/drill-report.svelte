<!-- A drill's headline, its controls and its results. -->
<script lang="ts">
  import { TRIAL_SECONDS_MAX } from '#lab';
  import { drillTexts } from '#texts/en/drill.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { panelTexts } from '#texts/en/panel.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Marked from '../../../components/marked.svelte';
  import { drillHeadline, drillLead } from '../../../model/drill/summary.ts';
  import { getViews } from '../../../state/context.ts';
  import { mayCompare } from '../../../state/fork.ts';
  import DrillNotices from './drill-notices.svelte';
  import { startDrill, type DrillRun } from './drill-run.svelte.ts';
  import TargetNotes from './target-notes.svelte';
  import TrialList from './trial-list.svelte';
  import WorkloadList from './workload-list.svelte';

  const { drill }: { drill: DrillRun } = $props();
  const views = getViews();
  const { lab, router } = views;
  const texts = $derived(drillTexts());
  const isRunning = $derived(drill.phase === 'running');
  const done = $derived(drill.trials.length + Math.min(1, drill.labSeconds / TRIAL_SECONDS_MAX));
  let heading = $state<HTMLElement>();

  // The button that led here is gone. After a replay, the open row takes the focus instead.
  $effect(() => {
    if (document.activeElement === document.body) heading?.focus();
  });
</script>

<section class="drill fill" aria-label={frameTexts().views.drill} data-pane>
  <div class="column">
    <p class="breadcrumbs flex-row">
      <Button variant="link" onclick={() => router.go('map')}><Icon name="ChevronLeft" />{frameTexts().views.map}</Button>
      <b>{frameTexts().views.drill}</b>
      {#if mayCompare(views)}
        <Button variant="link" class="to-compare" onclick={() => router.go('compare')}>
          {panelTexts().cluster.compare}<Icon name="ChevronRight" />
        </Button>
      {/if}
    </p>
    <header>
      <h2 class="breakable" tabindex="-1" bind:this={heading}><Marked text={drillHeadline(drill)} /></h2>
      <p class="lead soft">{drillLead(drill)}</p>
      <div class="controls">
        <!-- It's one button, so that it keeps the focus. -->
        <Button
          variant={drill.phase === 'idle' && 'primary'}
          disabled={!lab.lab}
          onclick={() => (isRunning ? drill.cancel() : startDrill(views))}
        >
          {#if isRunning}{texts.cancel}{:else if drill.phase === 'idle'}{texts.start}{:else}<Icon name="RotateCw" /> {texts.again}{/if}
        </Button>
        <label class={['flex-row', { soft: isRunning }]}>
          <input type="checkbox" disabled={isRunning} bind:checked={drill.includesZones} />{texts.zones}
        </label>
      </div>
    </header>
    <progress class={{ unused: !isRunning }} aria-label={texts.progress} max={drill.planned.length || 1} value={done}></progress>
    <DrillNotices {drill} />
    {#if drill.trials.length > 0}<TrialList {drill} />{/if}
    {#if drill.trials.length > 0 && drill.workloads.length > 0}<WorkloadList {drill} />{/if}
    <TargetNotes title={texts.unmeasured} notes={drill.unmeasured} />
    <TargetNotes title={texts.notes} notes={drill.start?.notes ?? []} />
    <p class="limits fine-print">{texts.limits}</p>
  </div>
</section>

<style>
  .drill {
    position: relative;
    overflow: auto;
    padding: var(--s2) min(var(--s6), 3%) var(--s3);
    container: drill / inline-size;
  }
  .column {
    max-width: 1280px;
    margin-inline: auto;
  }
  .breadcrumbs {
    flex-wrap: wrap;
    gap: 0 var(--s2h);
  }
  .breadcrumbs > :global(.to-compare) {
    margin-left: auto;
  }
  .breadcrumbs > :global(button),
  label {
    min-height: 24px;
  }
  :global(.tabbed) .breadcrumbs > :global(button),
  :global(.tabbed) label {
    min-height: 44px;
  }
  header {
    display: grid;
    grid-template: 'headline controls' auto 'lead controls' 1fr / minmax(0, 1fr) auto;
    gap: var(--s0h) var(--s4);
  }
  h2 {
    font-size: clamp(var(--text-heading), 2.1cqw, var(--text-display));
    font-weight: 700;
    outline: 0;
  }
  h2 :global(b) {
    color: var(--bad);
  }
  .lead {
    grid-area: lead;
    font-variant-numeric: tabular-nums;
  }
  .controls {
    grid-area: controls;
    display: flex;
    flex-direction: column;
    align-items: end;
    gap: var(--s0h) var(--s3);
  }
  label {
    gap: var(--s1h);
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  progress {
    display: block;
    width: 100%;
    height: 6px;
    margin-block: var(--s1);
    accent-color: var(--accent);
  }
  /* It keeps its place, so that the rows don't move when the drill ends. */
  .unused {
    visibility: hidden;
  }
  .limits {
    margin-top: var(--s3);
  }
  @container drill (max-width: 599.98px) {
    header {
      grid-template: 'headline' 'lead' 'controls' / minmax(0, 1fr);
    }
    h2 {
      min-height: 2lh;
    }
    .lead {
      min-height: 3lh;
    }
    .controls {
      flex-flow: row wrap;
      align-items: center;
    }
  }
</style>
