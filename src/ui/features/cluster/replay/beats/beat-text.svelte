<!-- A beat's sentence, with a chip for each `[name](#kind)`. -->
<script lang="ts">
  import { kindOf } from '../../../../components/component-kinds.ts';
  import KindChip from '../../../../components/kind-chip.svelte';
  import Marked from '../../../../components/marked.svelte';

  const { text }: { text: string } = $props();
  /** Plain text, a chip's name and its kind take turns. */
  const parts = $derived(text.split(/\[([^[\]]+)\]\(#([\w-]+)\)/));
</script>

{#each parts as part, at (at)}{#if at % 3 === 0}<Marked text={part} />{:else if at % 3 === 1}<KindChip
      kind={kindOf(parts[at + 1]!) ?? 'node'}
    >
      {part}
    </KindChip>{/if}{/each}
