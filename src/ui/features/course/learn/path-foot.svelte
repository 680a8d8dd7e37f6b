<!-- The footer of the Learn page: who wrote the lessons, where progress is saved, how to reset it, and the teachers' tools. -->
<script lang="ts">
  import Confirm from '../../../components/confirm.svelte';
  import { getViews } from '../../../state/context.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import { isUncounted, platformProgress } from '../../../state/device/platform-progress.ts';
  import TeachLinks from '../teach/teach-links.svelte';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import EraseButton from '../../workbench/saved-clusters/erase-button.svelte';
  import StorageWarning from './storage-warning.svelte';
  import { hasBuiltInContent } from '../../../state/offered.ts';

  const { path }: { path: PathView } = $props();
  const { learning, parameters } = getViews();
  const texts = $derived(homeTexts().path);
  const storage = $derived(platformProgress() ? texts.inCourse : texts);
  const minutes = $derived(Math.round(path.begun.reduce((sum, { spentMs }) => sum + spentMs, 0) / 60_000));
  const hasResults = $derived(learning.watch(learning.course)?.progress.hasResults);
  let isConfirming = $state(false);

  async function answer(isConfirmed: boolean): Promise<void> {
    isConfirming = false;
    if (isConfirmed) await learning.course?.forget();
  }
</script>

<footer class="small-text">
  <p class="soft">
    {hasBuiltInContent() ? texts.made : ''}
    {minutes > 0 ? texts.spent(minutes) : ''}
    {path.problem || isUncounted() ? '' : storage.saved}
  </p>
  {#if !parameters.readonly && (hasResults || path.problem)}
    <Button variant="link" onclick={() => (isConfirming = true)}>{texts.reset}</Button>
    {#if isConfirming}<Confirm question={storage.resetMeans} action={texts.confirmReset} onAnswer={answer} />{/if}
  {/if}
  {#if !parameters.readonly}<EraseButton />{/if}
  <TeachLinks />
  {#if hasResults}<StorageWarning />{/if}
</footer>

<style>
  footer,
  footer > :global(.teach) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s4);
  }
  footer {
    margin-top: var(--s3);
  }
  .soft {
    flex: 1 1 420px;
  }
  footer > :global(.link) {
    min-height: 28px;
  }
  footer :global(:is(.teach:has([open]), details[open])) {
    width: 100%;
    font-size: var(--text);
  }
  footer > :global(div.teach),
  footer :global(.teach > details) {
    margin: 0;
    border: 0;
  }
</style>
