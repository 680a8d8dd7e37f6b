<!-- One trial, or several with equal results. It opens to show the finding. -->
<script lang="ts">
  import { drillTexts } from '#texts/en/drill.ts';
  import { asBold } from '#texts/markup.ts';
  import { wordFinding } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import KindIcon from '../../../components/kind-icon.svelte';
  import Marked from '../../../components/marked.svelte';
  import { machineKind } from '../../../model/drill/chips.ts';
  import { MEASURES, targetResults, trialTitle, type TrialRow } from '../../../model/drill/rows.ts';
  import type { DrillRun } from './drill-run.svelte.ts';
  import TrialFinding from './trial-finding.svelte';
  import TrialResult from './trial-result.svelte';

  const { drill, row, isOpen, onToggle }: { drill: DrillRun; row: TrialRow; isOpen: boolean; onToggle: () => void } = $props();
  const { trial, names } = $derived(row);
  const texts = $derived(drillTexts());
  const words = $derived(wordFinding(trial.finding));
  const boldNames = $derived(names.map(asBold));
  const hasVisitors = $derived(targetResults(trial).length > 0 || trial.visitors.outcome !== 'ok');
</script>

<li class={{ open: isOpen }}>
  <div class="line">
    <button type="button" class="flex-row" aria-expanded={isOpen} onclick={onToggle}>
      <Icon name={isOpen ? 'ChevronDown' : 'ChevronRight'} />
      <KindIcon kind={machineKind(trial)} isQuiet />
      <span class="breakable">
        <span class="title"><Marked text={trialTitle(trial, boldNames)} /></span>
        {#if trial.isSinglePointOfFailure}<b class="flag bad">{texts.trial.singlePoint}</b>{/if}
        {#if trial.blocked}<b class="flag warn"><Icon name="Ban" /> {texts.trial.blocked}</b>{/if}
        {#if names.length > 1}<span class="flag soft">{texts.trial.count(names.length)}</span>{/if}
        <small class="fine-print"><Marked text={words.summary} /></small>
      </span>
    </button>
    {#each MEASURES as measure (measure)}
      <p data-measure={measure}>
        <span class="label fine-print">{texts.columns[measure].title}</span>
        <TrialResult result={measure === 'visitors' && !hasVisitors ? undefined : row[measure]} />
      </p>
    {/each}
  </div>
  {#if isOpen}<TrialFinding {drill} {trial} {words} />{/if}
</li>

<style>
  li {
    border-top: 1px solid var(--line-soft);
  }
  .open {
    box-shadow: inset 3px 0 var(--accent);
  }
  .line {
    display: grid;
    grid-template-columns: var(--columns);
    align-items: center;
  }
  button {
    --kind-icon: 27px;
    gap: var(--s2h);
    min-height: 48px;
    padding: var(--s1) var(--s2) var(--s1) var(--s4);
    text-align: left;
    outline-offset: -3px;
  }
  button:hover .title {
    text-decoration: underline;
  }
  .title,
  .flag {
    margin-right: var(--s1h);
  }
  .flag {
    display: inline-block;
    font-size: var(--text-small);
  }
  .bad {
    color: var(--bad);
  }
  .warn {
    color: var(--warn);
  }
  small {
    display: block;
  }
  p {
    position: relative;
    padding-right: var(--s1);
  }
  /* Here the column's heading shows the label, so it's only for screen readers. */
  @container drill (min-width: 760px) {
    .label {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @container drill (max-width: 759.98px) {
    li {
      border-color: var(--line);
    }
    .line {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s0h);
      padding-block: var(--s1) var(--s2);
    }
    p {
      display: flex;
      align-items: center;
      padding-left: var(--s4);
    }
    .label {
      flex: 0 0 88px;
    }
  }
</style>
