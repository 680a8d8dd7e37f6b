<!-- A link that builds this cluster again. Its maker sees, and may change, all that it carries. -->
<script lang="ts">
  import type { Lab } from '#lab';
  import { LINK_LENGTH_MAX, linkTo, readWork, type Work } from '#lab/share';
  import CopyField from '../../../components/copy-field.svelte';
  import { keepTexts } from '../../../i18n/en/keep.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import Outcome from './outcome.svelte';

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
</script>

<h3>{texts.title}</h3>
<p class="soft">{texts.holds}</p>
<button type="button" class="verb" onclick={() => task.run(make, () => keepTexts().reading)}>{texts.make}</button>
{#if work}
  {#each work.files as { path, line } (path)}
    <label class="file">
      <input type="checkbox" value={path} disabled={!line} bind:group={paths} />
      <span><code>~/{path}</code> {line ? '' : texts.tooLarge}</span>
    </label>
  {/each}
  <label class="row">{texts.commands}<textarea class="verb" rows="5" spellcheck="false" bind:value={commands}></textarea></label>
  <p class="soft">{texts.asTyped}</p>
  {#if link.length > LINK_LENGTH_MAX}
    <p role="alert" class="told problem">{texts.tooLong(link.length, LINK_LENGTH_MAX)}</p>
  {:else}
    <CopyField label={texts.link} text={link} />
  {/if}
{/if}
<Outcome {task} />

<style>
  .file {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 24px;
    margin-top: 4px;
  }
  textarea {
    width: 100%;
    color: inherit;
    font: 12px/1.5 var(--mono);
    white-space: pre;
    resize: vertical;
  }
</style>
