<!--
  Suggests what to do after a lesson: another variant, the part's quiz, or the next lesson.
  With `isBrief`, it renders only the first suggestion's button, for the footer. Otherwise it renders the card with the other buttons.
-->
<script lang="ts">
  import { trackOf, FIND_THE_FAULT, isFaultSolved, isOwnLesson, type LessonHead } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { reviewTexts } from '#texts/en/review.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import { getViews } from '../../../state/context.ts';
  import { solvedFaultsText } from '../../../state/course/solved-faults.ts';
  import { hasQuiz, QUESTIONS, quizTopic } from '../quiz/questions.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { entriesOf } from '../../../state/course/assigned.ts';
  import { AssignmentView } from '../../../state/course/assignment-view.svelte.ts';
  import { hasCourseContent } from '../../../state/offered.ts';
  import { pageCourse } from '../../../state/page-course.ts';

  interface Offer {
    readonly does: string;
    readonly lead: string;
    readonly title: string;
    readonly button: string;
    open(): unknown;
  }

  const { path, isBrief = false }: { path: PathView; isBrief?: boolean } = $props();
  const views = getViews();
  const { router, learning, parameters } = views;
  const view = getLesson();
  const course = new AssignmentView(views, entriesOf());
  const texts = $derived(learnTexts().end);

  function variantOffer(): Offer | undefined {
    const { id, variant, title } = view.lesson;
    if (!variant || parameters.readonly) return undefined;
    if (id === FIND_THE_FAULT) {
      const { counted, notCounted } = reviewTexts().fault;
      const lead = isFaultSolved(view.now.passed) ? counted : notCounted;
      return {
        does: 'another',
        lead,
        title: solvedFaultsText(learning),
        button: homeTexts().extras.fault.again,
        open: () => view.restart(),
      };
    }
    const lead = texts.variant(variant.ids.indexOf(variant.id) + 1, variant.ids.length);
    return { does: 'another', lead, title, button: texts.another, open: () => view.restart() };
  }

  function quizOffer(): Offer | undefined {
    const { id, part } = view.lesson;
    if (parameters.embed || !hasQuiz(part) || path.core.findLast((head) => head.part === part)?.id !== id) return undefined;
    const { quiz, parts } = homeTexts();
    const lead = `${texts.upNext} · ${quiz.questions(QUESTIONS[part].length)}`;
    return { does: 'quiz', lead, title: quiz.title(parts[part].title), button: quiz.take, open: () => router.go('learn', quizTopic(part)) };
  }

  /** The first chapter is left only from its last lesson, also when its finished lessons are reopened. */
  function lessonToOffer(): LessonHead | undefined {
    const chapter = path.coreOf('first-chapter');
    const at = chapter.findIndex(({ id }) => id === view.lesson.id);
    const leavesChapter = at >= 0 && path.next?.part !== 'first-chapter';
    return leavesChapter ? (chapter[at + 1] ?? path.next) : path.next;
  }

  function lessonOffer(): Offer | undefined {
    const next = lessonToOffer();
    if (parameters.embed || !next) return undefined;
    const { place, deeper } = learnTexts().lesson;
    const at = path.placeOf(next.id);
    const track = trackOf(next.part);
    const otherTrack = track === trackOf(view.lesson.part) ? [] : [homeTexts().tracks[track].title];
    const lead = [texts.upNext, ...otherTrack, at ? place(at.place, at.count) : deeper, homeTexts().path.minutes(next.minutes)].join(' · ');
    const button = otherTrack.length > 0 && view.lesson.part === 'first-chapter' ? texts.nextTrack : texts.next;
    return { does: 'next-lesson', lead, title: next.title, button, open: () => openLesson(views, next.id) };
  }

  function assignmentOffer(): Offer | undefined {
    if (!parameters.assignment) return undefined;
    const { title: untitled, back } = learnTexts().assignment;
    const title = parameters.assignment.title ?? untitled;
    return { does: 'assignment', lead: texts.upNext, title, button: back, open: () => router.go('learn') };
  }

  function courseOffer(): Offer | undefined {
    if (parameters.embed || !hasCourseContent() || !isOwnLesson(view.lesson.id)) return undefined;
    const [does, next, { title, back }] = ['next-in-course', course.after(view.lesson.id), learnTexts().course];
    if (!next) return { does, lead: texts.upNext, title: pageCourse()?.title ?? title, button: back, open: () => router.go('learn') };
    const lead = [texts.upNext, next.ownPart, homeTexts().path.minutes(next.minutes)].filter(Boolean).join(' · ');
    return {
      does,
      lead,
      title: next.title,
      button: next.kind === 'task' ? practiceTexts().list.next : texts.next,
      open: () => course.open(next),
    };
  }

  const assigned = $derived(assignmentOffer() ?? courseOffer());
  const offers = $derived([assigned, variantOffer(), quizOffer(), assigned ? undefined : lessonOffer()]);
  const [first, ...others] = $derived(offers.filter((offer) => offer !== undefined));
</script>

{#if first}
  <div class={[!isBrief && 'card surface wrapping-row']}>
    {#if !isBrief}
      <div class="about">
        <p class="soft">{first.lead}</p>
        <h4>{first.title}</h4>
      </div>
      {#each others as { does, title, button, open } (does)}
        <Button data-does={does} {title} onclick={open}>{button}</Button>
      {/each}
    {:else}
      <Button variant={view.mayLead && 'primary'} data-does={first.does} title={first.title} onclick={first.open}>
        {first.button}
        <Icon name="ArrowRight" />
      </Button>{/if}
  </div>
{:else if !isBrief && path.heads.length > 0}<p>{homeTexts().path.allDone}</p>{/if}

<style>
  .card {
    gap: var(--s2);
    padding: var(--s3h) 18px;
    border-color: var(--accent);
  }
  .about {
    flex: 1 1 180px;
  }
  h4 {
    margin: 0;
    font-size: var(--text-heading);
  }
  div > :global(button) {
    min-height: 36px;
    padding-inline: var(--s4);
  }
</style>
