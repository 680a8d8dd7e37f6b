<!-- A graded task: what was checked, the model solution, and the lesson to revisit. It has two columns where there's room. -->
<script lang="ts">
  import '../styles/learn.css';
  import type { Snippet } from 'svelte';
  import type { Grade, Task } from '#lessons';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { homeTexts } from '#texts/en/home.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import { getViews } from '../../../state/context.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import { PathView } from '../../../state/course/path-view.svelte.ts';
  import CheckedList from './checked-list.svelte';
  import ModelSolution from './model-solution.svelte';
  import Button from '../../../components/button.svelte';
  import { entriesOf } from '../../../state/course/assigned.ts';
  import { AssignmentView } from '../../../state/course/assignment-view.svelte.ts';

  interface Props {
    task: Task;
    grade: Grade;
    /** Shown instead of the model solution while that is hidden. */
    instead?: Snippet | undefined;
    /** Goes beside the lesson to revisit, such as a button to retry the task. */
    children?: Snippet;
  }

  const { task, grade, instead, children }: Props = $props();
  const views = getViews();
  const path = new PathView(views);
  const own = new AssignmentView(views, entriesOf());
  // The lesson to revisit. For an incident it's hidden along with the solution, because its title would give away the cause.
  const lesson = $derived(task.incident && instead ? undefined : [...own.items, ...path.heads].find(({ id }) => id === task.lesson));
</script>

<div class="graded flex-wrap" data-graded>
  <div><CheckedList {task} {grade} /></div>
  <div>
    {#if instead}{@render instead()}{:else}<ModelSolution {task} {grade} />{/if}
  </div>
  {#if lesson || children}
    <div class="revisit wrapping-row well">
      {#if lesson}
        <p class="soft">
          {practiceTexts().grade.revisit}
          <!-- In an embed, open the lesson in a new tab, because the frame has no way back to the task. -->
          {#if views.parameters.embed}<a
              class="link"
              href="?lesson={encodeURIComponent(lesson.id)}&lang={activeLanguage()}"
              target="_blank"
              rel="noopener"
            >
              {lesson.title}
            </a>
          {:else}<Button variant="link" onclick={() => openLesson(views, lesson.id)}>{lesson.title}</Button>{/if}
          · {homeTexts().path.minutes(lesson.minutes)}
        </p>
      {/if}
      {@render children?.()}
    </div>
  {/if}
</div>

<style>
  .graded,
  .revisit {
    gap: var(--s3) var(--s5);
  }
  .graded > div {
    flex: 1 1 290px;
    min-width: 0;
  }
  .graded > .revisit {
    flex-basis: 100%;
    justify-content: space-between;
    padding: var(--s2h) var(--s3h);
  }
  .soft > :global(.link) {
    text-align: left;
  }
</style>
