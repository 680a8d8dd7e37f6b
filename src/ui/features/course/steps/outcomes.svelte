<!-- Shows whether the prediction in step `at` was right. It isn't graded if an unplanned outage or deletion may have affected it. -->
<script lang="ts">
  import type { Guess } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import Icon from '../../../components/icon.svelte';

  interface Props {
    guess: Guess;
    at: number;
    /** Shows the learner's answer too, if it isn't already shown above. */
    repeatsAnswer?: boolean;
    /** Leaves out the rows that the learner got right, because a list of beats or the map shows them. */
    listsOnlyMisses?: boolean;
  }

  const { guess, at, repeatsAnswer = false, listsOnlyMisses = false }: Props = $props();
  const view = getLesson();
  const texts = $derived(learnTexts().guess);
  const passed = $derived(view.now.passed[at]);
  const outcomes = $derived(passed?.outcomes ?? []);
  const tries = $derived(passed?.tries ?? 1);
  const isGraded = $derived(!passed?.isDisturbed && outcomes.some(({ said }) => said !== ''));
  const right = $derived(outcomes.filter(({ isRight }) => isRight).length);
  const [only] = $derived(guess.kind === 'rows' || guess.kind === 'order' ? [] : outcomes);
</script>

{#snippet value(text: string)}
  {const choice = $derived('choices' in guess ? guess.choices.find(({ id }) => id === text) : undefined)}
  {#if choice}<Line parts={choice.says} {at} />{:else}{text || '…'} {guess.kind === 'number' ? guess.unit : ''}{/if}
{/snippet}

<p data-verdict={isGraded ? (right === outcomes.length ? 'right' : 'wrong') : 'none'}>
  {#if isGraded}
    <b class="verdict">
      {#if tries > 1}{texts.afterTries(tries)}
      {:else if right === outcomes.length}<Icon name="Check" /> {texts.right}
      {:else if only}<Icon name="X" /> {texts.wrong}
      {:else}{texts.score(right, outcomes.length)}{/if}
    </b>
  {/if}
  {#if only && !(isGraded && right === 1 && guess.kind !== 'number')}{guess.kind === 'number' ? texts.result : texts.answer}
    <b>{@render value(only.truth)}</b>{/if}
</p>
{#if repeatsAnswer && only && only.said !== '' && only.said !== only.truth}<p class="soft">{texts.said} {@render value(only.said)}</p>{/if}
{#if passed?.isDisturbed}<p class="soft">{texts.notGraded}</p>{/if}
{#each only ? [] : outcomes as { row, said, truth, isRight }, index (index)}
  {#if !(listsOnlyMisses && isGraded && isRight && guess.kind === 'rows')}<div class="lesson-row">
      {#if guess.kind === 'rows'}<div><Line parts={guess.rows[index]?.says ?? []} {at} /></div>{/if}
      <b>{guess.kind === 'order' ? `${row}. ` : ''}{@render value(truth)}</b>
      {#if isGraded && !isRight}<small><Icon name="X" /> {texts.said} {@render value(said)}</small>{/if}
    </div>{/if}
{/each}

<style>
  p {
    margin: var(--s1) 0;
  }
  [data-verdict] {
    font-size: var(--text-read);
  }
  .verdict,
  small {
    color: var(--warn);
  }
  [data-verdict='right'] .verdict {
    color: var(--ok);
  }
  small {
    width: 100%;
    margin-top: -3px;
    font-size: var(--text-small);
  }
</style>
