<!-- This view throws if a name occurs twice. -->
<script lang="ts">
  const { names }: { names: ReadonlyMap<number, string> } = $props();
</script>

{#each names.values() as name (name)}<p>{name}</p>{/each}
