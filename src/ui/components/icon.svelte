<!-- An icon in the size and color of the text around it. Screen readers skip it, so a word must say the same. -->
<script lang="ts">
  import { ICONS, type IconName } from './icons.ts';

  const { name }: { name: IconName | '' | undefined } = $props();
  const Shape = $derived(name && ICONS[name]);
</script>

{#if Shape}<Shape />{/if}
