<!-- A track's card on the Learn page: the learner's progress, and links to its lessons. -->
<script lang="ts">
  import type { Track } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import { getViews } from '../../../state/context.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import ProgressCells from './progress-cells.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { path, track }: { path: PathView; track: Track } = $props();
  const { router } = getViews();
  const texts = $derived(homeTexts());
  const advanced = $derived(path.advancedOf(track).length);
</script>

{#snippet link(text: string, topic: string)}
  <Button variant="link" aria-describedby="track-{track}" onclick={() => router.go('learn', topic)}>
    {text}
    <Icon name="ChevronRight" />
  </Button>
{/snippet}

<div class="home-card" data-track={track}>
  <h3 id="track-{track}">{texts.tracks[track].title}</h3>
  <p class="soft lead">{texts.tracks[track].lead}</p>
  <ProgressCells {path} {track} />
  <div class="home-rows">
    <div class="home-row">
      {@render link(texts.track.all(path.coreOf(track).length, advanced > 0), track)}
      {#if advanced > 0}{@render link(texts.track.advanced(advanced), `${track}/advanced`)}{/if}
    </div>
  </div>
</div>
