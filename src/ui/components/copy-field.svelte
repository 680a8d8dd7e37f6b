<!-- A text with a Copy button. Where the clipboard is blocked, the text is selected so that the user can copy it. -->
<script lang="ts">
  import { teachTexts } from '../i18n/en/teach.ts';
  import { Task } from './task.svelte.ts';
  import TaskOutcome from './task-outcome.svelte';

  const { label, text }: { label: string; text: string } = $props();
  const task = new Task();
  let field: HTMLInputElement;

  async function copy(): Promise<() => string> {
    try {
      await navigator.clipboard.writeText(text);
      return () => teachTexts().copied;
    } catch {
      field.select();
      return () => teachTexts().copyByHand;
    }
  }

  $effect(() => {
    void text;
    task.reset();
  });
</script>

<div class="controls">
  <label>{label}<input readonly value={text} bind:this={field} onfocus={() => field.select()} /></label>
  <button type="button" class="verb" onclick={() => task.run(copy)}>{teachTexts().copy}</button>
  <TaskOutcome {task} />
</div>

<style>
  div.controls > label {
    flex: 1 1 180px;
  }
</style>
