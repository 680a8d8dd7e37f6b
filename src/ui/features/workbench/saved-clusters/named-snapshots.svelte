<!-- Takes, restores, compares and deletes the current cluster's named snapshots. -->
<script lang="ts">
  import type { Lab, SnapshotInfo } from '#lab';
  import { undoTexts } from '#texts/en/undo.ts';
  import { compareFrom, mayCompare } from '../../../state/fork.ts';
  import { getViews } from '../../../state/context.ts';
  import { clockText, dateText } from '../../../model/lab-clock.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import Confirm from '../../../components/confirm.svelte';
  import './keep.css';
  import Button from '../../../components/button.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';

  /** `onChoose` is called before a snapshot is restored or compared. */
  const { onChoose }: { onChoose?: () => void } = $props();
  const views = getViews();
  const { lab: view, learning } = views;
  const undo = $derived(view.undo.loaded);
  const texts = $derived(undoTexts().named);
  const named = $derived(undo?.snapshots.filter(({ name }) => name !== '').toReversed() ?? []);
  const task = new Task();
  let wanted = $state('');
  let idToDelete = $state<string>();
  let heading = $state<HTMLElement>();

  async function take(lab: Lab): Promise<() => string> {
    const name = wanted.trim();
    if (name === '') return () => texts.needsName;
    if (named.some((each) => each.name === name)) return () => texts.exists(name);
    if (view.phase === 'booting') return () => texts.stillBooting;
    await lab.snapshots.take(name);
    wanted = '';
    return () => texts.taken(name);
  }

  function submit(event: SubmitEvent, lab: Lab): void {
    event.preventDefault();
    void task.run(
      () => take(lab),
      () => texts.taking,
    );
  }

  function restore(snapshot: SnapshotInfo): void {
    task.reset();
    onChoose?.();
    void undo?.restoreNamed(snapshot);
  }

  function compare(snapshot: SnapshotInfo): void {
    onChoose?.();
    compareFrom(views, { snapshot, origin: () => undoTexts().named.snapshot(snapshot.name) });
  }

  function answer(lab: Lab, { id, name }: SnapshotInfo, isSure: boolean): void {
    idToDelete = undefined;
    if (!isSure) return;
    heading?.focus();
    void task.run(() => lab.snapshots.remove(id).then(() => () => texts.removed(name)));
  }
</script>

{#if view.lab && undo}
  {const lab = $derived(view.lab)}
  <div class="keep">
    <h3 tabindex="-1" bind:this={heading}>{texts.title}</h3>
    <p class="fine-print">{learning.session ? texts.inLesson : lab.storage === 'memory' ? texts.inMemory : texts.stored}</p>
    <form class="row" onsubmit={(event) => submit(event, lab)}>
      <input class="control" aria-label={texts.field} placeholder={texts.name} maxlength="100" bind:value={wanted} />
      <Button type="submit">{texts.take}</Button>
    </form>
    <TaskOutcome {task} />
    <ul class="plain-list">
      {#each named as snapshot (snapshot.id)}
        {const { id, name, wallMs } = $derived(snapshot)}
        <li>
          <b>{name}</b> <time class="fine-print" title={dateText(wallMs)}>{clockText(wallMs)}</time>
          <div class="row">
            <Button aria-label={texts.restoreNamed(name)} onclick={() => restore(snapshot)}>{texts.restore}</Button>
            {#if mayCompare(views)}
              <Button aria-label={texts.compareNamed(name)} onclick={() => compare(snapshot)}>{texts.compare}</Button>
            {/if}
            <Button aria-label={texts.removeNamed(name)} onclick={() => (idToDelete = id)}>{texts.remove}</Button>
          </div>
          {#if idToDelete === id}
            <Confirm question={texts.removes(name)} action={texts.remove} onAnswer={(isSure) => answer(lab, snapshot, isSure)} />
          {/if}
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  li {
    padding-top: var(--s1h);
    border-top: 1px solid var(--line);
  }
</style>
