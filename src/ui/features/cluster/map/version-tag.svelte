<!-- A component's version. It's shown only while the cluster's components have different versions. -->
<script lang="ts">
  import { getDrawing } from './drawing.ts';

  const { machine, component }: { machine: string; component: string } = $props();
  const drawing = getDrawing();
  const label = $derived(drawing.cluster.versions.labels?.[`${machine}/${component}`]);
</script>

{#if label}<span class={['version', { ahead: label.isAhead }]} title="{component} {label.version}">{label.text}</span>{/if}

<style>
  .version {
    flex: none;
    margin-left: 3px;
    color: var(--state, var(--ink-soft));
    font-size: var(--text-small);
    letter-spacing: -0.03em;
  }
  .ahead {
    color: var(--on-fill, var(--accent));
    font-weight: 700;
  }
</style>
