<!--
  etcd's quorum as a count: a seat for each voting member, filled for those that can reach each other. It's part of the band, in the margin or
  below the members. While it would give an answer away, it only names the band.
-->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { etcdLeader, etcdReach } from '#diagnoses';
  import { announceChanges } from '../../../components/announce.ts';
  import { awaitsGrade, awaitsPrediction } from '../../../state/neutral.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';

  /** `topPx` is its place in the margin. */
  const { boxes, topPx }: { boxes: Boxes; topPx: number | undefined } = $props();
  const drawing = getDrawing();
  const { live } = drawing;
  const { members, quorum, together, hasQuorum } = $derived(etcdReach(drawing.cluster.machines, drawing.cluster.faults));
  const isWithheld = $derived(live !== undefined && (awaitsPrediction(live.learning) || awaitsGrade(live.learning)));
  /** A cluster that is starting has no quorum to lose yet. */
  const isStarting = $derived(!hasQuorum && live?.lab.isStarting);
  const texts = $derived(mapTexts().quorum);
  const verdict = $derived.by(() => {
    if (!hasQuorum) return texts.lost;
    return etcdLeader(drawing.cluster.machines.values()) ? texts.held : texts.leaderless;
  });
</script>

<div class={['place', { 'in-margin': topPx !== undefined }]} style:top={topPx && `${topPx}px`} {@attach boxes.box('/quorum')}>
  {#if members > 0 && !isWithheld && !isStarting}
    <p class={{ lost: !hasQuorum }} data-quorum {@attach live && announceChanges}>
      <b>{verdict}</b>
      <span class="seats" style:--members={members}>
        {#each { length: members }, at (at)}<i class={{ taken: at < together }}></i>{/each}
      </span>
      <span>{texts.together(together, members)}, {texts.needs(quorum)}</span>
    </p>
  {:else if members > 1}<p><b>{texts.title}</b></p>{/if}
</div>

<style>
  .place {
    position: relative;
    z-index: 1;
    width: min(100%, 330px);
    height: 26px;
    margin-inline: auto;
  }
  .in-margin {
    position: absolute;
    left: calc(-1 * var(--margin));
    width: calc(var(--margin) - var(--s3));
    height: 36px;
  }
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0 var(--s1h);
    height: 100%;
    line-height: 18px;
    white-space: nowrap;
  }
  .in-margin p {
    flex-wrap: wrap;
    justify-content: flex-start;
  }
  b {
    color: var(--hue-etcd);
    font-size: var(--text-compact);
    font-weight: 600;
  }
  .in-margin b {
    width: 100%;
  }
  .lost b {
    color: var(--bad);
  }
  .seats {
    display: flex;
    gap: 2px;
  }
  :not(.in-margin) > p > .seats {
    order: -1;
  }
  i {
    width: min(15px, 68px / var(--members));
    aspect-ratio: 1;
    border: 1px solid var(--ink-soft);
    border-radius: 28%;
    forced-color-adjust: none;
  }
  .taken {
    border-color: var(--hue-etcd);
    background: var(--hue-etcd);
  }
</style>
