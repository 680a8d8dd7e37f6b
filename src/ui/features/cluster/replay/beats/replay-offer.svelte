<!-- In the terminal's bar: replays the last command that was meant to change the cluster. -->
<script lang="ts">
  import { beatTexts } from '#texts/en/beats.ts';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';
  import { isChangingCommand } from '../../../../model/trace/span-fields.ts';
  import { getViews } from '../../../../state/context.ts';
  import { lineOf } from './command-line.ts';

  const { router, layout, trace } = getViews();
  const texts = $derived(beatTexts().player);
  const last = $derived(trace.recentCommands.findLast(isChangingCommand));
</script>

{#if last}
  {const label = $derived(texts.offerOf(lineOf(last)))}
  {const replay = $derived(() => router.openReplay({ of: 'beats', traceId: last.traceId, isFromTerminal: layout.isTerminalShown }))}
  <Button variant="quiet" data-does="replay-last" aria-label={label} title={label} onclick={replay}>
    <span class="offer"><Icon name="Play" /> <span class="word">{texts.offer}</span></span>
  </Button>
{/if}

<style>
  .offer {
    color: var(--focus, var(--accent));
    font-weight: 600;
  }
  :global(.course-dock.narrow) .word {
    display: none;
  }
</style>
