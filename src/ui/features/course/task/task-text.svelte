<!-- A task's domain, title and goal. An exam passes the task's weight as `note`, which replaces its minutes. -->
<script lang="ts">
  import '../styles/learn.css';
  import type { Task } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import Blocks from '../steps/blocks.svelte';
  import { fillTaskValues } from './task-values.ts';

  const { task, note }: { task: Task; note?: string } = $props();
  fillTaskValues(() => task);
</script>

<p class="chips small-text flex-wrap">
  <span>{task.incident ? practiceTexts().task.incident : learnTexts().end.domains[task.domain]}</span><span>
    {note ?? homeTexts().path.minutes(task.minutes)}
  </span>
</p>
<h2 class="lesson-title" tabindex="-1" data-pane-focus>{task.title}</h2>
<div data-task-text><Blocks blocks={task.text} at={0} /></div>

<style>
  .chips {
    gap: var(--s1) var(--s2);
    margin-bottom: var(--s2h);
  }
  span {
    padding: var(--s0h) 9px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--sunk);
  }
</style>
