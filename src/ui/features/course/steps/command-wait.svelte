<!-- Explains why a command hasn't started yet, and offers a fix if there is one. -->
<script lang="ts">
  import type { Command } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Obstacle } from './command-runs.svelte.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Button from '../../../components/button.svelte';

  const { key, block, obstacle }: { key: string; block: Command; obstacle: Obstacle } = $props();
  const { lab, terminals } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().command);
  const says = $derived.by(() => {
    if (obstacle !== 'ready') return texts.waits[obstacle];
    return view.tasksLeft.indexOf(key) > 0 ? texts.waits.earlier : block.output?.ready?.says || texts.waits.ready;
  });
  const fixes = {
    paused: () => lab.clock.setPaused(false),
    busy: () => terminals.front?.interrupt(),
    editor: () => view.actions.showTerminal(),
    shell: () => view.actions.showTerminal(),
    ready: () => view.runs.runNow(key),
    login: () => view.runs.runNow(key),
    typed: () => view.runs.runNow(key),
  };
  const fix = $derived(obstacle in fixes ? (obstacle as keyof typeof fixes) : undefined);
</script>

<p class="compact-text" data-waits={obstacle}>
  {says}
  {#if fix}<Button variant="link" onclick={fixes[fix]}>{texts.fixes[fix]}</Button>{/if}
</p>

<style>
  p {
    padding: 5px var(--s2h);
    border-top: 1px solid var(--line);
    background: var(--accent-soft);
  }
  p > :global(button) {
    min-height: 24px;
  }
</style>
