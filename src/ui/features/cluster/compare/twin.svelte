<!-- One column of the comparison: the cluster's diagram, followed by its settings or, once it's running, its health. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { topologyTexts } from '#texts/en/topology.ts';
  import { memberCount, quorumFacts } from '#diagnoses';
  import { clockText } from '../../../model/lab-clock.ts';
  import type { Comparison } from './comparison.svelte.ts';
  import Diagram from './diagram.svelte';
  import Outcome from './outcome.svelte';
  import ShapeChoice from './shape-choice.svelte';
  import type { ComparedShape } from './shapes.ts';

  const { comparison, at }: { comparison: Comparison; at: 0 | 1 } = $props();
  const shape = $derived(comparison.shapes[at]);
  const side = $derived(comparison.sides[at]);
  const { quorum, members } = $derived(quorumFacts(memberCount(shape)));
  /** This cluster's time. It updates when the first cluster's clock ticks, so that both columns change together. */
  const nowMs = $derived(comparison.sides[0]?.view.nowMs && side?.lab.time.now);

  function choose(chosen: ComparedShape): void {
    const [left, right] = comparison.shapes;
    comparison.shapes = at === 0 ? [chosen, right] : [left, chosen];
  }
</script>

<section class={{ right: at === 1 }} aria-label={at === 0 ? compareTexts().sides.left : compareTexts().sides.right}>
  <header>
    <h3>{comparison.labels.names[at]}</h3>
    {#if nowMs}<time class="fine-print" datetime={new Date(nowMs).toISOString()}>{clockText(nowMs)}</time>{/if}
  </header>
  <p class="soft compact-text">{topologyTexts().places.are[shape.topology]}<br />{compareTexts().quorum(quorum, members)}</p>
  <Diagram {shape} {side} />
  {#if side}
    <Outcome
      {side}
      name={comparison.labels.names[at]!}
      line={comparison.line}
      onverdict={(verdict) => comparison.markVerdict(at, verdict)}
    />
  {:else if comparison.phase === 'choosing'}
    <ShapeChoice {shape} onchange={choose} />
  {/if}
</section>

<style>
  section {
    grid-area: left;
  }
  .right {
    grid-area: right;
  }
  header {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
  }
  h3 {
    font-size: var(--text-heading);
  }
  time {
    font-variant-numeric: tabular-nums;
  }
  p {
    line-height: 17px;
  }
  /* Reserve room for the longer of the two descriptions, so that both diagrams line up. */
  @container compare (620px <= width < 1150px) {
    p {
      min-height: 68px;
    }
  }
</style>
