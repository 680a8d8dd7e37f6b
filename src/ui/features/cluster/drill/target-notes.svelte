<!-- A list of objects, such as Services, each with what the drill has to say about it. -->
<script lang="ts">
  import type { Unmeasured } from '#lab';
  import { wordFinding } from '#diagnoses';
  import Marked from '../../../components/marked.svelte';

  const { title, notes }: { title: string; notes: readonly Pick<Unmeasured, 'kind' | 'name' | 'finding'>[] } = $props();
</script>

{#if notes.length > 0}
  <h3>{title}</h3>
  <ul class="plain-list breakable">
    {#each notes as { kind, name, finding }, at (at)}
      <li>{kind} <b>{name}</b>: <Marked text={wordFinding(finding).summary} /></li>
    {/each}
  </ul>
{/if}

<style>
  h3 {
    margin-top: var(--s3);
  }
</style>
