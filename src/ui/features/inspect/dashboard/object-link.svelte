<!-- The name of an object, which leads to its page. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';

  const { plural, namespace, name }: { plural: string; namespace: string; name: string } = $props();
  const { router } = getViews();
</script>

<button type="button" class="link" onclick={() => router.showObject(plural, namespace, name)}>{name}</button>

<style>
  button {
    font: inherit;
    white-space: inherit;
    text-align: left;
    overflow-wrap: anywhere;
  }
</style>
