<!--
  Shows over time whether visitors are served and changes are accepted, with the faults marked. It needs only a LabView, so it works for any
  lab, and several can share a screen. Load it lazily while `view.visitors.isOn`. A page with a timeline has the lanes there instead.
-->
<script lang="ts">
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { etcdReach } from '#diagnoses';
  import Button from '../../components/button.svelte';
  import { MINUTE_MS, windowOf } from '../../model/visitors/lanes.ts';
  import { namedMarks, placeLabels, quorumLosses } from '../../model/visitors/marks.ts';
  import type { LabView } from '../../state/lab/lab-view.svelte.ts';
  import Lanes from './lanes.svelte';
  import { stopVisitors } from './send.ts';

  interface Props {
    view: LabView;
    canStop?: boolean;
    /** Whether to leave out the errors, because the learner is meant to find the cause. */
    hidesCause?: boolean;
    /** Tells the strip from another one on the same screen, for screen readers. */
    name?: string;
  }
  const { view, canStop = false, hidesCause = false, name }: Props = $props();
  const texts = $derived(visitorTexts().strip);
  const record = $derived(view.visitors.record);
  const hasLostQuorum = $derived(!etcdReach(view.machines, view.faults).hasQuorum);
  const allLossesMs = $derived(quorumLosses(view.recording.moments));
  const lossesMs = $derived(allLossesMs.filter((wallMs) => wallMs >= (record?.changes[0]?.fromMs ?? Infinity)));
  /** The room that the window's length needs in a narrow strip without Stop, where it shares a line with the marks. */
  const WINDOW_TEXT_PX = 90;
  let widthPx = $state(0);

  /** Moves the focus to the scene above, because the button is about to disappear. */
  function stop({ currentTarget }: { currentTarget: HTMLElement }): void {
    currentTarget.closest('section')?.parentElement?.querySelector('button')?.focus();
    void stopVisitors(view);
  }
</script>

{#if record}
  {const shown = $derived(windowOf(record, view.nowMs))}
  {const marks = $derived(namedMarks(record.marks, lossesMs, shown))}
  {const labels = $derived(placeLabels(marks, shown, widthPx))}
  <section class="availability small-text" aria-label={name ? `${texts.label}: ${name}` : texts.label}>
    <div class={['lanes', { 'no-stop': !canStop }]}>
      <p class={['window soft', { covered: labels.some(({ leftPx }) => leftPx < WINDOW_TEXT_PX) }]}>
        {texts.window((shown.toMs - shown.fromMs) / MINUTE_MS)}
      </p>
      <div class="marks" aria-hidden="true" bind:clientWidth={widthPx}>
        {#each labels as label, at (at)}
          <span
            class={{ before: label.isBefore }}
            style:left="{label.leftPx}px"
            style:width="{label.widthPx}px"
            title={label.texts.join('\n')}
          >
            <span class="truncated">{label.texts[0]}</span>{#if label.texts.length > 1}<b>+{label.texts.length - 1}</b>{/if}
          </span>
        {/each}
      </div>
      <div class="stop">
        {#if canStop}<Button variant="link" onclick={stop}>{texts.stop}</Button>{/if}
      </div>
      <Lanes {record} {shown} {marks} {widthPx} {hidesCause} {hasLostQuorum} />
    </div>
  </section>
{/if}

<style>
  .availability {
    flex: none;
    max-height: var(--strip-max-height, 162px);
    overflow: hidden auto;
    container: availability / inline-size;
    border-top: 1px solid var(--line);
    background: var(--panel);
    line-height: 18px;
  }
  .lanes {
    position: relative;
    display: grid;
    grid-template-columns: 187px minmax(0, 1fr) 215px;
    gap: 3px var(--s2);
    padding: 3px var(--s2) 5px 18px;
  }
  .marks {
    position: relative;
    height: 18px;
  }
  .marks > span {
    position: absolute;
    inset-block: 0 -3px;
    display: flex;
    gap: var(--s1);
    padding-inline: var(--s1);
    border-left: 1px solid var(--ink-soft);
  }
  .marks > .before {
    justify-content: end;
    border-left: 0;
    border-right: 1px solid var(--ink-soft);
    translate: 1px;
  }
  .stop :global(button) {
    position: relative;
    color: var(--ink-soft);
  }
  /* The target is larger than the text, so that the strip stays low. */
  .stop :global(button::after) {
    content: '';
    position: absolute;
    inset: -3px 0;
  }
  @media (pointer: coarse) {
    .stop :global(button::after) {
      inset: -3px 0 -23px;
    }
  }
  @container availability (max-width: 699.98px) {
    .lanes {
      grid-template-columns: minmax(0, 1fr) auto;
      grid-auto-flow: dense;
      row-gap: 0;
      padding-inline: var(--s2);
    }
    .marks {
      grid-column: 1 / -1;
    }
    .marks > span {
      bottom: 0;
    }
    .stop {
      text-align: right;
    }
    .no-stop > :is(.window, .marks, .stop) {
      grid-area: 1 / 1 / auto / -1;
    }
    .no-stop > .stop,
    .no-stop > .covered {
      visibility: hidden;
    }
  }
</style>
