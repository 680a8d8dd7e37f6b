<!-- Creates a link that rebuilds this cluster. The user can review and edit the commands and files that it includes. -->
<script lang="ts">
  import type { Lab } from '#lab';
  import { LINK_LENGTH_MAX, linkTo, readWork, type Work } from '#lab/share';
  import { keepTexts } from '#texts/en/keep.ts';
  import CopyField from '../../../components/copy-field.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';

  const { lab }: { lab: Lab } = $props();
  const texts = $derived(keepTexts().link);
  const task = new Task();
  let work = $state.raw<Work>();
  let commands = $state('');
  let paths = $state<string[]>([]);
  const link = $derived(
    work ? linkTo(location.href, { ...work, commands, files: work.files.filter(({ path }) => paths.includes(path)) }) : '',
  );

  async function make(): Promise<(() => string) | undefined> {
    if (lab.time.rate === 0) return () => keepTexts().paused;
    work = await readWork(lab);
    commands = work.commands;
    paths = work.files.filter(({ line }) => line).map(({ path }) => path);
    return undefined;
  }

  function choose(path: string, isChosen: boolean): void {
    paths = isChosen ? [...paths, path] : paths.filter((other) => other !== path);
  }
</script>

<h3>{texts.title}</h3>
<p class="fine-print">{texts.holds}</p>
<Button onclick={() => task.run(make, () => keepTexts().reading)}>{texts.make}</Button>
{#if work}
  {#each work.files as { path, line } (path)}
    <label class="file flex-row">
      <input
        type="checkbox"
        value={path}
        disabled={!line}
        bind:checked={() => paths.includes(path), (isChosen) => choose(path, isChosen)}
      />
      <span><code>~/{path}</code> {line ? '' : texts.tooLarge}</span>
    </label>
  {/each}
  <label class="row">{texts.commands}<textarea class="control" rows="5" spellcheck="false" bind:value={commands}></textarea></label>
  <p class="fine-print">{texts.asTyped}</p>
  {#if link.length > LINK_LENGTH_MAX}
    <Notice tone="error">{texts.tooLong(link.length, LINK_LENGTH_MAX)}</Notice>
  {:else}
    <CopyField label={texts.link} text={link} />
  {/if}
{/if}
<TaskOutcome {task} />

<style>
  .file {
    gap: var(--s1h);
    min-height: 24px;
    margin-top: var(--s1);
  }
  textarea {
    width: 100%;
    color: inherit;
    font: var(--text-small)/1.5 var(--mono);
    white-space: pre;
    resize: vertical;
  }
</style>
