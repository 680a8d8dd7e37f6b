<!-- The replay's title, the way back, and the switch between the latest election and the latest request. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { replayTexts } from '../../../i18n/en/replay.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import type { Recording } from './recording.ts';

  const KINDS = ['election', 'request'] as const;

  const { recording }: { recording: Recording } = $props();
  const { lab, router, layout, learning } = getViews();
  const texts = $derived(replayTexts().player);
</script>

<header>
  <!-- In one column, the page has its own way back to the lesson. -->
  {#if !learning.lesson || !layout.isOneColumn}
    <button type="button" class="link" onclick={() => router.closeReplay()}
      ><span aria-hidden="true">‹</span> {learning.lesson ? texts.backToLesson : texts.back}</button
    >
  {/if}
  <div class="titles">
    <h2 title={recording.title}>{recording.title}</h2>
    <p class="soft">{texts.recordedAt(clockText(recording.wallMs), lab.clock.status.rate === 0)}</p>
  </div>
  <div class="switch" role="group" aria-label={texts.recordings}>
    {#each KINDS as of (of)}
      <button type="button" aria-pressed={router.replay?.of === of} onclick={() => router.replay?.of !== of && router.openReplay({ of })}
        >{texts.kinds[of]}</button
      >
    {/each}
  </div>
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 2px var(--s4);
    padding: 6px var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--panel);
  }
  .link {
    flex: none;
    min-height: 26px;
  }
  .titles {
    flex: 1;
    min-width: 0;
  }
  h2,
  p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  p {
    font-size: var(--text-small);
  }
  .switch {
    flex: none;
    display: flex;
    border-radius: var(--radius-small);
    box-shadow: 0 0 0 1px var(--line);
    background: var(--sunk);
  }
  .switch button {
    height: 26px;
    padding: 0 9px;
    border: 1px solid transparent;
    border-radius: inherit;
    background: none;
    color: var(--ink-soft);
  }
  .switch [aria-pressed='true'] {
    border-color: var(--line-control);
    background: var(--panel);
    color: var(--ink);
    font-weight: 600;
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
