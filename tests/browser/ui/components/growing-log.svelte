<!-- A log that shows five of its lines at a time. -->
<script lang="ts">
  import { followEnd } from '../../../../src/ui/components/follow-end.svelte.ts';

  const { lines }: { lines: number } = $props();
</script>

<div role="log" style="height: 100px; overflow: auto" {@attach followEnd(() => lines)}>
  <div style:height="{lines * 20}px"></div>
</div>
