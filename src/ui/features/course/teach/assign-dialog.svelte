<!-- A teacher picks lessons and tasks, and gets a link or a SCORM package that assigns them. -->
<script lang="ts">
  import { homeTexts } from '#texts/en/home.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { cleanTitle, packageNames, TITLE_LENGTH_MAX, type ScormVersion } from '#course';
  import NotLoaded from '../../../components/not-loaded.svelte';
  import Dialog from '../../../components/dialog.svelte';
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import { saveFile } from '../../../components/save-file.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import { assignmentLink } from './assignment.ts';
  import CopyField from '../../../components/copy-field.svelte';
  import PickList from './pick-list.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';
  import Button from '../../../components/button.svelte';
  import { ownEntries, readAssigned, type AssignedItem } from '../../../state/course/assigned.ts';
  import { pageCourse } from '../../../state/page-course.ts';

  const { onclose }: { onclose: () => void } = $props();
  const { learning, parameters } = getViews();
  const course = learning.course!;
  const texts = $derived(teachTexts().assign);
  const groups = $derived({ ...homeTexts().tracks, ...homeTexts().parts });
  let loading = $state.raw(load());
  /**
   * Whether this is the hosted site, the only build with a web app manifest. The single-file build and a SCORM package lack the files to
   * make a package.
   */
  const isSite = document.querySelector('link[rel=manifest]') !== null;
  const packing = new Task();
  let lessons = $state.raw<readonly string[]>([]);
  let tasks = $state.raw<readonly string[]>([]);
  let typedTitle = $state(parameters.assignment?.title ?? '');
  const assignment = $derived({ lessons, tasks, title: cleanTitle(typedTitle) });

  /** Loads the form with the URL's assignment, minus unknown IDs. A teacher's own file stays listed even if it can't be read now. */
  async function load() {
    const entries = ownEntries(parameters.assignment);
    const [{ items }, builtInLessons, builtInTasks] = await Promise.all([
      readAssigned(course, entries),
      course.heads(),
      course.practice.heads(),
    ]);
    const own = entries.map(
      ({ kind, path }): AssignedItem => items.find(({ id }) => id === path) ?? { kind, id: path, title: path, minutes: 0 },
    );
    const lessonHeads = [...own.filter(({ kind }) => kind === 'lesson'), ...builtInLessons];
    const taskHeads = [...own.filter(({ kind }) => kind === 'task'), ...builtInTasks];
    lessons = parameters.assignment?.lessons.filter((id) => lessonHeads.some((head) => head.id === id)) ?? [];
    tasks = parameters.assignment?.tasks.filter((id) => taskHeads.some((head) => head.id === id)) ?? [];
    return [lessonHeads, taskHeads] as const;
  }

  async function savePackage(version: ScormVersion): Promise<() => string> {
    const chosen = assignment;
    const file = `${packageNames(chosen.title).fileStem}-scorm-${version}.zip`;
    try {
      const [{ makePackage }, { packageAssignment }] = await Promise.all([import('./make-package.ts'), import('./packaged-assignment.ts')]);
      const { files, ...described } = await packageAssignment(course, chosen);
      const language = parameters.language ?? pageCourse()?.language;
      saveFile(file, await makePackage({ version, language, ...described }, files));
    } catch (cause) {
      throw new Error(texts.notPacked(reasonOf(cause)), { cause });
    }
    return () => teachTexts().saved(file);
  }
</script>

<Dialog heading={texts.title} size="full" onClose={onclose}>
  <p class="soft">{texts.lead} {texts.scoring}</p>
  <div class="controls">
    <label>{texts.name}<input dir="auto" maxlength={TITLE_LENGTH_MAX} bind:value={typedTitle} /></label>
  </div>
  {#await loading then [lessonHeads, taskHeads]}
    <ErrorBoundary>
      {const chosen = $derived([
        ...lessonHeads.filter(({ id }) => lessons.includes(id)),
        ...taskHeads.filter(({ id }) => tasks.includes(id)),
      ])}
      <div class="lists">
        <PickList
          title={texts.lessons}
          heads={lessonHeads}
          groupOf={(head) => ('kind' in head ? (head.ownPart ?? texts.own) : groups[head.part].title)}
          ids={lessons}
          onPicked={(ids) => (lessons = ids)}
        />
        <PickList
          title={texts.tasks}
          heads={taskHeads}
          groupOf={(head) => ('kind' in head ? (head.ownPart ?? texts.own) : learnTexts().end.domains[head.domain])}
          ids={tasks}
          onPicked={(ids) => (tasks = ids)}
        />
      </div>
      <p role="status">
        <b>
          {texts.chosen(
            lessons.length,
            tasks.length,
            chosen.reduce((sum, { minutes }) => sum + minutes, 0),
          )}
        </b>
      </p>
      {#if chosen.length > 0}
        <CopyField label={texts.link} text={assignmentLink(location.href, assignment)} />
        <div class="controls">
          {#each isSite ? (['1.2', '2004'] as const) : [] as version (version)}
            <Button
              onclick={() =>
                packing.run(
                  () => savePackage(version),
                  () => texts.packing,
                )}
            >
              {texts.scorm(version)}
            </Button>
          {:else}<p class="soft">{texts.noScorm}</p>{/each}
          <TaskOutcome task={packing} />
        </div>
      {/if}
    </ErrorBoundary>
  {:catch error}<NotLoaded {error} retry={() => (loading = load())} />{/await}
</Dialog>

<style>
  .lists {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
    gap: var(--s5);
    min-height: 200px;
    border-block: 1px solid var(--line);
    overflow: auto;
  }
</style>
