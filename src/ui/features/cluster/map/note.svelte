<!-- A note in the margin of the map: what a row of parts is for. It could answer a prediction, so it waits for that. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { awaitsPrediction } from '../../../state/neutral.ts';

  const { text, isShown }: { text: string; isShown: boolean } = $props();
  const { learning } = getViews();
</script>

{#if isShown && !awaitsPrediction(learning)}<span aria-hidden="true">{text}</span>{/if}

<style>
  span {
    position: absolute;
    right: calc(100% + 18px);
    top: 50%;
    width: 182px;
    transform: translateY(-50%);
    text-align: left;
    white-space: normal;
    line-height: 15px;
    color: var(--ink-soft);
  }
</style>
