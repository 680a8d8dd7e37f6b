<!-- The icon of a kind of component, on a square in its hue. A quiet one has only a tint. Screen readers skip it. -->
<script lang="ts">
  import { lookOf, type ComponentKind } from './component-kinds.ts';
  import Icon from './icon.svelte';

  const { kind, isQuiet = false }: { kind: ComponentKind; isQuiet?: boolean } = $props();
  const { icon, hue } = $derived(lookOf(kind));
</script>

<span class={['kind-icon', { quiet: isQuiet }]} data-kind={kind} style:--hue={hue}><Icon name={icon} /></span>

<style>
  /* It has no block inside, which would add a line break to copied text. */
  .kind-icon {
    --icon: calc(var(--kind-icon, 18px) * 2 / 3);
    display: inline-block;
    flex: none;
    width: var(--kind-icon, 18px);
    height: var(--kind-icon, 18px);
    padding: calc(var(--icon) / 4);
    overflow: clip;
    border-radius: var(--radius-cell);
    background: var(--hue);
    color: var(--panel);
    text-indent: 0;
    print-color-adjust: exact;
  }
  .kind-icon,
  .kind-icon > :global(svg) {
    vertical-align: top;
  }
  .quiet {
    background: color-mix(in srgb, var(--hue) 12%, var(--panel));
    color: var(--hue);
  }
</style>
