<!-- A track's progress bar, with one segment per core lesson, and the number of lessons that are done. -->
<script lang="ts">
  import type { Track } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import Marked from '../../../components/marked.svelte';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';

  const { path, track }: { path: PathView; track: Track } = $props();
  const texts = $derived(homeTexts().track);
  const core = $derived(path.coreOf(track));
  const left = $derived(core.filter(({ id }) => !path.isDone(id)));
  const minutes = $derived(left.reduce((sum, head) => sum + head.minutes, 0));
  const next = $derived(path.next);
</script>

<span class="cells" aria-hidden="true">
  {#each core as { id } (id)}<span class={{ done: path.isDone(id), now: next?.id === id }}></span>{/each}
</span>
<p>
  {#if core.some(({ id }) => path.progressOf(id))}
    <Marked text={texts.done(core.length - left.length, core.length, path.advancedOf(track).length > 0)} />
  {:else}{texts.notStarted}{/if}
  {#if minutes > 0}<span class="soft left">· {homeTexts().resume.left(minutes)}</span>{/if}
</p>

<style>
  .left {
    white-space: nowrap;
  }
  .cells {
    display: flex;
    gap: 3px;
    margin-top: var(--s2);
  }
  .cells span {
    flex: 1;
    height: 8px;
    border-radius: 3px;
    background: var(--line-soft);
  }
  .cells .now {
    border: 1.5px solid var(--accent);
    background: var(--accent-soft);
  }
  .cells .done {
    background: var(--ok);
  }
</style>
