<!-- The results of a whole class, from the files that its students handed in. Nothing is stored. -->
<script lang="ts">
  import { fileNameWords } from '#course';
  import { teachTexts } from '#texts/en/teach.ts';
  import NotLoaded from '../../../../components/not-loaded.svelte';
  import Dialog from '../../../../components/dialog.svelte';
  import ErrorBoundary from '../../../../components/error-boundary.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { saveFile } from '../../../../components/save-file.ts';
  import FilePicker from '../../../../components/file-picker.svelte';
  import ClassQuestions from './class-questions.svelte';
  import ClassTable from './class-table.svelte';
  import { columnsOf } from './columns.ts';
  import { csvOf } from './csv.ts';
  import { nameOf, namesakesOf } from './namesakes.ts';
  import { readResultFiles, type RefusedFile, type ResultFile } from './result-files.ts';
  import { studentsOf } from './students.ts';
  import Button from '../../../../components/button.svelte';
  import Notice from '../../../../components/notice.svelte';
  import Tabs from '../../../../components/tabs.svelte';

  const TABS = ['overview', 'lessons', 'tasks', 'scenarios', 'questions'] as const;

  const { onclose }: { onclose: () => void } = $props();
  const course = getViews().learning.course!;
  const texts = $derived(teachTexts().class);
  const load = () => Promise.all([course.list(), course.practice.list()]);
  let loading = $state.raw(load());
  let files = $state.raw<readonly ResultFile[]>([]);
  let refused = $state.raw<readonly RefusedFile[]>([]);
  let combined = $state.raw<readonly string[]>([]);
  let tab = $state<(typeof TABS)[number]>('overview');
  let isDragging = $state(false);
  const people = $derived(namesakesOf(files));
  const students = $derived(studentsOf(people, combined));
  const repeated = $derived(people.filter((each) => each.key !== '' && each.students.length > 1));
  const assignments = $derived([...new Set(students.flatMap((student) => student.assignments))].join(', '));
  const csvName = $derived(`${['class-results', ...fileNameWords(assignments)].join('-')}.csv`);

  async function add(chosen: readonly File[]): Promise<void> {
    const read = await readResultFiles(chosen);
    const before = people;
    files = [...files, ...read.filter((each) => 'results' in each)];
    // The teacher's answer was about the students who were there, and not about a further namesake.
    const countIn = (list: typeof people, key: string): number => list.find((each) => each.key === key)!.students.length;
    combined = combined.filter((key) => countIn(people, key) <= countIn(before, key));
    refused = [...refused.filter(({ file }) => !read.some((each) => each.file === file)), ...read.filter((each) => 'problem' in each)];
  }

  function onDrag(event: DragEvent): void {
    event.preventDefault();
    isDragging = event.type === 'dragover';
    if (event.type === 'drop') void add([...(event.dataTransfer?.files ?? [])]);
  }
</script>

<Dialog
  heading={assignments ? `${texts.title}: ${assignments}` : texts.title}
  size="full"
  onClose={onclose}
  data-takes-files
  ondragover={onDrag}
  ondragleave={onDrag}
  ondrop={onDrag}
>
  {#await loading then [lessons, tasks]}
    <ErrorBoundary>
      {const columns = $derived(columnsOf(students, lessons, tasks))}
      <div class={['controls drop', { over: isDragging, empty: files.length === 0 }]}>
        <FilePicker label={texts.open} accept=".json,.txt,.zip" picks="files" onChosen={add} />
        <p class="soft" role="status">{files.length === 0 ? texts.lead : texts.count(students.length)}</p>
        {#if files.length > 0}
          <Button onclick={() => ([files, refused, combined] = [[], [], []])}>{texts.clear}</Button>
          <Button variant="primary" onclick={() => saveFile(csvName, [csvOf(students, Object.values(columns).flat(), navigator.language)])}>
            {texts.csv}
          </Button>
        {/if}
      </div>
      {#if refused.length > 0}
        <Notice tone="error">
          <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long list scrolls) -->
          <div class="list" tabindex="0">
            <b>{texts.refused(refused.length)}</b>
            {#each refused as { file, problem }, at (at)}<p>{file}: {problem}</p>{/each}
          </div>
        </Notice>
      {/if}
      {#if repeated.length > 0}
        <fieldset class="list">
          <legend>{texts.namesakes}</legend>
          {#each repeated as { key, students: group } (key)}
            <label class="tick">
              <input
                type="checkbox"
                bind:checked={
                  () => combined.includes(key), (isOn) => (combined = isOn ? [...combined, key] : combined.filter((each) => each !== key))
                }
              />
              {texts.combineRows(nameOf(group[0]![0]!), group.length)}
            </label>
          {/each}
        </fieldset>
      {/if}
      {#if files.length > 0}
        <Tabs
          label={texts.title}
          items={TABS.filter((name) => name !== 'scenarios' || name === tab || columns.scenarios.length > 0)}
          chosen={tab}
          onChoose={(name) => (tab = name)}
        >
          {#snippet children(name)}{texts.tabs[name]}{/snippet}
        </Tabs>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
        <section aria-label={texts.tabs[tab]} tabindex="0">
          {#if tab === 'questions'}<ClassQuestions {students} />
          {:else if columns[tab].length === 0}<p class="soft">{texts.nothing}</p>
          {:else}{#key tab}<ClassTable {students} columns={columns[tab]} hasTotals={tab !== 'overview'} />{/key}{/if}
        </section>
      {/if}
    </ErrorBoundary>
  {:catch error}<NotLoaded {error} retry={() => (loading = load())} />{/await}
</Dialog>

<style>
  div.controls.drop {
    align-items: center;
    padding: var(--s2);
    border: 1px dashed var(--line-control);
    border-radius: var(--radius-small);
  }
  .drop:not(.empty) p {
    flex: 1 1 160px;
  }
  div.controls.empty {
    flex: 1;
    flex-direction: column;
    justify-content: center;
    text-align: center;
  }
  .over {
    background: var(--accent-soft);
    font-weight: 600;
  }
  .list {
    max-height: 104px;
    overflow: auto;
  }
  fieldset {
    flex: none;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  section {
    position: relative;
    flex: 1;
    min-height: 240px;
    overflow: auto;
  }
</style>
