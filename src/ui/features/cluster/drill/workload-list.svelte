<!-- One row for each workload, with its worst trial. A row opens to show its own cause and the usual cure. -->
<script lang="ts">
  import type { DrillWorkload } from '#lab';
  import { drillTexts } from '#texts/en/drill.ts';
  import { wordFinding } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import Marked from '../../../components/marked.svelte';
  import { trialTitle, verdictText } from '../../../model/drill/rows.ts';
  import type { DrillRun } from './drill-run.svelte.ts';
  import ResultLabel from './result-label.svelte';

  const LOOKS = { survives: 'ok', outage: 'recovered', down: 'down', unmeasured: 'unmeasured' } as const;

  const { drill }: { drill: DrillRun } = $props();
  const texts = $derived(drillTexts());
  const lookOf = ({ verdict, seconds }: DrillWorkload) => (verdict === 'survives' && seconds > 0 ? 'degraded' : LOOKS[verdict]);
</script>

<div class="workloads surface">
  <p class="head">
    <b>{texts.workloads.title}</b>
    <small class="fine-print">{drill.phase === 'finished' ? texts.workloads.lead : texts.workloads.leadSoFar}</small>
  </p>
  <ul class="plain-list breakable">
    {#each drill.workloads as row (`${row.kind} ${row.name}`)}
      {const words = $derived(wordFinding(row.finding))}
      <li>
        <div class="top wrapping-row">
          <p>{row.kind} <b>{row.name}</b></p>
          <ResultLabel look={lookOf(row)} text={verdictText(row)} />
        </div>
        {#if row.trial && words.cause && words.cure}
          <details>
            <summary class="small-text"><b>{trialTitle(row.trial)}:</b> <Marked text={words.summary} /></summary>
            <p><b class="soft">{texts.finding.cause}:</b> <Marked text={words.cause} /></p>
            <p><b class="soft">{texts.finding.cure}:</b> <Marked text={words.cure} /></p>
          </details>
        {:else}
          <p class="fine-print"><Marked text={words.summary} /></p>
        {/if}
        {#each row.warnings as { finding, trial }, at (at)}
          {const source = $derived(trial ? `${trialTitle(trial)}: ` : '')}
          <p class="warning small-text">
            <Icon name="TriangleAlert" /> <span><Marked text={source + wordFinding(finding).summary} /></span>
          </p>
        {/each}
      </li>
    {/each}
  </ul>
</div>

<style>
  .workloads {
    margin-top: var(--s3);
    overflow: clip;
    box-shadow: var(--shadow);
  }
  .head {
    padding: var(--s1h) var(--s4);
    background: var(--sunk);
  }
  small {
    display: block;
  }
  li {
    padding: var(--s1h) var(--s4);
    border-top: 1px solid var(--line-soft);
  }
  .top {
    justify-content: space-between;
    gap: var(--s0h) var(--s3);
  }
  summary {
    min-height: 24px;
    cursor: pointer;
  }
  details p {
    max-width: 800px;
    margin-block: var(--s1);
  }
  .warning {
    display: flex;
    gap: var(--s1h);
  }
  .warning > :global(svg) {
    flex: none;
    margin-top: 0.2em;
    color: var(--warn);
  }
</style>
