<!--
  A button that reboots the cluster from scratch instead of resuming a prepared snapshot, so that the learner can watch. It asks first only
  if that can't be undone.
-->
<script lang="ts">
  import type { Lab } from '#lab';
  import { getViews } from '../../../state/context.ts';
  import { runDestructive } from '../../../state/undo/destructive.ts';
  import Confirm from '../../../components/confirm.svelte';
  import '../../workbench/saved-clusters/keep.css';
  import { undoTexts } from '#texts/en/undo.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import Button from '../../../components/button.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';

  const { lab: view, router, layout, learning, parameters } = getViews();
  const texts = $derived(undoTexts().boot);
  const task = new Task();
  let isConfirming = $state(false);

  async function boot(lab: Lab): Promise<void> {
    router.go('map');
    // Open the Details panel with nothing selected, where it lists the boot's steps.
    if (layout.hasRoomForPanel) router.adjust({ panel: 'selected', selection: undefined });
    await lab.reset({ seed: lab.spec.seed }).catch((error: unknown) => {
      // Ignore the error if Undo or a restore interrupted the boot on purpose.
      if (!view.isRestoring && !view.undo.restoring) throw error;
    });
  }

  async function bootIfUndoable(lab: Lab): Promise<void> {
    isConfirming = !view.undo.loaded;
    if (isConfirming) return;
    await runDestructive(
      view.undo,
      () => undoTexts().boot.watch,
      () => boot(lab),
    );
  }

  function answer(lab: Lab, isSure: boolean): void {
    isConfirming = false;
    if (isSure) void task.run(() => boot(lab));
  }
</script>

{#if view.lab && !parameters.readonly && !learning.session}
  {const lab = $derived(view.lab)}
  <div class="keep">
    <p>
      <Button onclick={() => task.run(() => bootIfUndoable(lab))}>{texts.watch}</Button>
      {#if view.undo.loaded}<span class="fine-print">{texts.means}</span>{/if}
    </p>
    {#if isConfirming}<Confirm question={texts.irreversible} action={texts.anyway} onAnswer={(isSure) => answer(lab, isSure)} />{/if}
    <!-- Hide the task's error after a failed boot, which the page already reports. -->
    {#if view.phase !== 'failed'}<TaskOutcome {task} />{/if}
  </div>
{/if}
