<!-- The remaining time. Screen readers announce it only near the end. -->
<script lang="ts">
  import { examTexts } from '#texts/en/exam.ts';
  import { getViews } from '../../../state/context.ts';
  import { startTicker } from '../../../state/updates/ticker.ts';
  import { UpdateScheduler } from '../../../state/updates/update-scheduler.ts';
  import { ExamView } from './exam-view.svelte.ts';

  const WARNING_MINUTES = [1, 5];

  const view = new ExamView(getViews());
  const texts = $derived(examTexts().sitting);
  let tick = $state.raw({});
  const seconds = $derived.by(() => {
    void tick;
    return Math.ceil(view.exam.leftMs / 1000);
  });
  const warning = $derived(WARNING_MINUTES.find((minutes) => seconds < minutes * 60));
  const pad = (count: number): string => String(Math.floor(count) % 60).padStart(2, '0');

  $effect(() => startTicker(new UpdateScheduler(), () => (tick = {}), 1000));
</script>

<p>
  <b role="timer" aria-label={texts.clock} class={{ soon: warning }}>
    {seconds >= 3600 ? `${Math.floor(seconds / 3600)}:` : ''}{pad(seconds / 60)}:{pad(seconds)}
  </b>
  <span class="soft">{texts.left}</span>
  <span class="visually-hidden" role="status">{warning ? texts.soon(warning) : ''}</span>
</p>

<style>
  p {
    position: relative;
    white-space: nowrap;
  }
  b {
    font-size: var(--text-heading);
    font-variant-numeric: tabular-nums;
  }
  .soon {
    color: var(--bad);
  }
</style>
