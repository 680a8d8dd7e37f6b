<!--
  The lessons and tasks of the URL's assignment or of the author's course, with the student's progress. It's the first card on the Learn
  page.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { componentTexts } from '#texts/en/components.ts';
  import { homeTexts } from '#texts/en/home.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import type { Assignment } from '#course';
  import NotLoaded from '../../../components/not-loaded.svelte';
  import { getViews } from '../../../state/context.ts';
  import { entriesOf, type AssignedItem } from '../../../state/course/assigned.ts';
  import { AssignmentView } from '../../../state/course/assignment-view.svelte.ts';
  import { lessonStatus } from '../../../state/course/lesson-status.ts';
  import { pageCourse } from '../../../state/page-course.ts';
  import { platformProgress } from '../../../state/device/platform-progress.ts';
  import { textLanguage } from '../steps/text-language.ts';
  import TeachLinks from './teach-links.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  const { assignment, only }: { assignment?: Assignment; only?: 'task' } = $props();
  const id = $props.id();
  const entries = untrack(() => entriesOf(assignment).filter(({ kind }) => !only || kind === only));
  const view = new AssignmentView(getViews(), entries);
  const texts = $derived(teachTexts().assignment);
  const courseTitle = $derived(pageCourse()?.title ?? learnTexts().course.title);
  const heading = $derived(assignment ? (assignment.title ?? learnTexts().assignment.title) : courseTitle);
  const { items } = $derived(view);
  const left = $derived(items.filter((item) => !view.isDone(item)));
  const hasBegun = $derived(items.some(({ kind, id }) => view.progress[`${kind}s`].has(id)));
  /** The indexes at which a new part of the course begins. */
  const starts = $derived([...items.keys()].filter((at) => at === 0 || items[at]!.ownPart !== items[at - 1]!.ownPart));

  function statusOf(item: AssignedItem): string {
    if (item.kind === 'lesson') return lessonStatus(item, view.progress.lessons.get(item.id));
    const best = view.progress.tasks.get(item.id)?.best;
    return best ? texts.points(best.points, best.of) : homeTexts().path.minutes(item.minutes);
  }
</script>

{#if view.failure !== undefined}<NotLoaded error={view.failure} retry={() => view.load()} />
{:else if view.found}
  {const { problems } = $derived(view.found)}
  <section class="home-card" aria-labelledby={id} data-assignment>
    <header class="wrapping-row">
      <div>
        <h2 {id} class="breakable">{heading}</h2>
        <p class="soft">
          {texts.standing(items.length - left.length, items.length)}
          {items.some(({ kind }) => kind === 'task') ? texts.taskRule : ''}
        </p>
      </div>
      {#if left[0]}
        <Button variant="primary" isLarge title={left[0].title} onclick={() => view.open(left[0]!)}>
          {hasBegun ? texts.next : texts.start}
          <Icon name="ArrowRight" />
        </Button>
      {/if}
    </header>
    {#if problems.length > 0}
      <Notice tone="error">
        {#if assignment}{texts.unknown(problems.join(', '))}{:else}{problems.join(' ')}
          <Button onclick={() => view.load()}>{componentTexts().retry}</Button>{/if}
      </Notice>
    {/if}
    {#each starts as start, index (index)}
      {#if items[start]?.ownPart}<h3 class="breakable">{items[start].ownPart}</h3>{/if}
      <ol start={start + 1}>
        {#each items.slice(start, starts[index + 1]) as item, at (at)}
          {const isDone = $derived(view.isDone(item))}
          <li class="lesson-row">
            <span class={['lesson-mark soft', { done: isDone }]} aria-hidden="true">
              {#if isDone}<Icon name="Check" />{:else}{start + at + 1}{/if}
            </span>
            <Button variant="link" lang={textLanguage(item)} onclick={() => view.open(item)}>{item.title}</Button>
            <span class="soft">{texts[item.kind]} · {statusOf(item)}</span>
          </li>
        {/each}
      </ol>
    {/each}
    {#if assignment && !platformProgress()}<TeachLinks isForStudents />{/if}
  </section>
{/if}

<style>
  section {
    margin-bottom: var(--s4);
    border-color: var(--accent);
  }
  header {
    justify-content: space-between;
    gap: var(--s2);
  }
  h2 {
    font-size: var(--text-title);
  }
  h3,
  ol + ol {
    margin-top: var(--s4);
  }
  ol {
    margin: var(--s2) 0 0;
    padding: 0;
  }
  .lesson-row > :global(.link) {
    flex: 1 1 180px;
    min-height: 28px;
    text-align: left;
    overflow-wrap: anywhere;
  }
</style>
