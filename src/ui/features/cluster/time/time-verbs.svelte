<!-- The timeline's Pause and Undo buttons. -->
<script lang="ts">
  import { timeTexts } from '#texts/en/time.ts';
  import { getViews } from '../../../state/context.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const loadUndo = () => import('./undo-button.svelte');

  const { lab, router, learning } = getViews();
  const texts = $derived(timeTexts());
  const isPaused = $derived(lab.clock.status.rate === 0);
  /** During a lesson's replay, the lesson's own button is the primary one. */
  const isNext = $derived(isPaused && !(learning.lesson && router.replay));
</script>

<Button variant={isNext ? 'primary' : 'quiet'} disabled={!lab.lab} onclick={() => lab.clock.setPaused(!isPaused)}>
  <Icon name={isPaused ? 'Play' : 'Pause'} />
  {isPaused ? texts.goOn : texts.pause}
</Button>
{#if lab.undo.loaded}<Lazy load={loadUndo} />{/if}
