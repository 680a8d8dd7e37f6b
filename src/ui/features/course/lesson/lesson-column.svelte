<!-- The open lesson, one step at a time, between a header and a footer. On a small screen, the header scrolls with the text. -->
<script lang="ts">
  import '../styles/learn.css';
  import { tick, untrack } from 'svelte';
  import { frameTexts } from '#texts/en/frame.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import TeachLinks from '../teach/teach-links.svelte';
  import ChapterEnd from './chapter-end.svelte';
  import { followStep } from './follow-step.svelte.ts';
  import LessonFoot from './lesson-foot.svelte';
  import LessonHead from './lesson-head.svelte';
  import LessonIntro from '../steps/lesson-intro.svelte';
  import LessonMenu from './lesson-menu.svelte';
  import LessonRecap from '../steps/lesson-recap.svelte';
  import LessonStep from '../steps/lesson-step.svelte';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import { mapItemAt } from '../steps/map-targets.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import PredictionList from './prediction-list.svelte';
  import { reveal } from '../steps/step-focus.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import StorageWarning from '../learn/storage-warning.svelte';
  import NextLesson from './next-lesson.svelte';
  import { textLanguage } from '../steps/text-language.ts';

  const { path }: { path: PathView } = $props();
  const views = getViews();
  const { router, layout, learning, parameters, storage } = views;
  const view = getLesson();
  const { at, now, step, lesson } = $derived(view);
  const texts = $derived(learnTexts());
  const endsChapter = $derived(!parameters.embed && path.coreOf('first-chapter').at(-1)?.id === lesson.id);
  const endTitle = $derived(endsChapter && path.isChapterDone ? texts.end.chapter.title : texts.end.title);
  let isMenuOpen = $state(learning.isAuthoring);
  let body = $state<HTMLElement>();
  followStep(views, view);

  const point = ({ target }: Event): void => void (view.pointed = mapItemAt(target));

  /** Focuses a new step's heading, unless the focus is outside the lesson, such as in the terminal or in a page that embeds the lab. */
  function focusHeading(heading: HTMLElement): void {
    const { activeElement } = document;
    const isFree = activeElement === document.body || heading.closest('.lesson-column')?.contains(activeElement);
    if (document.hasFocus() && isFree) heading.focus({ preventScroll: true });
  }

  async function setMenuOpen(isOpen: boolean): Promise<void> {
    isMenuOpen = isOpen;
    await tick();
    reveal(body?.querySelector('[data-menu]'));
    body?.querySelector<HTMLElement>('[data-menu] button')?.focus({ preventScroll: true });
  }

  function closeMenu(): void {
    isMenuOpen = false;
    body?.querySelector<HTMLElement>('.lesson-title')?.focus();
  }

  /** Escape closes the lesson's menu, or else the panel. */
  function closeOnEscape(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const isInDialog = event.target instanceof Element && event.target.closest('dialog') !== null;
    if (event.key !== 'Escape' || event.defaultPrevented || isInDialog) return;
    if (isMenuOpen) {
      event.stopPropagation();
      isMenuOpen = false;
      event.currentTarget.querySelector<HTMLElement>('[data-does=menu]')?.focus();
    } else if (router.panel) router.deselect();
  }

  /** Skips "Your turn". It ignores the second click of a double click, which was aimed at the previous step's Continue button. */
  function skip({ detail }: MouseEvent): void {
    if (detail > 1) return;
    body?.querySelector<HTMLElement>('.lesson-title')?.focus({ preventScroll: true });
    view.hasSkippedYourTurn = true;
  }

  $effect(() => {
    void at;
    // Below a picture, the text needs the room more than the header does.
    const head = untrack(() => layout.hasPictureInStep) ? body?.querySelector<HTMLElement>('.head') : undefined;
    body?.scrollTo({ top: head?.offsetHeight ?? 0 });
  });
</script>

<svelte:document onpointerover={point} onfocusin={point} />

{#snippet scene()}
  {#if view.file && (layout.isCompact || !layout.isEditorInFront)}<Button
      class="lesson-button"
      data-does="file"
      onclick={() => view.actions.showFile()}
    >
      {texts.lesson.openFile(view.file)}
    </Button>
  {/if}
{/snippet}
{#snippet head()}<LessonHead {path} {isMenuOpen} onMenu={setMenuOpen} />{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Escape only adds to the buttons) -->
<section class="lesson-column" aria-label={texts.lesson.label} data-pane data-phase={now.phase} onkeydown={closeOnEscape}>
  {#if !layout.isCompact}{@render head()}{/if}
  <div class="lesson-body" bind:this={body}>
    {#if layout.isCompact}{@render head()}{/if}
    {#if path.problem && storage.refusal === undefined}<Notice role="status">{texts.notKept(path.problem)}</Notice>{/if}
    {#if parameters.readonly}<Notice tone="info">{frameTexts().panel.readOnly}</Notice>{/if}
    {#if now.phase === 'failed'}
      <Notice tone="error"><FailureText text={texts.lesson.failed(now.problem)} /></Notice>
      <Button
        variant="primary"
        class="lesson-button"
        onclick={() =>
          openLesson(views, lesson.id, views.learning.attempt?.subject.isResumed ? undefined : Math.min(at + 1, lesson.steps.length))}
      >
        {texts.lesson.retry}
      </Button>
    {/if}
    {#key at}
      <div lang={textLanguage(lesson)} data-step={at + 1} data-open={view.isOpen} data-passed={view.isPassed}>
        {#if at === 0 && layout.isShort && lesson.introduction.length > 0}
          <details class="lesson-more lesson-about"><summary>{texts.lesson.introduction}</summary><LessonIntro {lesson} /></details>
        {:else if at === 0}<LessonIntro {lesson} foldsObjectives />{/if}
        <h3 class="lesson-title" tabindex="-1" data-pane-focus {@attach focusHeading}>{step?.title ?? endTitle}</h3>
        {#if step}{#key now.restores}<LessonStep {step} {scene} />{/key}{/if}
        {#if view.isAtEnd && !view.hasSummary}
          <Button class="lesson-skip" data-does="skip" disabled={!view.isPrepared} onclick={skip}>{texts.foot.skip}</Button>
        {/if}
        {#if view.hasSummary && parameters.embed}<StorageWarning />{/if}
        {#if view.hasSummary}
          {#if !endsChapter}<PredictionList />{/if}
          <div class="lesson-summary" tabindex="-1">
            <LessonRecap {lesson}>
              {#if endsChapter}<ChapterEnd />{/if}
            </LessonRecap>
            {#if !parameters.embed}<NextLesson {path} />{/if}
            {#if !parameters.readonly && !lesson.variant}
              <Button variant="link" data-does="start-over" onclick={() => view.restart()}>{texts.end.again}</Button>
            {/if}
          </div>
        {/if}
      </div>
    {/key}
    {#if isMenuOpen}<LessonMenu close={closeMenu} />{:else if parameters.embed && now.phase === 'finished'}<TeachLinks isForStudents />{/if}
  </div>
  {#if view.failure}<Notice tone="error">{texts.step.notDone(reasonOf(view.failure.error))}</Notice>{/if}
  {#if now.phase === 'preparing'}
    <Notice tone="info" role="status">
      {at > 0 && now.step < at ? texts.lesson.replaying(now.step + 1, at) : texts.lesson.preparing}
    </Notice>
  {/if}
  <LessonFoot {path} {body} />
</section>
