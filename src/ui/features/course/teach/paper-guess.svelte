<!--
  A printed question, with boxes or a line for the answer. The answer key fills them in, and adds the choice IDs that result files use.
-->
<script lang="ts">
  import { shownChoices, type Guess, type Template } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import Line from '../steps/line.svelte';
  import { templateText } from './source-text.ts';

  const { guess, at, isKey }: { guess: Guess; at: number; isKey: boolean } = $props();
  const texts = $derived(teachTexts().paper);
  const unit = $derived(guess.kind === 'number' ? guess.unit : '');
  const isLive = (truth: Template): boolean => truth.some((part) => typeof part !== 'string');
  const markOf = (id: string, truth: Template): string =>
    guess.kind === 'order' ? String(truth.indexOf(id) + 1) : templateText(truth) === id ? '✓' : '';
</script>

{#snippet answer(truth: Template)}
  {#if 'choices' in guess}
    <div class={{ across: guess.kind === 'rows' }}>
      {#each shownChoices(guess, guess.choices.map(({ id }) => id).join()) as { id, says: label } (id)}
        <p class="choice">
          <b class="box">{isKey ? markOf(id, truth) : ''}</b>
          <span>
            <Line parts={label} {at} />
            {#if isKey}<code class="soft">({id})</code>{/if}
          </span>
        </p>
      {/each}
    </div>
  {:else if !isKey}<p class="ruled soft">{learnTexts().guess.label} {unit && `(${unit})`}</p>
  {:else if !isLive(truth)}<p>{texts.answer} <b>{templateText(truth)} {unit}</b></p>{/if}
  {#if isKey && isLive(truth)}<p>{texts.answer} <em>{texts.live}</em></p>{/if}
{/snippet}

<div class="together guess">
  {#if guess.ask.length > 0}<p><b><Line parts={guess.ask} {at} /></b></p>{/if}
  {#if guess.kind === 'order' && !isKey}<p class="soft">{texts.order}</p>{/if}
  {#if guess.kind === 'rows'}
    {#each guess.rows as row (row.id)}<p><Line parts={row.says} {at} /></p>
      {@render answer(row.truth)}{/each}
  {:else}{@render answer(guess.truth)}{/if}
</div>
