<!-- The outline of a view. -->
<script lang="ts">
  const { path }: { path: string } = $props();
</script>

<svg width="20" height="20" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>

<style>
  svg {
    display: block;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
