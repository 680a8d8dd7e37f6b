<!-- A guide's code with its buttons: Run for commands, and Copy for a block. -->
<script lang="ts">
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { helpTexts } from '#texts/en/help.ts';
  import Button from '../../../components/button.svelte';
  import CopyField from '../../../components/copy-field.svelte';
  import Icon from '../../../components/icon.svelte';
  import CommandText from '../../../features/course/steps/command-text.svelte';
  import type { GuideCode } from '../../../model/guides/guide.ts';
  import { getViews } from '../../../state/context.ts';
  import { guideRunsOf, mayChangeCluster } from './guide-runs.svelte.ts';

  /** For this long after Run, a second click doesn't stop the block, because it's probably half of a double click. */
  const STOPPABLE_AFTER_MS = 800;

  const { code }: { code: GuideCode } = $props();
  const views = getViews();
  const runs = guideRunsOf(views);
  const id = $props.id();
  const texts = $derived(helpTexts().guides);
  const { run, key, text } = $derived(code);
  const isUsable = $derived(run !== undefined && mayChangeCluster(views) && views.parameters.panels.includes('terminal'));
  const isBusy = $derived(runs.isBusy(key));
  const outcome = $derived.by(() => {
    const found = runs.states.get(key);
    return found === 'failed' && run?.isMeantToFail ? 'failedAsExpected' : found;
  });
  let barPx = $state(0);
  let clickedMs = -Infinity;

  function onclick({ timeStamp }: Event): void {
    if (run && !isBusy) {
      clickedMs = timeStamp;
      void runs.run(key, run.commands, run.placeholders);
    } else if (timeStamp - clickedMs > STOPPABLE_AFTER_MS) runs.stop(key);
  }
</script>

{#snippet status()}
  <span class={['fine-print', { failed: outcome === 'failed' }]} role="status">{outcome && texts.states[outcome]}</span>
{/snippet}

{#snippet button()}
  <Button data-does="run" aria-describedby={id} {onclick}>
    {#if isBusy}<Icon name="Square" /> {texts.stop}
    {:else}<Icon name={outcome ? 'RotateCw' : 'Play'} /> {texts.run}{/if}
  </Button>
{/snippet}

{#if code.isInline}
  <code {id}>{text}</code>{#if isUsable}<span class="inline" lang={activeLanguage()} data-run={outcome ?? 'idle'}>
      {@render button()}{@render status()}
    </span>{/if}
{:else}
  <div style:--bar="{barPx}px" class="block" data-run={outcome ?? 'idle'}>
    <div class="text flex-column" lang={activeLanguage()}><CommandText {id} {text} /></div>
    <div bind:offsetHeight={barPx} class="bar flex-wrap" lang={activeLanguage()}>
      <CopyField {text} />
      {#if isUsable}{@render status()}{@render button()}{/if}
    </div>
  </div>
{/if}

<style>
  .text {
    padding: var(--s1) var(--s2h);
    background: var(--sunk);
  }
  .text > :global(p) {
    margin: 0;
  }
  .text :global(.cue.bottom) {
    bottom: var(--bar);
  }
  /* The bar stays in view while a long block scrolls past. */
  .bar {
    position: sticky;
    bottom: 0;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding: var(--s1) var(--s1) var(--s1) var(--s2h);
    border-top: 1px solid var(--line-soft);
    background: var(--panel);
    font-size: var(--text-compact);
  }
  .bar > :global(.copy) {
    margin-right: auto;
  }
  .bar > :global(.copy > button) {
    min-height: 28px;
  }
  :global(.tabbed) .bar > :global(.copy > button) {
    min-width: 44px;
    min-height: 44px;
  }
  .inline {
    margin-left: var(--s1);
    font-size: var(--text-small);
    white-space: nowrap;
  }
  .inline > :global(button) {
    min-height: 24px;
    padding: 0 var(--s1h);
    line-height: 1;
  }
  .inline > span:not(:empty) {
    margin-left: var(--s1);
  }
  .failed {
    color: var(--bad);
  }
</style>
