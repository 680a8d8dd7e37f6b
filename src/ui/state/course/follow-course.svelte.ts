/** Syncs the view, the shells, the notices and the URL whenever a lesson or task opens or closes. */
import { untrack } from 'svelte';
import type { Course, OpenScenario } from '#lessons';
import { activeLanguage } from '#texts/active-language.svelte.ts';
import { on } from 'svelte/events';
import { savingTexts } from '#texts/en/saving.ts';
import type { Views } from '../context.ts';
import { keepChoice } from '../preferences/kept-choices.ts';
import { FIRST_ROUTE } from '../router/route.ts';
import { openFromUrl, writeToUrl } from './course-url.ts';

/** Updates the view when a lesson or task opens, or when the page returns to the learner's own cluster. */
function showSession({ lab, router, addressBar, learning }: Views): void {
  const isFromUrl = !lab.lab || addressBar.isSwitching;
  if (isFromUrl && addressBar.isReturning) return addressBar.read();
  if (!isFromUrl) router.adjust({ selection: undefined, panel: undefined, replay: undefined, guide: '', scene: FIRST_ROUTE.scene });
  if (!learning.session) return;
  const { panel } = router;
  if (!isFromUrl && learning.lesson) router.go(router.home);
  router.showLesson();
  router.adjust({ panel });
  // Don't add a history entry, because the link that opened the page already has one.
  if (isFromUrl) router.takeNavigation();
}

/** Tells a scenario when the learner uses its cluster, which the dock's own bar doesn't. Returns a function that stops it. */
function followInput(scenario: OpenScenario): () => void {
  const note = ({ target }: Event): unknown => (target as Element).closest?.('.dock-head, .dock-notices') || scenario.noteInput();
  const ends = ['keydown', 'input', 'paste', 'drop', 'click'].map((type) => on(window, type, note, { capture: true }));
  return () => ends.forEach((end) => end());
}

export function followCourse(course: Course, views: Views): () => void {
  const { lab, router, addressBar, learning, terminals, trace } = views;
  /** Whether the open attempt counts toward progress. It stops counting if the learner resets their progress after it began. */
  let counts = true;
  let wasOverdue = false;

  function follow(): void {
    const { lesson, task, session, scenario } = learning;
    learning.update(course);
    const isOpen = learning.session !== undefined;
    terminals.followCluster(learning.session ?? learning.scenario, [...course.practice.parked.values()]);
    if (learning.scenario && scenario !== learning.scenario) lab.undo.changeCluster(true);
    if (session !== learning.session) {
      lab.undo.changeCluster(isOpen);
      if (learning.lesson) keepChoice('lessons', 'begun');
    }
    if (session !== learning.session || lesson?.reopenings !== learning.lesson?.reopenings) {
      // Swap the notices only if a cluster is already shown. Before that, they're about the URL's parameters and must stay.
      if (lab.lab) lab.notices.changeCluster(session !== undefined, isOpen);
      showSession(views);
    }
    if (session && !isOpen && !counts) lab.notify(() => savingTexts().resetElsewhere);
    if (scenario && scenario !== learning.scenario && !counts) lab.notify(() => savingTexts().lost.scenario.reset);
    counts = course.attempts.counts;
    const { phase, yourTurn } = learning.lesson?.session.state ?? {};
    if (phase === 'preparing' || yourTurn === 'preparing') trace.setupEndMs = Infinity;
    else if (trace.setupEndMs === Infinity) trace.setupEndMs = learning.lesson ? (lab.lab?.time.now ?? 0) : 0;
    // Once a task's setup has ended, clear the recorded history, because the setup's steps would give away the solution.
    if (task?.phase === 'preparing' && learning.task?.phase === 'working') {
      lab.forgetPast();
      trace.forgetBefore(lab.sinceMs);
      lab.undo.changeCluster(true);
    }
    const { isOverdue } = course.exam;
    if (!isOpen && (task?.isExam || (isOverdue && !wasOverdue))) router.go('practice', 'exam');
    else if (task && !isOpen && router.stage === 'task') router.go('practice');
    wasOverdue = isOverdue;
    writeToUrl(course, views);
  }
  learning.update(course);
  addressBar.onVisit(() => openFromUrl(course, views));
  return $effect.root(() => {
    $effect(() => {
      void lab.notices.untilLoaded(() => course.setLanguage(activeLanguage()));
    });
    void views.storage.checkPersistence(false);
    // Reload the progress when another tab writes it, but not when it's deleted, because a refresh would write it back.
    $effect(() => on(window, 'storage', ({ newValue }) => newValue !== null && course.refresh()));
    $effect(() => learning.scenario && followInput(learning.scenario));
    return course.subscribe(() => untrack(follow));
  });
}
