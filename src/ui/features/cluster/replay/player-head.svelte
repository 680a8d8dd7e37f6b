<!-- The replay's title, its back button, and the switch between the latest election and the latest request. -->
<script lang="ts">
  import { replayTexts } from '#texts/en/replay.ts';
  import { beatTexts } from '#texts/en/beats.ts';
  import { getViews } from '../../../state/context.ts';
  import { mayReplayCommands } from '../../../state/replays.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import type { Recording } from './recording.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import ToggleGroup from '../../../components/toggle-group.svelte';

  const KINDS = ['election', 'request'] as const;

  const { recording }: { recording: Recording } = $props();
  const views = getViews();
  const { lab, router, learning, trace } = views;
  /** The command's trace, if its main steps can be replayed on the map. */
  const traceId = $derived(
    mayReplayCommands(views) ? trace.recentCommands.find((each) => each.traceId === router.replay?.traceId)?.traceId : undefined,
  );
  const texts = $derived(replayTexts().player);
</script>

<header class="flex-row">
  <Button variant="link" onclick={() => router.closeReplay()}>
    <Icon name="ChevronLeft" />
    {learning.lesson ? texts.backToLesson : texts.back}
  </Button>
  <div class="titles">
    <h2 class="truncated" title={recording.title}>{recording.title}</h2>
    <p class="truncated fine-print">{texts.recordedAt(clockText(recording.wallMs), lab.clock.status.rate === 0)}</p>
  </div>
  {#if traceId}<Button onclick={() => router.openReplay({ of: 'beats', traceId })}>{beatTexts().player.mainSteps}</Button>{/if}
  {#if router.replay?.of === 'election'}<Button onclick={() => router.openReplay({ of: 'election-steps' })}>
      {beatTexts().player.mainSteps}
    </Button>{/if}
  <ToggleGroup
    label={texts.recordings}
    items={KINDS}
    labelOf={(of) => texts.kinds[of]}
    chosen={KINDS.find((of) => of === router.replay?.of)}
    onChoose={(of) => router.openReplay({ of })}
  />
</header>

<style>
  header {
    gap: var(--s0h) var(--s4);
    padding: var(--s1h) var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--panel);
  }
  header > :global(.link) {
    flex: none;
    min-height: 26px;
  }
  .titles {
    flex: 1;
    min-width: 0;
  }
  @container replay (max-width: 599.98px) {
    header {
      flex-wrap: wrap;
      justify-content: space-between;
      column-gap: var(--s1);
      padding-inline: var(--s2);
      font-size: var(--text-small);
    }
    .titles {
      order: 1;
      flex-basis: 100%;
    }
    h2 {
      font-size: var(--text);
    }
  }
</style>
