<!-- Runs a lesson's commands in a frame that has no terminal. It appears only while one of them is an editor or a pager. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Shell from '../../features/workbench/terminal/shell.svelte';
  import { getViews } from '../../state/context.ts';

  const { terminals } = getViews();
  const isNeeded = $derived(terminals.front?.tracker?.current?.isFullScreen === true);

  // Focus the editor or pager while it covers the frame, and restore the focus afterward.
  $effect.pre(() => {
    if (!isNeeded) return;
    const before = document.activeElement as HTMLElement | null;
    untrack(() => terminals.focus());
    return () => before?.focus();
  });
</script>

<div class="flex-column" inert={!isNeeded}>
  {#each terminals.tabs as { id, title, line } (id)}<Shell tabId={id} {title} firstLine={line} isShown={id === terminals.shown} />{/each}
</div>

<style>
  div {
    position: fixed;
    inset: 0;
    z-index: 10;
    background: var(--term);
    color: var(--term-ink);
  }
  [inert] {
    visibility: hidden;
  }
</style>
