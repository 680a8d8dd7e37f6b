<!-- A message that stands out from the text around it. -->
<script lang="ts">
  import type { HTMLAttributes } from 'svelte/elements';

  interface Props extends HTMLAttributes<HTMLDivElement> {
    /** Screen readers announce an `error` at once. Give any other notice a `role` if it should be announced. */
    tone?: 'info' | 'warning' | 'error';
    /** A banner spans its region, with a paragraph and then buttons on one line. */
    isBanner?: boolean;
  }

  const { tone = 'warning', isBanner = false, children, class: className, ...rest }: Props = $props();
</script>

<div class={['notice', isBanner && 'banner', className]} data-tone={tone} role={tone === 'error' ? 'alert' : undefined} {...rest}>
  {@render children?.()}
</div>

<style>
  div {
    flex: none;
    width: 100%;
    margin: var(--s2) 0;
    padding: var(--s1h) var(--s2h);
    border-left: 3px solid var(--warn);
    background: var(--warn-soft);
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  [data-tone='info'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  [data-tone='error'] {
    border-color: var(--bad);
    background: var(--bad-soft);
    white-space: pre-line;
  }
  .banner {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    margin: 0;
    padding: var(--s1) var(--s3);
    border-bottom: 1px solid var(--line);
  }
  .banner > :global(p) {
    flex: 1 1 200px;
  }
</style>
