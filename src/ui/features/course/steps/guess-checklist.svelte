<!-- A prediction whose rows are things on the map. The learner marks any of them, in the list or on the map. -->
<script lang="ts">
  import type { Answer, Guess } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import type { Spot } from '../../../model/spots.ts';
  import { getViews } from '../../../state/context.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import { mapItemAt } from './map-targets.ts';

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
  const isNone = $derived(answer !== undefined && !marked.includes(true));
  const isAsking = $derived(view.isOpen && !parameters.readonly);
  const answerOf = (marks: readonly boolean[]): string[] => marks.map((isMarked) => (isMarked ? markedId! : unmarkedId!));

  function toggle(row: number): void {
    const next = marked.with(row, !marked[row]);
    give(next.includes(true) ? answerOf(next) : undefined);
  }

  const question = $derived.by(
    steady(() => ({
      hint: learnTexts().guess.onMap.several,
      spots: guess.rows.map(({ id }, row): Spot => ({ target: id, emphasis: marked[row] ? 'chosen' : 'choice' })),
    })),
  );
  $effect(() => {
    if (!isAsking) return;
    spotlight.question = question;
    return () => (spotlight.question = undefined);
  });

  /** Takes a click before its tile does, which would open Details. */
  function markClicked(event: MouseEvent): void {
    if (!isAsking || !(event.target instanceof Element)) return;
    const clicked = mapItemAt(event.target.closest('[data-spot=choice], [data-spot=chosen]'));
    const row = guess.rows.findIndex(({ id }) => spotlight.matches(id, clicked));
    if (row < 0) return;
    event.stopPropagation();
    toggle(row);
  }
</script>

<svelte:document onclickcapture={markClicked} />
<div>
  {#each guess.rows as { id, says }, row (id)}
    <label data-choice={id}
      ><input type="checkbox" checked={marked[row]} onchange={() => toggle(row)} /> <Line parts={says} {at} isPlain /></label
    >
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
