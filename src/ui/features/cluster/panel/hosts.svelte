<!-- Lists the hosts, which are machines that started without any Kubernetes components, and lets the user add and remove them. -->
<script lang="ts">
  import { panelTexts } from '#texts/en/panel.ts';
  import { isHost } from '#diagnoses';
  import Button from '../../../components/button.svelte';
  import Confirm from '../../../components/confirm.svelte';
  import Notice from '../../../components/notice.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { getViews } from '../../../state/context.ts';
  import { runDestructive } from '../../../state/undo/destructive.ts';

  const { lab } = getViews();
  const words = $derived(panelTexts().hosts);
  const task = new Task();
  let newName = $state('');
  let removing = $state<string>();

  async function add(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (task.isBusy) return;
    const name = newName.trim();
    await task.run(async () => {
      await lab.undo.run(
        () => panelTexts().hosts.add,
        async () => void (await lab.lab?.machines.add({ role: 'host', ...(name && { name }) })),
      );
      newName = '';
    });
  }

  async function remove(name: string, isConfirmed: boolean): Promise<void> {
    removing = undefined;
    if (isConfirmed)
      await task.track(async () => {
        await runDestructive(
          lab.undo,
          () => panelTexts().hosts.removeOf(name),
          () => lab.lab?.machines.remove(name),
        );
      });
  }
</script>

<ul class="plain-list compact-text">
  {#each [...lab.machines.values()].filter(isHost) as { name, address } (name)}
    <li>
      <div>
        <span class="truncated">{name} <span class="soft">{address}</span></span>
        <Button variant="quiet" aria-label={words.removeOf(name)} onclick={() => (removing = name)}>{words.remove}</Button>
      </div>
      {#if removing === name}<Confirm
          question={words.deletes}
          action={words.remove}
          onAnswer={(isConfirmed) => remove(name, isConfirmed)}
        />{/if}
    </li>
  {/each}
</ul>
<form onsubmit={add}>
  <input class="control" aria-label={words.name} placeholder={words.name} autocapitalize="off" spellcheck="false" bind:value={newName} />
  <Button type="submit" aria-disabled={task.isBusy}>{words.add}</Button>
</form>
{#if task.error}<Notice tone="error">{task.errorText}</Notice>{/if}

<style>
  div,
  form {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
  }
  form {
    margin: var(--s1) 0 var(--s3);
  }
  input {
    flex: 1;
    min-width: 0;
  }
</style>
