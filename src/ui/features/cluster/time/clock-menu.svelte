<!-- The lab's clock, which opens the menu for speed and history. While it's paused, two buttons beside it step it. -->
<script lang="ts">
  import { labTexts } from '#texts/en/lab.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../../state/context.ts';
  import { clockText, dateText, rateText } from '../../../model/lab-clock.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Lazy from '../../../components/lazy.svelte';
  import Popover from '../../../components/popover.svelte';

  const STEPS_MS = [100, 1_000];

  const loadOptions = () => import('./clock-options.svelte');

  const { lab, parameters } = getViews();
  const texts = $derived(timeTexts());
  const shownMs = $derived(Math.floor(lab.nowMs / 1_000) * 1_000);
  const canStep = $derived(lab.clock.status.rate === 0 && !parameters.readonly);
  let isStepping = $state(false);

  async function step(ms: number): Promise<void> {
    // Ignore clicks during a step instead of disabling the button, which would lose the focus.
    if (isStepping) return;
    isStepping = true;
    lab.clock.until.forgetReached();
    try {
      await lab.lab?.time.step(ms);
    } catch (error) {
      lab.notify(() => labTexts().time(reasonOf(error)), 'bad');
    } finally {
      isStepping = false;
    }
  }
</script>

{#if canStep}
  {#each STEPS_MS as ms (ms)}
    {const name = $derived(texts.step(texts.seconds(ms)))}
    <Button data-does="step" aria-label={name} title={name} aria-disabled={isStepping || undefined} onclick={() => step(ms)}>
      +{texts.seconds(ms)}
    </Button>
  {/each}
{/if}
<Popover label={texts.menu}>
  {#snippet trigger(props)}
    <Button variant="quiet" data-does="clock" title="{texts.menu}: {dateText(shownMs)}" {...props}>
      <span class="visually-hidden">{texts.menu}</span>
      <time datetime={new Date(shownMs).toISOString()}>{clockText(shownMs)}</time>
      {#if !canStep}· {rateText(lab.clock.chosenRate)}{/if}
      <Icon name="ChevronUp" />
    </Button>
  {/snippet}
  {#snippet children(close)}<Lazy load={loadOptions} props={{ close }} />{/snippet}
</Popover>

<style>
  /* A fixed size keeps the ticking clock from reflowing the page. */
  time {
    display: inline-block;
    width: 7.2ch;
    height: 1lh;
    contain: size layout;
    vertical-align: top;
    font-variant-numeric: tabular-nums;
  }
</style>
