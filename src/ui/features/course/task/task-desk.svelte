<!-- The main area beside a task: the editor, above the terminal. Until a file is open, the terminal gets nearly all the height. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import Workspace from '../../workbench/workspace/workspace.svelte';

  const { workbench } = getViews();
</script>

<div class={['task-desk fill', { unused: !workbench.hasTabs }]}><Workspace /></div>

<style>
  @container page (min-width: 900px) and (min-height: 480px) {
    :global(#page .page.learning:not(.no-terminal, .panel-open):has(.task-desk)) {
      --dock: var(--terminal, 36cqh);
    }
    :global(
      #page:not(:has(.work-notices .notice)) .page.learning:not(.no-terminal):has(.task-desk.unused):not(:has(.new-file, .stage .notice))
    ) {
      --dock: calc(100cqh - var(--head) - var(--time) - 36px);
    }
    :global(#page:not(:has(.work-notices .notice)) .page:has(.task-desk.unused):not(:has(.new-file, .stage .notice)) .task-desk .empty) {
      display: none;
    }
  }
</style>
