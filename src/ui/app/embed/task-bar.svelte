<!-- The exercise below the map. Its button is the same element in every step, so it keeps the keyboard focus. -->
<script lang="ts">
  import { embedTexts } from '#texts/en/embed.ts';
  import { getViews } from '../../state/context.ts';
  import Marked from '../../components/marked.svelte';
  import { LeaderTask } from './leader-task.svelte.ts';
  import { GUESSES } from './next-write.ts';
  import Button from '../../components/button.svelte';
  import ChoiceCards from '../../components/choice-cards.svelte';

  const STEPS = 3;

  const { lab } = getViews();
  const id = $props.id();
  const task = new LeaderTask(lab);
  const texts = $derived(embedTexts().task);
  const step = $derived(task.step);
</script>

<section class="task" aria-label={texts.title} data-pane>
  <div class="line flex-row">
    <p class="says" {id} aria-live="polite"><Marked text={step.label} /></p>
    <span class="soft">
      {#if step.number === 1}<span class="title">{texts.title} ·</span>{/if}
      {texts.step(step.number, STEPS)}
    </span>
  </div>
  <div class="line flex-row">
    {#if step.number === 1}
      <div role="group" aria-labelledby={id}>
        <ChoiceCards
          isInline
          choices={GUESSES.map((id) => ({ id }))}
          chosen={task.guess}
          onChoose={(id) => (task.guess = GUESSES.find((guess) => guess === id))}
        >
          {#snippet children({ id })}{texts.choices[id]}{/snippet}
        </ChoiceCards>
      </div>
    {:else}
      <p class="told fine-print" aria-live="polite">{task.statusText}</p>
    {/if}
    <Button variant={step.act && lab.clock.status.rate > 0 && 'primary'} class="act" aria-disabled={!step.act} onclick={() => task.press()}>
      {step.verb}
    </Button>
  </div>
</section>

<style>
  .task {
    display: grid;
    padding: 5px var(--s3h) var(--s1h);
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  .line {
    justify-content: space-between;
    gap: var(--s1h) var(--s3);
    min-height: 34px;
  }
  .says {
    font-size: var(--text-read);
  }
  span,
  .line > :global(.act) {
    flex: none;
  }
  .told {
    line-height: 17px;
  }
  @container page (min-width: 600px) and (max-width: 759.98px) {
    .title {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    .task {
      gap: var(--s1h);
      padding-inline: var(--s2h);
    }
    .line {
      display: grid;
      justify-content: stretch;
    }
    .line:first-child {
      gap: 0;
    }
    .says {
      font-size: var(--text-compact);
    }
    span {
      order: -1;
      font-size: var(--text-small);
    }
    .line > :global(button) {
      flex: 1;
      min-height: 32px;
    }
  }
</style>
