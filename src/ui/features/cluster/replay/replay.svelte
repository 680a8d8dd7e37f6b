<!--
  Replays an etcd election or an API request in place of the scene. Until the recording is complete, the live scene stays visible.
  Start with recording.ts for the data model, and then player.svelte.
-->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { replayTexts } from '#texts/en/replay.ts';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import { playsOnMap } from '../../../state/router/route.ts';
  import Player from './player.svelte';
  import { ReplaySearch } from './replay-search.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';

  const views = getViews();
  const { lab, router, layout, learning } = views;
  const texts = $derived(replayTexts().player);
  const choice = $derived(playsOnMap(router.replay) ? undefined : router.replay);
  let search = $state.raw<ReplaySearch>();
  const dropReplay = (): void => router.dropRecording();
  const opener = document.activeElement;

  $effect(() => {
    const asked = choice;
    if (asked) search = untrack(() => new ReplaySearch(asked, views));
  });
  $effect(() => (search?.status === 'waiting' ? untrack(() => search?.watch()) : undefined));
  // Close the replay when a phone switches to the terminal, which takes its place. A replay could also answer an open prediction.
  $effect(() => {
    if (layout.isTerminalShown || awaitsPrediction(learning)) dropReplay();
  });
  onMount(() => lab.lab?.on('cluster', dropReplay));
  onMount(() => () => {
    dropReplay();
    const isFocusLost = document.activeElement === document.body;
    // Wait a tick before restoring the focus. The opener may be in a panel that stays hidden until the page is laid out again.
    if (isFocusLost && opener instanceof HTMLElement) void tick().then(() => opener.focus());
  });
</script>

{#if search?.status === 'found' && search.found}
  {#key search}<Player recording={search.found.recording()} />{/key}
{:else if search && choice}
  <Notice isBanner tone="info">
    <p role="status">
      {#if search.status === 'none'}
        {search.problem === undefined ? texts.none[choice.of] : texts.exampleFailed(search.problem)}
      {:else}
        <Marked text={search.example ? texts.example(search.example) : texts.waiting[choice.of]} />
        {#if lab.clock.status.rate === 0}{texts.resumeTime}{/if}
      {/if}
    </p>
    {#if search.status === 'waiting' && search.found}
      <Button onclick={() => search?.stopWaiting()}>{texts.showNow}</Button>
    {:else if search.status === 'none' && search.canRunExample}
      <Button onclick={() => search?.runExample()}>{texts.runExample}</Button>
    {/if}
    <Button onclick={() => router.closeReplay()}>{search.status === 'none' ? texts.close : texts.cancel}</Button>
  </Notice>
{/if}
