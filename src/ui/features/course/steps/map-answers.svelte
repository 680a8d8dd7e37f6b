<!-- Lets the learner answer a question whose choices have targets, by clicking them in the picture. -->
<script lang="ts">
  import { lineText, type Guess } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { announce } from '../../../components/announce.ts';
  import { choiceOnClick } from '../../../model/map-answers.ts';
  import { mapItems } from '../../../model/map-items.ts';
  import type { MapItem, Spot } from '../../../model/spots.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import MapQuestion from './map-question.svelte';

  interface Props {
    guess: Extract<Guess, { choices: unknown }>;
    /** The chosen ID for each row. */
    chosen: readonly string[];
    choose: (choice: string, row: number) => void;
  }
  const { guess, chosen, choose }: Props = $props();
  const { lab, spotlight } = getViews();
  const view = getLesson();
  const rows = $derived(guess.kind === 'rows' ? guess.rows : []);
  /** The row that a click changes once all are answered. */
  let nextRow = $state(0);
  const openRow = $derived(rows.findIndex((_, at) => !chosen[at]));
  const row = $derived(openRow < 0 ? nextRow : openRow);
  const choices = $derived(
    guess.choices.map(({ id, targets = [] }) => ({ id, targets: targets.flatMap(({ target }) => view.wholeText(target, view.at) ?? []) })),
  );
  const hint = $derived.by(() => {
    const texts = learnTexts().guess.onMap;
    const says = rows[row] && lineText(rows[row].says, (template) => view.text(template, view.at)).replaceAll('`', '');
    if (says === undefined) return texts.one;
    return openRow < 0 ? texts.again(says) : texts.row(row + 1, rows.length, says);
  });
  const spots = $derived(
    choices.flatMap(({ id, targets }) => targets.map((target): Spot => ({ target, emphasis: chosen.includes(id) ? 'chosen' : 'choice' }))),
  );

  const isSame = (a: MapItem, b: MapItem): boolean =>
    a.machine === b.machine &&
    (b.isMachine ? a.isMachine === true : a.pod === b.pod && (b.pod !== undefined || a.component === b.component));

  function answer(clicked: MapItem): boolean {
    const all = mapItems(lab.drawn.machines.values(), lab.drawn.pods.all, lab.drawn.spec?.topology);
    const matched = choices.map(({ id, targets }) => ({
      id,
      items: all.filter((item) => targets.some((target) => spotlight.matches(target, item))),
    }));
    const item = all.find((each) => isSame(each, clicked));
    const at = row;
    const id =
      choiceOnClick(matched, item, chosen[at]) ??
      choices.find(({ targets }) => targets.some((target) => spotlight.matches(target, clicked)))?.id;
    if (id === undefined) return false;
    nextRow = at + 1 < rows.length ? at + 1 : 0;
    choose(id, at);
    // In the list, the focus says which row is next.
    if (rows.length > 0) announce(() => hint);
    return true;
  }
</script>

<MapQuestion {hint} {spots} choose={answer} />
