<!-- Draws a finding: the machine with the pods that it lost, their replacement, and the volume that ties them to the machine. -->
<script lang="ts">
  import type { DrillTrial } from '#lab';
  import { drillTexts } from '#texts/en/drill.ts';
  import Icon from '../../../components/icon.svelte';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { secondsText } from '../../../model/drill/rows.ts';

  const PODS_SHOWN = 3;

  const { trial }: { trial: DrillTrial } = $props();
  const { lostPods = [], replacement, volume } = $derived(trial.finding);
  const texts = $derived(drillTexts().drawing);
  const isOff = $derived(trial.action === 'power-off');
</script>

<div class="drawing small-text breakable">
  <div class={['machine', { hatched: isOff, off: isOff }]}>
    <p class="name"><b>{trial.machine}</b> <b class={isOff ? 'bad' : 'warn'}>{isOff ? texts.off : texts.drained}</b></p>
    {#each lostPods.slice(0, PODS_SHOWN) as name, at (at)}
      {const fate = $derived(trial.pods.blocked.some((key) => key.endsWith(`/${name}`)) ? texts.stays : texts[isOff ? 'lost' : 'evicted'])}
      <p class="part soft"><KindIcon kind="pod" isQuiet /> <code>{name}</code> <span>{fate}</span></p>
    {/each}
    {#if lostPods.length > PODS_SHOWN}<p class="part soft">{texts.morePods(lostPods.length - PODS_SHOWN)}</p>{/if}
    {#if volume}<p class="part volume"><KindIcon kind="volume" /> <b>{texts.volume}</b> <code class="soft">{volume.claim}</code></p>{/if}
  </div>
  {#if replacement}
    <p class="arrow soft">
      {#if volume}{texts.needsVolume}{/if}<Icon name={volume ? 'ArrowLeft' : 'ArrowRight'} />
    </p>
    <div class="machine">
      <p class="name"><b>{texts.replacement}</b></p>
      <p class="note soft">{texts.created(secondsText(replacement.createdAfterSeconds))}</p>
      <p class="part new">
        <KindIcon kind="pod" /> <code>{replacement.name}</code>
        <b class={{ warn: replacement.status !== 'Running' }}>{replacement.status}</b>
      </p>
    </div>
  {/if}
</div>

<style>
  .drawing {
    flex: 0 1 620px;
    display: flex;
    min-width: 0;
  }
  .machine {
    flex: 0 1 250px;
    display: grid;
    align-content: space-between;
    gap: var(--s1);
    min-width: 0;
    padding: var(--s1h);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  .arrow + .machine {
    flex-grow: 1;
  }
  .off,
  .new {
    border: 1px dashed var(--line-control);
  }
  .name,
  .part {
    display: flex;
    align-items: center;
    gap: var(--s1h);
    padding: 3px var(--s1);
    border-radius: var(--radius-small);
  }
  .name > :first-child,
  code {
    flex: 1;
  }
  .part > :is(span, b) {
    flex: none;
  }
  .note {
    padding-inline: var(--s1);
  }
  .volume {
    border: 1px solid var(--line);
    background: var(--sunk);
  }
  .volume code {
    text-align: right;
  }
  .bad {
    color: var(--bad);
  }
  .warn {
    color: var(--warn);
  }
  .arrow {
    --icon: 18px;
    flex: none;
    display: grid;
    place-items: center;
    align-content: end;
    max-width: 80px;
    padding: 0 var(--s1h) var(--s2h);
    text-align: center;
  }
  @container drill (max-width: 599.98px) {
    .drawing {
      flex-direction: column;
    }
    .machine {
      flex: none;
    }
    .arrow {
      display: flex;
      justify-content: center;
      gap: var(--s1);
      max-width: none;
      padding: var(--s1);
    }
    .arrow > :global(svg) {
      rotate: 90deg;
    }
  }
</style>
