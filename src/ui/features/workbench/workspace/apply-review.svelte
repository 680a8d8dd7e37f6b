<!-- Previews the changes from applying a file, and then shows kubectl's output. A diff covers the editor, and a message goes below it. -->
<script lang="ts">
  import { workspaceTexts } from '#texts/en/workspace.ts';
  import { getViews } from '../../../state/context.ts';
  import DiffView from '../editor/diff-view.svelte';
  import type { ApplyReview } from './apply.svelte.ts';
  import Button from '../../../components/button.svelte';

  /** `isCurrent` means that the tab still has the text that was checked. */
  const { review, isCurrent, onClose }: { review: ApplyReview; isCurrent: boolean; onClose: () => void } = $props();
  const { lab } = getViews();
  const texts = $derived(workspaceTexts().review);
  const { phase, diffs, output } = $derived(review);
  const isWaiting = $derived(phase === 'checking' || phase === 'applying');
  const isError = $derived(phase === 'refused' || phase === 'failed');
  /**
   * Whether applying may succeed although the dry run failed. A dry run doesn't create the namespace or CRD that a later object in the same
   * file needs.
   */
  const mayWorkAnyway = $derived(
    isCurrent &&
      phase === 'refused' &&
      /^kind: (Namespace|CustomResourceDefinition)\b|^resources:/m.test(review.text) &&
      /not found|no matches for kind/.test(output),
  );
  const heading = $derived(phase === 'ready' ? texts.ready(diffs.length) : texts[phase]);
  let element: HTMLElement;

  $effect(() => {
    if (phase !== 'applying') element.querySelector<HTMLElement>('button')?.focus();
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Escape closes it from any of its buttons) -->
<div
  class={['review flex-column breakable', { 'has-diff': phase === 'ready' && diffs.length > 0 }]}
  role="group"
  aria-label={texts.label}
  bind:this={element}
  onkeydown={({ key }) => key === 'Escape' && onClose()}
>
  <div class="head wrapping-row">
    <p role="status" class={{ bad: isError }}>
      <strong>{heading}</strong>
      {#if isWaiting && lab.clock.status.rate === 0}{workspaceTexts().paused}{:else}<code class="soft">{review.command}</code>{/if}
    </p>
    {#if phase === 'ready' || phase === 'applying'}
      <Button variant="primary" onclick={() => review.apply()}>{texts.confirm}</Button>
    {/if}
    <Button onclick={onClose}>{phase === 'ready' || phase === 'checking' ? workspaceTexts().cancel : texts.close}</Button>
    {#if mayWorkAnyway}<Button onclick={() => review.apply()}>{texts.anyway}</Button>{/if}
  </div>
  {#if output || (phase === 'ready' && diffs.length > 0)}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to reach what scrolls) -->
    <div class="body" tabindex="0" role="group" aria-label={texts.details}>
      {#if output}<pre role={isError ? 'alert' : undefined}>{output.trimEnd()}</pre>{/if}
      {#if mayWorkAnyway}<p class="soft">{texts.dryRunLimit}</p>{/if}
      {#each phase === 'ready' ? diffs : [] as { title, isNew, lines }, at (at)}
        <h2>{isNew ? texts.created(title) : texts.changed(title)}</h2>
        <div><DiffView patch={lines} /></div>
      {/each}
    </div>
  {/if}
</div>

<style>
  .review {
    flex: none;
    max-height: 55%;
    border-top: 1px solid var(--line);
    background: var(--bg);
  }
  .has-diff {
    position: absolute;
    inset: 0;
    max-height: none;
    border: 0;
  }
  .head {
    gap: var(--s2);
    padding: var(--s2) var(--s3h);
  }
  .head p {
    flex: 1 1 300px;
  }
  .bad {
    color: var(--bad);
  }
  .body {
    display: grid;
    align-content: start;
    gap: var(--s1);
    min-height: 0;
    padding: 0 var(--s3h) var(--s2);
    overflow: auto;
    outline-offset: -2px;
  }
  h2 {
    font-size: var(--text);
  }
  pre,
  code {
    margin: 0;
    font: var(--text-small) / 1.5 var(--mono);
    white-space: pre-wrap;
  }
</style>
