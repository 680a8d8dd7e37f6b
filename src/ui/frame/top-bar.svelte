<!-- The head of the page: the cluster, its status in one line that never wraps, what this is, and the colours. -->
<script lang="ts">
  import { clusterStatus } from '../words/cluster-status.ts';
  import { getViews } from '../context.ts';
  import { timeWords } from '../language/en/time.ts';
  import { clockText } from '../words/lab-clock.ts';
  import { frameWords } from '../language/en/frame.ts';
  import LooksMenu from './looks-menu.svelte';

  const { lab, page, parameters } = getViews();
  const words = $derived(frameWords().head);
  const status = $derived(
    page.compared?.status() ??
      clusterStatus({
        phase: lab.phase,
        machines: lab.machines,
        faults: lab.faults,
        nodes: [...lab.nodes.items.values()],
        isHeard: lab.nodes.state !== 'broken',
        isInMemory: page.isInMemory,
      }),
  );
</script>

<header data-pane>
  {#if !parameters.embed}
    <div class="brand">Taber<span>netes</span></div>
    <button type="button" class="verb cluster" disabled={page.elsewhere !== undefined} onclick={() => page.open('cluster')}>
      <span class="word">{words.cluster}</span>
      {page.lesson ? words.ofLesson(page.lesson.lesson.title) : parameters.cluster}
    </button>
  {/if}
  <p class="status" role="status">
    {#if page.elsewhere}
      <b>{words.elsewhere}</b>
    {:else}
      <span class="light {status.light}" aria-hidden="true"></span><b
        >{lab.isPast ? timeWords().at(clockText(lab.nowMs)) : ''}{status.word}</b
      >{#each [...status.more, ...(parameters.readonly ? [words.readonly] : [])] as part (part)}{` · ${part}`}{/each}
    {/if}
  </p>
  {#if !page.elsewhere}
    <button type="button" class="link simulated" onclick={() => page.go('help')}>{words.simulated}</button>
  {/if}
  {#if !parameters.embed}
    <button type="button" class="verb help" aria-label={frameWords().views.help} title={words.simulated} onclick={() => page.go('help')}
      >?</button
    >
    <LooksMenu />{/if}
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
  .status {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    color: var(--ink-soft);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .light {
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-right: 8px;
    border-radius: 50%;
    background: var(--ok);
  }
  /* A shape of its own for each light: a circle, a diamond, a square, a ring. */
  .limited {
    border-radius: 1px;
    background: var(--warn);
    transform: rotate(45deg);
  }
  .bad {
    border-radius: 1px;
    background: var(--bad);
  }
  .waits {
    border: 2px solid var(--line-control);
    background: none;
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
    .simulated {
      display: none;
    }
    .cluster {
      order: 1;
      max-width: 96px;
    }
  }
</style>
