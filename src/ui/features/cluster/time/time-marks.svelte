<!-- The timeline's marks. A click shows the cluster as it was. They're one tab stop, and arrow keys also reach those without a label. A mark from before a reload is only a label. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { timeTexts } from '#texts/en/time.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Moment } from '../../../state/undo/recording.svelte.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import type { MarkLabel, MomentMark } from '../../../model/visitors/marks.ts';
  import { showMoment } from './look-back.ts';

  const { labels }: { labels: readonly MarkLabel<MomentMark<Moment>>[] } = $props();
  const views = getViews();
  const { recording } = views.lab;
  let strip: HTMLElement;
  const lastMoment = $derived(labels.findLast(({ mark }) => mark.moment)?.mark.moment);

  async function move(event: KeyboardEvent, from: Moment): Promise<void> {
    const { moments } = recording;
    const at = moments.indexOf(from);
    const to = { ArrowLeft: at - 1, ArrowUp: at - 1, ArrowRight: at + 1, ArrowDown: at + 1, Home: 0, End: moments.length - 1 }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    showMoment(views, moments[to] ?? from);
    await tick();
    strip.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
  }
</script>

{#each labels.filter(({ mark }) => !mark.moment) as { mark: { wallMs, isFault }, texts, leftPx, widthPx, isBefore }, at (at)}
  <p
    class={['mark', { fault: isFault, before: isBefore }]}
    title={`${clockText(wallMs)} ${texts.join('\n')}\n${timeTexts().onlyMarkKept}`}
    style:left="{leftPx}px"
    style:width="{widthPx}px"
  >
    <span class="visually-hidden">{clockText(wallMs)}</span> <span class="truncated">{texts[0]}</span>
  </p>
{/each}
<div role="radiogroup" aria-label={timeTexts().marks} hidden={!lastMoment} bind:this={strip}>
  {#each labels.filter(({ mark }) => mark.moment) as { mark, texts, leftPx, widthPx, isBefore } (mark.moment)}
    {const moment = $derived(mark.moment!)}
    <button
      class={['mark', { fault: mark.isFault, before: isBefore }]}
      type="button"
      role="radio"
      aria-checked={moment === recording.shown}
      aria-label="{clockText(moment.wallMs)} {texts[0]}"
      title="{clockText(moment.wallMs)} {texts.join('\n')}"
      tabindex={moment === (recording.shown ?? lastMoment) ? 0 : -1}
      disabled={!views.parameters.panels.includes('map')}
      style:left="{leftPx}px"
      style:width="{widthPx}px"
      onclick={() => showMoment(views, moment)}
      onkeydown={(event) => move(event, moment)}
    >
      <span class="truncated">{texts[0]}</span>
    </button>
  {/each}
</div>

<style>
  .mark {
    position: absolute;
    inset-block: 2px 0;
    display: flex;
    align-items: center;
    padding: 0 var(--s1);
    border: solid var(--line-control);
    border-width: 0 0 0 1px;
    border-radius: 0;
    color: var(--ink-soft);
    outline-offset: -2px;
  }
  .before {
    justify-content: end;
    border-width: 0 1px 0 0;
    translate: 1px;
  }
  .fault {
    border-color: var(--ink-soft);
    color: var(--ink);
  }
  button:hover:not(:disabled),
  button[aria-checked='true'] {
    background: var(--accent-soft);
    color: var(--ink);
  }
  button[aria-checked='true'] {
    box-shadow: inset 0 -3px var(--accent);
  }
</style>
