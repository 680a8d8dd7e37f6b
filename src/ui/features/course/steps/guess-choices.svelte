<!-- A guess among choices: one of them, one for each row, or all in an order. It is given once it is whole. -->
<script lang="ts">
  import type { Answer, Guess } from '#lessons';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import Line from './line.svelte';

  interface Props {
    guess: Extract<Guess, { choices: unknown }>;
    at: number;
    answer: Answer | undefined;
    /** Undefined: it is whole no longer. */
    give: (answer: Answer | undefined) => void;
  }
  const { guess, at, answer, give }: Props = $props();
  const id = $props.id();
  let draft = $state.raw<readonly string[]>([]);
  const chosen = $derived(answer === undefined ? draft : [answer].flat().map(String));

  function choose(choice: string, row: number): void {
    if (guess.kind === 'one') return give(choice);
    const ordered = chosen.includes(choice) ? chosen.filter((each) => each !== choice) : [...chosen, choice];
    const next = guess.kind === 'rows' ? guess.rows.map((_, index) => (index === row ? choice : (chosen[index] ?? ''))) : ordered;
    const isWhole = guess.kind === 'rows' ? !next.includes('') : next.length === guess.choices.length;
    draft = isWhole ? [] : next;
    give(isWhole ? next : undefined);
  }
</script>

{#snippet choices(row: number)}
  <div class="choices" class:order={guess.kind === 'order'}>
    {#each guess.choices as choice (choice.id)}
      <button
        type="button"
        data-choice={choice.id}
        aria-pressed={guess.kind === 'order' ? chosen.includes(choice.id) : chosen[row] === choice.id}
        onclick={() => choose(choice.id, row)}
      >
        {#if guess.kind === 'order'}<span class="lesson-mark">{chosen.indexOf(choice.id) + 1 || ''}</span>{/if}
        <span><Line parts={choice.says} {at} isPlain /></span>
      </button>
    {/each}
  </div>
{/snippet}

{#if guess.kind === 'rows'}
  {#each guess.rows as row, index (row.id)}
    <div class="lesson-row" role="group" aria-labelledby="{id}-{index}">
      <span id="{id}-{index}"><Line parts={row.says} {at} /></span>
      {@render choices(index)}
    </div>
  {/each}
{:else}
  {#if guess.kind === 'order'}<p class="soft">{learnTexts().guess.order}</p>{/if}
  {@render choices(0)}
{/if}

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
  }
  .order {
    flex-direction: column;
    margin-top: 6px;
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 30px;
    padding: 3px 12px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: none;
    text-align: left;
  }
  .lesson-row button {
    min-height: 26px;
    padding: 1px 8px;
  }
  button:disabled {
    border-color: var(--line);
    color: var(--ink-soft);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
    background: var(--accent-soft);
    color: var(--ink);
  }
  @container page (max-width: 599.98px) {
    button,
    .lesson-row button {
      min-height: 36px;
    }
  }
</style>
