<!-- A modal question. The focus starts in the name field or on Cancel, and Escape cancels. -->
<script lang="ts">
  import { filesTexts } from '../i18n/en/files.ts';
  import { Task } from './task.svelte.ts';
  import type { Question } from './question-types.ts';

  const { question, onClose }: { question: Question; onClose: (answer: string) => void } = $props();
  const id = $props.id();
  const task = new Task();
  let dialog: HTMLDialogElement;
  let input = $state<HTMLInputElement>();

  async function answer(chosen: string): Promise<void> {
    if (task.isBusy || input?.reportValidity() === false) return;
    await task.run(async () => question.field?.submit(input!.value.trim()));
    if (task.error) input?.focus();
    else dialog.close(chosen);
  }

  function submitOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    void answer(question.answers[0]!.id);
  }

  $effect(() => {
    dialog.showModal();
    const extensionAt = input?.value.lastIndexOf('.') ?? 0;
    input?.setSelectionRange(0, extensionAt > 0 ? extensionAt : input.value.length);
  });
</script>

<dialog
  bind:this={dialog}
  role={question.field ? undefined : 'alertdialog'}
  aria-labelledby="{id}-title"
  aria-describedby="{id}-text"
  onclose={() => onClose(dialog.returnValue)}
>
  <h2 id="{id}-title">{question.title}</h2>
  <div id="{id}-text">
    {#each question.lines ?? [] as line, at (at)}<p>{line}</p>{/each}
    {#if question.field}
      <label>
        {filesTexts().name}
        <input
          bind:this={input}
          value={question.field.value}
          required
          pattern=".*\S.*"
          autocapitalize="off"
          autocomplete="off"
          spellcheck="false"
          onkeydown={submitOnEnter}
        />
      </label>
      <p role="alert">{task.error ? question.field.errorText(task.error) : ''}</p>
    {/if}
  </div>
  <div class="answers">
    <button type="button" class="verb" onclick={() => dialog.close()}>{filesTexts().cancel}</button>
    {#each question.answers as { id, label, isDestructive } (id)}
      <button type="button" class="verb" class:destructive={isDestructive} class:main={question.field} onclick={() => answer(id)}>
        {label}
      </button>
    {/each}
  </div>
</dialog>

<style>
  dialog[open] {
    display: grid;
    gap: var(--s3);
    width: min(440px, 100% - 32px);
    padding: var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--panel);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.45);
  }
  input {
    width: 100%;
    margin-block: var(--s1);
    padding: 6px var(--s2);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--bg);
    /* Safari on a phone zooms into a field with smaller text. */
    font: 16px var(--mono);
  }
  [role='alert'] {
    color: var(--bad);
  }
  .answers {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: var(--s2);
  }
  .verb {
    min-height: 36px;
  }
</style>
