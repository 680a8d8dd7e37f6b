<!-- Marks something as passed or failed, with a shape and a word as well as a color. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import Icon from '../../../../components/icon.svelte';

  const { isGood, text }: { isGood: boolean; text: string } = $props();
</script>

<span class={{ failed: !isGood }}>
  <i><Icon name={isGood ? 'Check' : 'X'} /></i><span class="visually-hidden">{controlPlaneSceneTexts()[isGood ? 'yes' : 'no']}</span>
  {text}
</span>

<style>
  i {
    color: var(--ok);
  }
  .failed,
  .failed i {
    color: var(--warn);
    font-weight: 600;
  }
</style>
