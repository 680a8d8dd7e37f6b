<!-- A component's version. It's shown only while the cluster's components have different versions. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';

  const { machine, component }: { machine: string; component: string } = $props();
  const { lab } = getViews();
  const label = $derived(lab.drawn.versions.labels?.[`${machine}/${component}`]);
</script>

{#if label}<span class="version" class:ahead={label.isAhead} title="{component} {label.version}">{label.text}</span>{/if}

<style>
  .version {
    flex: none;
    margin-left: 3px;
    color: var(--ink-soft);
    letter-spacing: -0.03em;
  }
  .ahead {
    color: var(--accent);
    font-weight: 700;
  }
</style>
