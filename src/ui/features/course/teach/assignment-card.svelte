<!-- The lessons and tasks that the URL assigns, with the student's progress. It leads the Learn home. -->
<script lang="ts">
  import { isOwnLesson, latestOf } from '#lessons';
  import NotLoaded from '../../../components/not-loaded.svelte';
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { teachTexts } from '../../../i18n/en/teach.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import { platformProgress } from '../../../state/device/platform-progress.ts';
  import TeachLinks from './teach-links.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  type Heads = readonly { readonly id: string; readonly title: string; readonly minutes: number }[];

  const views = getViews();
  const { router, learning, parameters } = views;
  const course = learning.course!;
  const { lessons, tasks } = parameters.assignment!;
  const texts = $derived(teachTexts().assignment);
  let loading = $derived(load(activeLanguage()));

  /** A teacher's own file that can't be read is named like an unknown ID, with the reason. */
  async function find(ids: readonly string[], heads: Heads, read: (id: string) => Promise<Heads[number]>) {
    const own = await Promise.allSettled(ids.map(async (id) => (isOwnLesson(id) ? { ...(await read(id)), id } : undefined)));
    const found = own.map((each, at) => (each.status === 'fulfilled' ? (each.value ?? heads.find(({ id }) => id === ids[at])) : undefined));
    const unknown = own.flatMap((each, at) =>
      found[at] ? [] : each.status === 'rejected' ? reasonOf(each.reason) : ids[at]!.slice(0, 60),
    );
    return { heads: found.filter((head) => head !== undefined), unknown };
  }

  async function load(language: string) {
    const ofLessons = await find(lessons, await course.heads(language), (id) => course.lesson(id));
    const ofTasks = await find(tasks, tasks.length > 0 ? await course.practice.heads(language) : [], (id) => course.practice.task(id, 0));
    return { lessons: ofLessons.heads, tasks: ofTasks.heads, unknown: [...ofLessons.unknown, ...ofTasks.unknown] };
  }

  function resume(id: string): void {
    if (learning.task?.task.id === id && learning.task.phase !== 'failed') router.showLesson();
    else void openTask(views, id);
  }

  function rowsOf(found: { lessons: Heads; tasks: Heads }) {
    learning.watch(course);
    const { minutes, done, atStep } = homeTexts().path;
    const lessonRows = found.lessons.map((head) => {
      const kept = course.progress.all.lessons.get(head.id);
      const status = !kept ? minutes(head.minutes) : kept.isDone ? done : atStep(latestOf(kept).passed.length + 1);
      return { ...head, kind: texts.lesson, status, isDone: kept?.isDone, open: () => openLesson(views, head.id) };
    });
    const taskRows = found.tasks.map((head) => {
      const best = course.progress.all.tasks.get(head.id)?.best;
      const status = best ? texts.points(best.points, best.of) : minutes(head.minutes);
      return { ...head, kind: texts.task, status, isDone: best && best.points >= best.of, open: () => resume(head.id) };
    });
    return [...lessonRows, ...taskRows];
  }
</script>

{#await loading then found}
  <ErrorBoundary>
    {@const rows = rowsOf(found)}
    {@const left = rows.filter(({ isDone }) => !isDone)}
    <section class="home-card" aria-labelledby="assignment" data-assignment>
      <header class="wrapping-row">
        <div>
          <h2 id="assignment">{learnTexts().assignment.title}</h2>
          <p class="soft">{texts.standing(rows.length - left.length, rows.length)} {found.tasks.length > 0 ? texts.taskRule : ''}</p>
        </div>
        {#if left[0]}
          <Button variant="primary" isLarge title={left[0].title} onclick={left[0].open}>
            {texts.next}
            <Icon name="ArrowRight" />
          </Button>
        {/if}
      </header>
      {#if found.unknown.length > 0}<Notice tone="error">{texts.unknown(found.unknown.join(', '))}</Notice>{/if}
      <ol>
        {#each rows as { title, kind, status, isDone, open }, at (at)}
          <li class="lesson-row">
            <span class="lesson-mark soft" class:done={isDone} aria-hidden="true"
              >{#if isDone}<Icon name="Check" />{:else}{at + 1}{/if}</span
            >
            <Button variant="link" onclick={open}>{title}</Button>
            <span class="soft">{kind} · {status}</span>
          </li>
        {/each}
      </ol>
      {#if !platformProgress()}<TeachLinks isForStudents />{/if}
    </section>
  </ErrorBoundary>
{:catch error}
  <NotLoaded {error} retry={() => (loading = load(activeLanguage()))} />
{/await}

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
