/** Keeps the page in step with the course, whoever opens or closes a lesson or a task: view, shells, notices, address and language. */
import type { Course } from '#lessons';
import type { Views } from '../context.ts';
import { frameTexts } from '../../i18n/en/frame.ts';
import { reasonOf } from '../../i18n/reason-of.ts';
import { activeLanguage } from '../../i18n/active-language.svelte.ts';
import type { Notice } from '../lab/notices.svelte.ts';
import { keepChoice } from '../preferences/kept-choices.ts';

/** The step leaves the URL once progress knows it. While a task is open, `seed` is the task's. An exam's tasks aren't named. */
function writeAddress({ present, practice, exam }: Course, clusterSeed: number | undefined): void {
  const address = new URL(location.href);
  const query = address.searchParams;
  const open = practice.present?.isExam ? undefined : practice.present;
  const wanted = {
    lesson: present?.lesson.id,
    ...(present?.session.state.phase === 'preparing' && present.lesson.id === query.get('lesson') ? {} : { step: undefined }),
    task: open?.task.id,
    exam: exam.isOpen ? 1 : undefined,
    ...((open || query.has('task')) && { seed: open?.seed ?? clusterSeed }),
  };
  const changes = Object.entries(wanted).filter(([name, value]) => query.get(name) !== (value?.toString() ?? null));
  for (const [name, value] of changes) {
    if (value === undefined) query.delete(name);
    else query.set(name, String(value));
  }
  if (changes.length > 0) history.replaceState(history.state, '', address);
}

/** Gives what ends it. */
export function followCourse(course: Course, { lab, page, terminals, trace, parameters }: Views): () => void {
  let ownNotices: readonly Notice[] = [];
  function changeCluster(isLesson: boolean): void {
    terminals.changeCluster(isLesson);
    lab.undo.changeCluster(isLesson);
  }
  function changeScene(isLesson: boolean, hadSession: boolean): void {
    // What is said and selected before there is any cluster comes from the address.
    if (lab.lab) {
      if (!hadSession) ownNotices = lab.notices.all;
      lab.notices.all = isLesson ? [] : ownNotices;
      page.deselect();
      page.scene = { show: 'cluster' };
      if (page.lesson) page.go(page.home);
      else if (!isLesson && page.stage === 'task') page.go('practice');
    }
    if (!isLesson) return;
    const { isPanelOpen } = page;
    page.showLesson();
    page.isPanelOpen = isPanelOpen;
    if (page.lesson) keepChoice('lessons', 'begun');
  }
  /** A task's setup would give its solution away. */
  function forgetSetup(): void {
    lab.forgetPast();
    trace.forgetBefore(lab.sinceMs);
    lab.undo.changeCluster(true);
  }
  function follow(): void {
    const { lesson, task, session } = page;
    page.lesson = course.present;
    page.task = course.practice.present;
    const isOpen = page.session !== undefined;
    if (session !== page.session) changeCluster(isOpen);
    if (session !== page.session || lesson?.reopenings !== page.lesson?.reopenings) changeScene(isOpen, session !== undefined);
    if (task?.phase === 'preparing' && page.task?.phase === 'working') forgetSetup();
    if (task?.isExam && !isOpen) page.go('practice', 'exam');
    page.courseChanges++;
    writeAddress(course, parameters.spec.seed);
  }
  page.course = course;
  const unsubscribe = course.subscribe(follow);
  addEventListener('popstate', follow);
  return $effect.root(() => {
    $effect(() => {
      course.setLanguage(activeLanguage()).catch((error: unknown) => lab.notify(() => frameTexts().notLoaded(reasonOf(error)), 'bad'));
    });
    return () => {
      unsubscribe();
      removeEventListener('popstate', follow);
    };
  });
}
