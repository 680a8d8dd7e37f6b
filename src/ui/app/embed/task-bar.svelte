<!-- The one task below the map. Its button stays the same element through all steps, so the keyboard stays on it. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { embedTexts } from '../../i18n/en/embed.ts';
  import Marked from '../../i18n/marked.svelte';
  import { LeaderTask } from './leader-task.svelte.ts';
  import { GUESSES } from './next-write.ts';

  const STEPS = 3;

  const { lab } = getViews();
  const id = $props.id();
  const task = new LeaderTask(lab);
  const texts = $derived(embedTexts().task);
  const step = $derived(task.step);
</script>

<section class="task" aria-label={texts.title} data-pane>
  <div class="line">
    <p class="says" {id} aria-live="polite"><Marked text={step.label} /></p>
    <span class="soft"
      >{#if step.number === 1}<span class="title">{texts.title} ·</span>{/if}
      {texts.step(step.number, STEPS)}</span
    >
  </div>
  <div class="line">
    {#if step.number === 1}
      <div class="choices" role="group" aria-labelledby={id}>
        {#each GUESSES as guess (guess)}
          <button type="button" class="verb" aria-pressed={task.guess === guess} onclick={() => (task.guess = guess)}
            >{texts.choices[guess]}</button
          >
        {/each}
      </div>
    {:else}
      <p class="told soft" aria-live="polite">{task.statusText}</p>
    {/if}
    <button
      type="button"
      class="verb act"
      class:main={step.act && lab.clock.status.rate > 0}
      aria-disabled={!step.act}
      onclick={() => task.press()}>{step.verb}</button
    >
  </div>
</section>

<style>
  .task {
    display: grid;
    padding: 5px 14px 6px;
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  .line {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 6px var(--s3);
    min-height: 34px;
  }
  .says {
    font-size: var(--text-read);
  }
  span,
  .act {
    flex: none;
  }
  .told {
    font-size: 12.5px;
    line-height: 17px;
  }
  .choices {
    display: flex;
    gap: 6px;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
    font-weight: 600;
  }
  [aria-disabled='true'] {
    border-style: dashed;
    color: var(--ink-soft);
    cursor: default;
  }
  @container page (min-width: 600px) and (max-width: 759.98px) {
    .title {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    .task {
      gap: 6px;
      padding-inline: 10px;
    }
    .line {
      display: grid;
      justify-content: stretch;
    }
    .line:first-child {
      gap: 0;
    }
    .says {
      font-size: 13px;
    }
    span {
      order: -1;
      font-size: var(--text-small);
    }
    button {
      flex: 1;
      min-height: 32px;
    }
  }
</style>
