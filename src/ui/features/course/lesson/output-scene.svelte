<!-- The Output scene shows the step's commands that have run, in full. It scrolls to the latest one's proof. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import SceneHeadline from '../../cluster/map/scene-headline.svelte';
  import CommandOutput from '../steps/command-output.svelte';
  import type { LessonView } from '../steps/lesson-view.svelte.ts';
  import { reveal } from '../steps/step-focus.ts';

  const { view }: { view: LessonView } = $props();
  const title = $derived(learnTexts().command.outputs);

  function followLatest(element: HTMLElement): void {
    void view.runs.runOf(view.runs.latest)?.written;
    void tick().then(() => reveal(element, element));
  }
</script>

<SceneHeadline now={title} neutral={title} />
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
<section class="output-scene" aria-label={title} tabindex="0" data-pane>
  {#each view.commands.filter(({ key }) => view.runs.runOf(key)) as { key, block } (key)}
    {@const run = view.runs.runOf(key)}
    <div class="surface" {@attach key === view.runs.latest && followLatest}>
      <pre class="lesson-code">{run?.line}</pre>
      <CommandOutput {view} {block} {run} isLarge />
    </div>
  {/each}
</section>

<style>
  section {
    padding: 0 var(--s3);
    overflow: auto;
    outline-offset: -2px;
  }
  div {
    margin: var(--s2) 0;
    overflow: clip;
  }
  pre {
    margin: 0;
    border-radius: 0;
    font-size: var(--text-compact);
  }
</style>
