<!-- The text of a failure. If a file of the lab is missing, it names the file and offers the reload that helps. -->
<script lang="ts">
  import { frameTexts } from '../i18n/en/frame.ts';
  import Marked from '../i18n/marked.svelte';
  import { missingFileIn } from './missing-files.ts';
  import Button from './button.svelte';

  const { text }: { text: string } = $props();
  const missing = $derived(missingFileIn(text));
</script>

{#if missing}
  <Marked text="{missing.introduction} {frameTexts().missingFile(missing.name)}" />
  <Button onclick={() => location.reload()}>{frameTexts().reload}</Button>
{:else}{text}{/if}
