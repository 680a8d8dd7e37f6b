<!-- The step's question. Once the learner has started on the step's commands or button, the answer is locked and shown as one line. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Answer, Guess } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import MoreCue from '../../../components/more-cue.svelte';
  import GuessChecklist from './guess-checklist.svelte';
  import GuessChoices from './guess-choices.svelte';
  import GuessField from './guess-field.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import { plainInline } from './plain-inline.ts';
  import { focusNext } from './step-focus.ts';

  const { guess }: { guess: Guess } = $props();
  const { parameters } = getViews();
  const view = getLesson();
  const { session } = view;
  const { at, now } = $derived(view);
  const texts = $derived(learnTexts().guess);
  const label = $derived(view.isPrediction ? texts.label : texts.ownAnswer);
  const kind = $derived(view.isPrediction ? texts.predict : label);
  const answer = $derived(view.isPassed ? now.passed[at]?.answer : view.isOpen ? now.answer : undefined);
  const isFixed = $derived(view.isAnswerFixed);
  const choice = $derived(guess.kind === 'one' ? guess.choices.find(({ id }) => id === answer) : undefined);
  let fieldset = $state<HTMLElement>();

  // When the choices are about to disappear, move the focus to the next thing to do, so that it isn't lost.
  $effect.pre(() => {
    const step = isFixed && fieldset?.contains(document.activeElement) ? fieldset.parentElement : undefined;
    if (step) void tick().then(() => focusNext(step));
  });

  function give(given: Answer | undefined): void {
    if (given === undefined) session.takeBack();
    else
      void view.attempt(async () => {
        await session.guess(given);
        // If nothing is left to do after a typed answer, end the step now, because its Submit button has already confirmed the answer.
        if (!view.isPrediction && !('choices' in guess)) await session.next();
      });
  }
</script>

{#if isFixed}
  {#if guess.ask.length > 0}<p class="ask"><Line parts={guess.ask} {at} /></p>{/if}
  <!-- The result lists each row's answer, so it makes "saved" redundant. -->
  <p class="ask soft" hidden={Array.isArray(answer) && view.hasResult} data-prediction>
    {#if answer === undefined}{texts.none}
    {:else if Array.isArray(answer)}{texts.saved}
    {:else if choice}{label}: <Line parts={choice.says} {at} />
    {:else}{label}: {answer} {guess.kind === 'number' ? guess.unit : ''}{/if}
  </p>
{:else}
  <!-- Without the label, Orca reads the legend twice: as the group's name, and as its label. -->
  <fieldset
    class="lesson-choices"
    aria-label={`${kind}: ${plainInline(guess.ask, (text) => view.text(text, at))}`}
    bind:this={fieldset}
    disabled={!view.isOpen || parameters.readonly}
    data-next={view.tasksLeft[0] === 'guess' ? '' : undefined}
  >
    <legend class={['ask', { 'visually-hidden': guess.ask.length === 0 }]}>
      <span class="fine-print kind">{kind}</span>
      <Line parts={guess.ask} {at} />
    </legend>
    {#if guess.kind === 'rows' && guess.isChecklist}<GuessChecklist {guess} {at} {answer} {give} /><MoreCue of="choices" />
    {:else if 'choices' in guess}<GuessChoices {guess} {at} {answer} {give} /><MoreCue of="choices" />{:else}<GuessField
        {label}
        {guess}
        {answer}
        {give}
      />{/if}
  </fieldset>
{/if}

<style>
  fieldset {
    margin: var(--s2h) 0 var(--s3);
  }
  .ask {
    margin: var(--s2) 0;
    padding: 0;
    font-size: var(--text-read);
  }
  legend.ask {
    margin-top: 0;
    font-weight: 600;
  }
  .soft {
    font-size: var(--text);
  }
  .kind {
    display: block;
  }
</style>
