<!-- This view throws if a name occurs twice. -->
<script lang="ts">
  const { names }: { names: string[] } = $props();
</script>

{#each names as name (name)}<p>{name}</p>{/each}
