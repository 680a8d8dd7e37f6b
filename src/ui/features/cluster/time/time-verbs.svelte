<!-- The clock controls: pause, step, maximum speed and "until next". -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { labTexts } from '../../../i18n/en/lab.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import { rateText } from '../../../model/lab-clock.ts';
  import UntilNext from './until-next.svelte';
  import { isWelcoming } from '../../../state/welcome.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const SPEEDS = [0.1, 0.5, 1, 5, 20, 60];

  const views = getViews();
  const { lab } = views;
  const texts = $derived(timeTexts());
  let isStepping = $state(false);
  const isPaused = $derived(lab.clock.status.rate === 0);
  const choices = $derived(SPEEDS.includes(lab.clock.chosenRate) ? SPEEDS : [...SPEEDS, lab.clock.chosenRate].sort((a, b) => a - b));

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

{#snippet stepBy(ms: number, text: string)}
  <Button aria-label={texts.step(texts.seconds(ms))} aria-disabled={isStepping || undefined} onclick={() => step(ms)}>{text}</Button>
{/snippet}

<Button variant={isPaused ? 'primary' : 'quiet'} disabled={!lab.lab} onclick={() => lab.clock.setPaused(!isPaused)}>
  <Icon name={isPaused ? 'Play' : 'Pause'} />
  {isPaused ? texts.goOn : texts.pause}
</Button>
{#if isPaused}
  {@render stepBy(100, texts.step(texts.seconds(100)))}
  {@render stepBy(1_000, texts.seconds(1_000))}
{/if}
<select
  class="control quiet"
  aria-label={texts.speed}
  disabled={!lab.lab}
  value={lab.clock.chosenRate}
  onchange={(event) => lab.clock.chooseRate(Number(event.currentTarget.value))}
>
  {#each choices as speed (speed)}<option value={speed}>{rateText(speed)}</option>{/each}
</select>
{#if !isWelcoming(views)}<UntilNext />{/if}
