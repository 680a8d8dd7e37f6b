<!-- Explains that the cluster is running in another tab, and offers to take it over. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { getViews } from '../../state/context.ts';
  import Marked from '../../components/marked.svelte';
  import type { Elsewhere } from '../../state/startup.svelte.ts';
  import Button from '../../components/button.svelte';
  import Lazy from '../../components/lazy.svelte';
  import { loadGuide } from './views.ts';
  import Notice from '../../components/notice.svelte';
  import { Task } from '../../components/task.svelte.ts';

  const { elsewhere }: { elsewhere: Elsewhere } = $props();
  const { parameters, router } = getViews();
  const texts = $derived(frameTexts().elsewhere);
  const notice = $derived(texts[elsewhere.why]);
  const task = new Task();
</script>

<main id="main" class={['elsewhere flex-column', { reading: router.guide }]} data-pane>
  {#if router.guide}<Lazy load={loadGuide} />{:else}
    <h1>{notice.title}</h1>
    <p role="status">{notice.why(parameters.cluster)}</p>
    <p>{notice.means}</p>
    <Button variant="primary" disabled={task.isBusy} onclick={() => task.run(() => elsewhere.takeOver())}>
      {task.isBusy ? texts.underWay : notice.act}
    </Button>
    <p class="soft"><Marked text={texts.two} /></p>
    {#if task.error}<Notice tone="error">{texts.failed(task.errorText)}</Notice>{/if}
  {/if}
</main>

<style>
  .elsewhere {
    grid-area: 2 / 1 / -1 / -1;
    overflow: auto;
    padding: 12vh var(--s5) var(--s5);
    max-width: 60ch;
    margin: 0 auto;
    align-items: flex-start;
    gap: var(--s3h);
  }
  /* A guide needs no cluster. */
  .reading {
    align-items: stretch;
    max-width: none;
    margin: 0;
    padding: 0;
  }
  h1 {
    font-size: var(--text-title);
    font-weight: 650;
  }
</style>
