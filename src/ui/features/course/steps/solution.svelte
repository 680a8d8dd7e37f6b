<!-- A step's first solution, written as instructions for a person. It's shown in the printed answer key and after "Your turn". -->
<script lang="ts">
  import { faults } from '#lab/faults';
  import type { Step, Template } from '#lessons';
  import { teachTexts } from '#texts/en/teach.ts';
  import { faultActionTexts } from '#texts/en/fault-actions.ts';
  import CodeBlock from './code-block.svelte';
  import Line from './line.svelte';
  import { ageText } from '../../../model/lab-clock.ts';

  const { step, at, textOf }: { step: Step; at: number; textOf: (template: Template) => string } = $props();
  const texts = $derived(teachTexts().paper);
</script>

{#each step.solutions[0] ?? [] as play, index (index)}
  {#if play.do === 'run'}<CodeBlock>{textOf(play.line)}</CodeBlock>
  {:else if play.do === 'request'}<CodeBlock>{[play.method, textOf(play.path), JSON.stringify(play.body)].join(' ')}</CodeBlock>
  {:else if play.do === 'act'}<p>{texts.press} <Line parts={step.act?.says ?? []} {at} /></p>
  {:else if play.do === 'wait'}<p>{(play.until ? texts.waitAtMost : texts.wait)(ageText(play.ms))}</p>
  {:else if play.do === 'guess'}<p>{texts.answer} <code>{[play.answer].flat().join(', ')}</code></p>
  {:else if play.do === 'cluster'}<p>{texts.cluster} <code>{JSON.stringify(play.spec)}</code></p>
  {:else if play.do === 'drill'}<p>{texts.drill} <code>{play.actions.join(', ')}</code></p>
  {:else if play.do === 'remove'}<p>{texts.remove} <code>{textOf(play.machine)}</code></p>
  {:else}
    {const fault = $derived(faults.find(({ name }) => name === play.name)!)}
    {const place = $derived([textOf(play.machine), play.component, play.other && textOf(play.other)])}
    <p>
      {faultActionTexts()[(play.do === 'end' ? fault.remedy! : fault).name].title}{#if fault.of !== 'cluster'}: <code>
          {place.filter(Boolean).join(', ')}
        </code>{/if}
    </p>
  {/if}
{/each}
