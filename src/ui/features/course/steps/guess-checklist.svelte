<!-- A prediction whose rows are things on the map. The learner marks any of them, in the list or on the map. -->
<script lang="ts">
  import type { Answer, Guess } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import type { MapItem, Spot } from '../../../model/spots.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import MapQuestion from './map-question.svelte';

  interface Props {
    guess: Extract<Guess, { kind: 'rows' }>;
    at: number;
    answer: Answer | undefined;
    give: (answer: Answer | undefined) => void;
  }
  const { guess, at, answer, give }: Props = $props();
  const { spotlight, parameters } = getViews();
  const view = getLesson();
  const [markedId, unmarkedId] = $derived(guess.choices.map(({ id }) => id));
  const marked = $derived(guess.rows.map((_, row) => Array.isArray(answer) && answer[row] === markedId));
  const spots = $derived(guess.rows.map(({ id }, row): Spot => ({ target: id, emphasis: marked[row] ? 'chosen' : 'choice' })));
  const isNone = $derived(answer !== undefined && !marked.includes(true));
  const isAsking = $derived(view.isOpen && !parameters.readonly);
  const answerOf = (marks: readonly boolean[]): string[] => marks.map((isMarked) => (isMarked ? markedId! : unmarkedId!));

  function toggle(row: number): void {
    const next = marked.with(row, !marked[row]);
    give(next.includes(true) ? answerOf(next) : undefined);
  }

  function markClicked(clicked: MapItem): boolean {
    const row = guess.rows.findIndex(({ id }) => spotlight.matches(id, clicked));
    if (row >= 0) toggle(row);
    return row >= 0;
  }
</script>

{#if isAsking}<MapQuestion hint={learnTexts().guess.onMap.several} {spots} choose={markClicked} />{/if}
<div>
  {#each guess.rows as { id, says }, row (id)}
    <label data-choice={id}>
      <input type="checkbox" checked={marked[row]} onchange={() => toggle(row)} />
      <Line parts={says} {at} isPlain />
    </label>
  {/each}
  <label>
    <input type="checkbox" checked={isNone} onchange={() => give(isNone ? undefined : answerOf(marked.map(() => false)))} />
    {learnTexts().guess.noneOfThem}
  </label>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(140px, 1fr));
    gap: 0 var(--s2);
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 32px;
  }
  :global(.tabbed) label {
    min-height: 44px;
  }
</style>
