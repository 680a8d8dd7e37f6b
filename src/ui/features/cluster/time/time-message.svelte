<!-- The message at the start of the timeline: the result of Undo, what the clock is waiting for, or the command that is being replayed. -->
<script lang="ts">
  import { beatTexts } from '#texts/en/beats.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { undoTexts } from '#texts/en/undo.ts';
  import { getViews } from '../../../state/context.ts';
  import { rateText } from '../../../model/lab-clock.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  /** How long the result of Undo stays on screen, in real time. */
  const SHOWN_MS = { result: 5_000, warning: 12_000 };

  /** `otherwise` is shown while there's no message, and isn't announced. */
  const { otherwise }: { otherwise: string } = $props();
  const { lab, spotlight, parameters } = getViews();
  const texts = $derived(timeTexts());
  const undo = $derived(lab.undo.loaded);
  const awaited = $derived(lab.clock.until.awaited);
  const outcome = $derived(undo?.isBusy || lab.isRestoring ? undoTexts().restoring : undo?.outcome?.text());
  /** It stays true for as long as time waits for the machines, so that the message doesn't flicker. */
  let isSlow = $state(false);
  $effect(() => {
    const { mode, rate, trueRate } = lab.clock.status;
    if (mode !== 'granted' || rate > 1 || lab.phase === 'booting') isSlow = false;
    else if (trueRate < rate * 0.9) isSlow = true;
  });
  const pace = $derived.by(() => {
    const { mode, rate, trueRate, stuck } = lab.clock.status;
    if (stuck.length > 0) return texts.waitsFor(stuck.join(', '));
    if (rate === 0 && lab.clock.until.reached) return texts.next[lab.clock.until.reached].reached;
    if (rate === 0) return parameters.readonly ? texts.paused : '';
    if (mode !== 'granted') return '';
    if (lab.phase === 'booting') return texts.fastest(rateText(trueRate));
    if (rate <= 1) return isSlow ? texts.slowDevice : '';
    return trueRate < rate * 0.9 ? texts.really(rateText(trueRate)) : '';
  });
  const replayed = $derived(spotlight.replayed && beatTexts().player.replaying(spotlight.replayed.command));
  const message = $derived(outcome || pace || replayed);
  /** A measured speed changes every second, which is too often to be spoken. */
  const isSpeed = $derived(!outcome && pace.includes(rateText(lab.clock.status.trueRate)));

  $effect(() => {
    if (!undo?.outcome) return;
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    const timer = setTimeout(() => undo.dismissOutcome(), undo.outcome.isWarning ? SHOWN_MS.warning : SHOWN_MS.result);
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    return () => clearTimeout(timer);
  });
</script>

{#if awaited}
  <Button variant="link" title={texts.giveUp} onclick={() => lab.clock.until.wait(undefined)}>
    {texts.next[awaited].waiting}
    <Icon name="X" />
  </Button>
{/if}
<p role="status" aria-live={isSpeed ? 'off' : 'polite'} class={{ warning: outcome && undo?.outcome?.isWarning }} title={message}>
  {message}
</p>
{#if !message && !awaited}<span class="soft">{otherwise}</span>{/if}

<style>
  p {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    color: var(--accent);
    font-weight: 600;
    line-height: 13px;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--warn);
  }
</style>
