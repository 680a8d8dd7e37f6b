<!-- An icon in the size and color of the surrounding text. Screen readers skip it, so it needs an accompanying label. -->
<script lang="ts">
  import { ICONS, type IconName } from './icons.ts';

  const { name }: { name: IconName | '' | undefined } = $props();
</script>

{#if name}
  <svg class="lucide" data-icon={name} viewBox="0 0 24 24" aria-hidden="true">
    {#each ICONS[name] as [tag, attributes] (attributes)}<svelte:element this={tag} {...attributes} />{/each}
  </svg>
{/if}
