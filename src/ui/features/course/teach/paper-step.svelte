<!-- A printed step. A worksheet leaves room to write. The answer key shows the hints, the solution and the explanation instead. -->
<script lang="ts">
  import type { Step } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import Blocks from '../steps/blocks.svelte';
  import Line from '../steps/line.svelte';
  import Solution from '../steps/solution.svelte';
  import PaperGuess from './paper-guess.svelte';
  import { templateText } from './source-text.ts';

  const { step, at, isKey, isYourTurn = false }: { step: Step; at: number; isKey: boolean; isYourTurn?: boolean } = $props();
  const texts = $derived(teachTexts().paper);
</script>

<h3>{isYourTurn ? '' : `${at + 1}. `}{step.title}</h3>
<Blocks blocks={step.text.slice(0, step.before.guess)} {at} passage={step.text} />
{#if step.guess}<PaperGuess guess={step.guess} {at} {isKey} />{/if}
<Blocks blocks={step.text.slice(step.before.guess, step.before.act)} {at} passage={step.text} />
{#if step.act}<p>{texts.press} <b><Line parts={step.act.says} {at} /></b></p>{/if}
<Blocks blocks={step.text.slice(step.before.act)} {at} passage={step.text} />
<!-- Leave the checks off a worksheet if the step has a prediction, because they may give away the answer. -->
{#each isKey || !step.guess ? step.checks : [] as check (check.id)}
  <p class="choice">
    <span class="box round"></span><span>
      <Line parts={check.says} {at} />
      {#if isKey}<code class="soft">({check.id})</code>{/if}
    </span>
  </p>
{/each}
{#if isKey}
  {#each step.hints as hint, index (index)}
    <h4>{learnTexts().step.hint} <Line parts={hint.title} {at} /></h4>
    <Blocks blocks={hint.text} {at} />
  {/each}
  {#if step.solutions[0]?.some((play) => play.do !== 'act')}<h4>{texts.solution}</h4>
    <Solution {step} {at} textOf={templateText} />{/if}
  {#if step.why.length > 0}<h4>{learnTexts().guess.why}</h4>
    <Blocks blocks={step.why} {at} />{/if}
{:else if step.why.length > 0 || isYourTurn}
  <div class="together">
    <p class="ruled soft">{isYourTurn ? texts.yourSolution : texts.seen}</p>
    <p class="ruled"></p>
  </div>
{/if}
