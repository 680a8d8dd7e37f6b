<!-- The open task: its goal, hints and grade, between a fixed header and footer. It's recreated for each attempt. -->
<script lang="ts">
  import { isOwnLesson, type OpenTask } from '#lessons';
  import { frameTexts } from '#texts/en/frame.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import { getViews } from '../../../state/context.ts';
  import TeachLinks from '../teach/teach-links.svelte';
  import TaskFoot from './task-foot.svelte';
  import TaskHints from './task-hints.svelte';
  import TaskResult from './task-result.svelte';
  import TaskText from './task-text.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import RecoveredButton from '../../workbench/files/recovered-button.svelte';
  import StorageWarning from '../learn/storage-warning.svelte';
  import { textLanguage } from '../steps/text-language.ts';

  const { open }: { open: OpenTask } = $props();
  const { router, parameters, recovered } = getViews();
  const texts = $derived(practiceTexts().task);
  const grade = $derived(open.grade);

  /** Focuses the title once the button that opened the task is gone. It never takes the focus from a page that embeds the lab. */
  function focusTitle(column: HTMLElement): void {
    if (document.hasFocus() && document.activeElement === document.body)
      column.querySelector<HTMLElement>('.lesson-title')?.focus({ preventScroll: true });
  }
</script>

<section class="lesson-column task-column" aria-label={texts.label} data-pane data-phase={open.phase} {@attach focusTitle}>
  {#if !parameters.embed}
    <div class="head">
      <Button variant="link" data-does="all" onclick={() => router.go('practice')}>
        <Icon name="ChevronLeft" />
        {frameTexts().views.practice}
      </Button>
    </div>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard scrolls it) -->
  <div class="lesson-body" tabindex="0">
    {#if parameters.readonly}<Notice tone="info">{frameTexts().panel.readOnly}</Notice>{/if}
    <div lang={textLanguage(open.task)}><TaskText task={open.task} /></div>
    <p class="soft rule">{texts.rule}</p>
    <TaskHints {open} />
    {#if grade}<TaskResult {open} {grade} /><TeachLinks isForStudents={!parameters.embed} />
      {#if parameters.embed}<StorageWarning />{/if}
    {:else if open.isRevealed}<Notice tone="info">{texts.isRevealed}</Notice>{/if}
    {#if !parameters.readonly && recovered.listed.some(({ origin }) => parameters.embed || origin === open.task.title)}<p class="rule">
        <RecoveredButton />
      </p>{/if}
    {#if isOwnLesson(open.task.id) && !parameters.embed}<TeachLinks isForTask />{/if}
  </div>
  <TaskFoot {open} />
</section>

<style>
  .head {
    display: flex;
    padding: 0 var(--lesson-side);
    border-bottom: 1px solid var(--line-soft);
  }
  .head > :global(.link) {
    min-height: 35px;
  }
  :global(.tabbed) .task-column :global(.link) {
    min-height: 44px;
  }
  .rule {
    margin-top: var(--s3);
  }
  /* On a short page, hide the header to make room for the text. The views menu also leads back to Practice. */
  @container page (max-height: 479.98px) {
    .head {
      display: none;
    }
  }
</style>
