<!-- A component's name in running text, with the icon and hue that it has on the map. It stays on one line unless it `wraps`. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { lookOf, type ComponentKind } from './component-kinds.ts';
  import KindIcon from './kind-icon.svelte';

  const { kind, wraps = false, children }: { kind: ComponentKind; wraps?: boolean; children: Snippet } = $props();
</script>

<span class={['kind-chip', { wraps }]} style:--hue={lookOf(kind).hue}>
  <span class="start"><KindIcon {kind} /></span>{@render children()}
</span>

<style>
  /* The chip is inline, so that it doesn't make its line taller, and no line break separates it from punctuation. */
  .kind-chip {
    padding-right: var(--s1);
    border-radius: var(--radius-cell);
    background: color-mix(in srgb, var(--hue) 12%, var(--panel));
    color: var(--ink);
    font-size: max(var(--text-small), 0.92em);
    font-weight: 600;
    line-height: normal;
    print-color-adjust: exact;
  }
  .kind-chip,
  .start {
    white-space: nowrap;
  }
  .wraps {
    white-space: normal;
  }
  /* A line may break beside an icon. These invisible characters tie it to its neighbors, and screen readers don't get them. */
  .start::before {
    content: '\200c' / '';
  }
  .start::after {
    content: '\2060' / '';
  }
  .start > :global(.kind-icon) {
    --kind-icon: 1lh;
    margin: 0 var(--s1) -2px 0;
    vertical-align: text-top;
  }
</style>
