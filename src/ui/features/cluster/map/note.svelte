<!-- A note in the margin of the map: what a row of parts is for. -->
<script lang="ts">
  const { text, isShown }: { text: string; isShown: boolean } = $props();
</script>

{#if isShown}<span aria-hidden="true">{text}</span>{/if}

<style>
  span {
    position: absolute;
    right: calc(100% + 18px);
    top: 50%;
    width: 182px;
    transform: translateY(-50%);
    text-align: left;
    white-space: normal;
    line-height: 15px;
    color: var(--ink-soft);
  }
</style>
