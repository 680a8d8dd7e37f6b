<!-- Opens Recovered files. -->
<script lang="ts">
  import { savingTexts } from '#texts/en/saving.ts';
  import Button from '../../../components/button.svelte';
  import { getViews } from '../../../state/context.ts';

  const { recovered, workbench } = getViews();
  const count = $derived(recovered.listed.length);
</script>

<Button class="recovered-button" onclick={() => workbench.showRecovered(true)}>
  {savingTexts().recovered.title}{count > 0 ? ` (${count})` : ''}
</Button>
