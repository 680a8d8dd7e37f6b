<!-- The head of the page: the cluster, its status in one line that never wraps, what this is, and the colours. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import AppearanceMenu from './appearance-menu.svelte';
  import Lazy from '../../components/lazy.svelte';
  import StatusLine from './status-line.svelte';

  const loadExamBar = () => import('./exam-bar.svelte');

  const { router, learning, parameters, startup } = getViews();
  const texts = $derived(frameTexts().head);
</script>

<header data-pane>
  <div class="brand">Taber<span>netes</span></div>
  {#if learning.isExam}<Lazy load={loadExamBar} />{:else}
    <button type="button" class="verb cluster" disabled={startup.elsewhere !== undefined} onclick={() => router.open('cluster')}>
      <span class="word">{texts.cluster}</span>
      {learning.lesson ? texts.ofLesson(learning.lesson.lesson.title) : learning.task ? texts.ofTask : parameters.cluster}
    </button>

    <StatusLine />
    {#if !startup.elsewhere}
      <button type="button" class="link simulated" onclick={() => router.go('help')}>{texts.simulated}</button>
    {/if}

    <button type="button" class="verb help" aria-label={frameTexts().views.help} title={texts.simulated} onclick={() => router.go('help')}
      >?</button
    >
    <AppearanceMenu />
  {/if}
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s4);
    height: var(--head);
    padding: 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
  }
  .brand {
    font-size: 16px;
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  .brand span {
    color: var(--accent);
  }
  .cluster {
    max-width: 220px;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .simulated {
    font-size: var(--text-small);
    color: var(--ink-soft);
  }
  .help {
    display: none;
  }
  /* Where there is no rail. */
  @container page (max-width: 599.98px) or ((max-width: 899.98px) and (min-height: 800px)) {
    .help {
      display: block;
    }
  }
  @container page (max-width: 899.98px) {
    .word {
      display: none;
    }
  }
  @container page (max-width: 599.98px) {
    header {
      gap: var(--s2);
      padding: 0 var(--s2) 0 14px;
    }
    .brand,
    .simulated,
    header:has(:global(.restart)) :is(.cluster, .help) {
      display: none;
    }
    .cluster {
      order: 1;
      max-width: 96px;
    }
  }
</style>
