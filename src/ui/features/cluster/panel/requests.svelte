<!-- The Requests panel: lists the traced commands and the selected one's hops, numbered as on the map. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { timeTexts } from '#texts/en/time.ts';
  import { replayTexts } from '#texts/en/replay.ts';
  import { beatTexts } from '#texts/en/beats.ts';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../../state/context.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import { apiCallsIn, listedCalls } from '../../../model/trace/api-calls.ts';
  import { followRequest } from '../../../model/trace/hops.ts';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import { mayReplayCommands } from '../../../state/replays.ts';
  import HopList from './hop-list.svelte';
  import Button from '../../../components/button.svelte';

  const views = getViews();
  const { lab, router, learning, trace, parameters } = views;
  const words = $derived(panelTexts().requests);
  const followed = $derived(trace.followed);
  const canReplay = $derived(router.reaches('map') && !lab.isPast && !awaitsPrediction(learning));
  const hasBeats = $derived(mayReplayCommands(views) && trace.recentCommands.some(({ traceId }) => traceId === followed?.traceId));

  $effect(() => {
    void lab.traffic?.fetchChanges;
    untrack(() => trace.readWith({ apiCallsIn, listedCalls, followRequest }, lab.traffic));
  });

  onMount(() => {
    if (!trace.isOpen) trace.open();
    return () => trace.close();
  });
  /** Escape closes the panel from anywhere but the terminal, where the shell needs the key. */
  function closeOnEscape({ key, target }: KeyboardEvent): void {
    const isTerminals = target instanceof Element && target.closest('.terminal') !== null;
    if (key === 'Escape' && !isTerminals) router.deselect();
  }
</script>

<svelte:window onkeydown={closeOnEscape} />

<h2>{words.title}</h2>
{#if !followed}
  <p class="fine-print">
    {lab.isPast ? timeTexts().notRecorded : lab.phase === 'ready' ? words.empty : words.notReady}
  </p>
  {#if canReplay && lab.phase === 'ready' && !parameters.readonly && !learning.session}
    <p class="action">
      <Button onclick={() => router.openReplay({ of: 'request', mayRunExample: true })}>{replayTexts().player.runExample}</Button>
    </p>
  {/if}
{:else}
  <label class="fine-print">
    {words.command}
    <select class="control" value={followed.traceId} onchange={(event) => trace.open(event.currentTarget.value)}>
      {#each trace.commands as { traceId, command, wallMs } (traceId)}
        <option value={traceId}>{clockText(wallMs)} {command}</option>
      {/each}
    </select>
  </label>
  {#if canReplay && followed.hops[0]?.span}
    <p class="action wrapping-row">
      {#if hasBeats}<Button onclick={() => router.openReplay({ of: 'beats', traceId: followed.traceId })}>
          {beatTexts().player.onMap}
        </Button>{/if}
      <Button onclick={() => router.openReplay({ of: 'request', traceId: followed.traceId })}>{replayTexts().player.replayRequest}</Button>
    </p>
  {/if}
  <HopList {followed} />
  <p class="fine-print">
    {words.times}
    {#if followed.earlierRequests > 0}
      {words.earlier(followed.earlierRequests)}
    {/if}
  </p>
{/if}

<style>
  h2 {
    padding-right: 30px;
    margin-bottom: var(--s2);
  }
  select {
    display: block;
    width: 100%;
    margin: var(--s1) 0 var(--s3);
    color: var(--ink);
  }
  .action {
    gap: var(--s2);
    margin: var(--s1) 0 var(--s3);
  }
</style>
