<!-- Lists Recovered files by where they came from, with the newest first. -->
<script lang="ts">
  import { baseName } from '#stdlib';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { componentTexts } from '#texts/en/components.ts';
  import { savingTexts } from '#texts/en/saving.ts';
  import Button from '../../../components/button.svelte';
  import Confirm from '../../../components/confirm.svelte';
  import Dialog from '../../../components/dialog.svelte';
  import { saveFile } from '../../../components/save-file.ts';
  import TaskOutcome from '../../../components/task-outcome.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { getViews } from '../../../state/context.ts';
  import { RECOVERED_LIMITS, type RecoveredFile } from '../../../state/device/recovered-files.svelte.ts';
  import { bytesOf, freePath, namesOf } from '../workspace/restore-files.ts';

  const { lab, recovered, workbench } = getViews();
  const texts = $derived(savingTexts().recovered);
  const task = new Task();
  // eslint-disable-next-line no-restricted-globals -- these are the learner's dates, not the lab's
  const dates = $derived(new Intl.DateTimeFormat(activeLanguage(), { dateStyle: 'medium', timeStyle: 'short' }));
  const times = $derived(recovered.listed.filter(({ atMs }, at, all) => atMs !== all[at - 1]?.atMs));
  let deleting = $state<string>();
  let list: HTMLElement;

  void recovered.load();

  async function restore(chosen: readonly RecoveredFile[]): Promise<() => string> {
    const { files } = lab.lab!;
    const entries: { path: string; data: Uint8Array }[] = [];
    for (const file of chosen) {
      const data = bytesOf(file.data);
      entries.push({
        path: await freePath(
          files,
          file.path,
          data,
          entries.map(({ path }) => path),
        ),
        data,
      });
    }
    await lab.undo.run(
      () => savingTexts().recovered.title,
      () => files.upload(entries, { existing: 'replace' }),
    );
    recovered.acknowledge(chosen);
    return () => texts.restored(namesOf(entries));
  }

  function download(file: RecoveredFile): void {
    saveFile(baseName(file.path), [bytesOf(file.data)]);
    recovered.acknowledge([file]);
  }

  function remove(id: string, isConfirmed: boolean): void {
    deleting = undefined;
    if (!isConfirmed) return;
    recovered.remove(id);
    list.focus();
  }
</script>

{#snippet action(label: string, path: string, onclick: () => unknown)}
  <Button aria-label="{label}: {path}" {onclick}>{label}</Button>
{/snippet}

<Dialog heading={texts.title} size="medium" onClose={() => workbench.showRecovered(false)}>
  <p class="soft">{texts.lead(RECOVERED_LIMITS.count, RECOVERED_LIMITS.mebibytes)}</p>
  <div class="list" tabindex="-1" bind:this={list}>
    {#each times as { atMs, origin } (atMs)}
      {const files = $derived(recovered.listed.filter((file) => file.atMs === atMs))}
      <div class="row head">
        <h3>{origin} <span class="fine-print">{dates.format(atMs)}</span></h3>
        {#if files.length > 1}{@render action(texts.restoreAll, origin, () => task.run(() => restore(files)))}{/if}
      </div>
      {#each files as file (file.id)}
        {const { id, path } = $derived(file)}
        <div class="row">
          <p>
            <code>{path}</code>
            <span class="fine-print">
              {[file.draft && texts.draft, recovered.unstored.includes(file) && texts.unstored].filter(Boolean).join(', ')}
            </span>
          </p>
          {@render action(texts.restore, path, () => task.run(() => restore([file])))}
          {@render action(texts.download, path, () => download(file))}
          {@render action(texts.remove, path, () => (deleting = id))}
          {#if deleting === id}
            <Confirm question={texts.removeMeans(path)} action={texts.remove} onAnswer={(isConfirmed) => remove(id, isConfirmed)} />
          {/if}
        </div>
      {/each}
    {:else}<p>{texts.empty}</p>{/each}
  </div>
  <div><TaskOutcome {task} /></div>
  {#snippet buttons(close)}<Button onclick={() => close()}>{componentTexts().close}</Button>{/snippet}
</Dialog>

<style>
  .list {
    overflow: auto;
    outline: none;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s1h);
    padding: var(--s1);
  }
  .head {
    border-bottom: 1px solid var(--line);
  }
  .row + .head {
    margin-top: var(--s3);
  }
  .row > :is(h3, p) {
    flex: 1 1 240px;
  }
  span {
    font-weight: normal;
  }
  code {
    font: var(--text-compact) var(--mono);
  }
</style>
