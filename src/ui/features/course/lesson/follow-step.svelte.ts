/** Keeps the page and the engine in line with the step on screen: its scene, its replay, the coach and "Your turn". */
import { untrack, type Snippet } from 'svelte';
import { on } from 'svelte/events';
import type { Views } from '../../../state/context.ts';
import type { LessonView } from '../steps/lesson-view.svelte.ts';
import { isOwnLesson } from '#lessons';
import { isView } from '../../../state/named-panels.ts';

/** A wait with a condition usually ends long before its limit. */
const LONG_WAIT_MS = 60_000;

/** Shows the step's scene. Returns false if one of its values isn't known yet. */
function showScene({ router, layout, parameters }: Views, view: LessonView, keepsView: boolean): boolean {
  const scene = view.step?.scene;
  const show = scene?.show ?? 'cluster';
  const stage = show === 'dashboard' || show === 'etcd' ? show : 'map';
  const named = (['node', 'pod', 'service', 'workload'] as const).flatMap((field) =>
    scene?.[field] ? [[field, view.wholeText(scene[field], view.at)]] : [],
  );
  untrack(() => {
    // The names in a restored URL are those of the previous cluster, so the step's own scene is shown again.
    if (keepsView && router.scene.show !== show) return;
    if (show !== 'dashboard' && show !== 'etcd')
      router.adjust({ scene: { show, ...Object.fromEntries(named.filter(([, value]) => value)) } });
    if (keepsView) return;
    router.adjust({ replay: undefined });
    if (!scene || stage === router.stage || router.isOnList || !parameters.panels.includes(stage)) return;
    router.adjust({ stage, topic: '', panel: undefined, selection: undefined });
    layout.show({ terminal: false, editor: false });
  });
  return named.every(([, value]) => value !== undefined);
}

/** Opens the step's replay once the learner has passed the step and run its commands. */
function followReplay({ router, layout }: Views, view: LessonView): void {
  // A replay pauses the cluster, so it opens only for a person. A script that plays the lesson would hang.
  let isLearnerHere = false;
  let awaitedAt = -1;
  const onActivity = (): void => {
    isLearnerHere = true;
    view.session.coach.noteActivity();
  };
  for (const type of ['pointerdown', 'keydown', 'wheel']) $effect(() => on(document, type, onActivity, { capture: true, passive: true }));
  $effect(() => {
    void view.at;
    isLearnerHere = false;
  });
  $effect(() => {
    const of = view.step?.scene?.replay;
    if (!view.isPassed) awaitedAt = view.at;
    else if (of && awaitedAt === view.at && view.tasksLeft.length === 0 && !view.commands.some(({ key }) => view.runs.isBusy(key))) {
      awaitedAt = -1;
      // In one column, the replay would take the place of the step's result.
      if (!isLearnerHere || !router.reaches('map') || layout.isOneColumn) return;
      untrack(() => router.openReplay({ of }));
      // The learner didn't ask for it, so it gets no entry in the history.
      router.takeNavigation();
    }
  });
}

/** Returns whether the step needs the time bar. Once the bar has appeared, it stays until the next step. */
function followTime({ lab, router, parameters, layout }: Views, view: LessonView): () => boolean {
  let usedAt = $state(-1);
  $effect(() => {
    const isPaused = lab.clock.status.rate === 0 && !untrack(() => router.replay) && !lab.isRestoring;
    if (untrack(() => view.isPrepared) && (isPaused || lab.isPast)) usedAt = untrack(() => view.at);
  });
  const takesTime = (): boolean =>
    [...(view.step?.solutions[0] ?? []), ...(view.step?.act?.plays ?? [])].some(
      (play) => play.do === 'fault' || (play.do === 'wait' && (play.until ? play.ms > LONG_WAIT_MS : play.ms >= LONG_WAIT_MS / 2)),
    );
  // A teacher's text may ask the learner to pause or undo.
  const isTeachers = isOwnLesson(view.lesson.id);
  return () =>
    isTeachers ||
    view.isTimeBarWanted ||
    view.now.checks.some(({ isSpoiled }) => isSpoiled) ||
    usedAt === view.at ||
    lab.clock.chosenRate !== 1 ||
    (parameters.embed ? parameters.panels.includes('timeline') : !layout.isShort && takesTime());
}

/** Its effects last as long as the component that calls it. */
export function followStep(views: Views, view: LessonView, output: Snippet): void {
  const { router, layout, learning, parameters, terminals } = views;
  const isPrepared = $derived(view.isPrepared);
  const isOpen = $derived(view.isOpen);
  const isTaskClosed = $derived(view.isPrepared && view.isAtEnd && view.now.yourTurn === 'closed' && !view.failure);
  /** After a step has shown its scene, the choice is the learner's. */
  let sceneAt = $state(-1);
  const { isReturning } = views.addressBar;
  $effect(() => {
    if (sceneAt !== view.at && showScene(views, view, isReturning && sceneAt < 0) && isPrepared) sceneAt = view.at;
  });
  let shownAt = view.at;
  $effect(() => {
    if (view.at !== shownAt) untrack(() => router.adjust({ panel: undefined, selection: undefined }));
    shownAt = view.at;
  });
  $effect(() => {
    void view.at;
    if (isPrepared) untrack(() => (isOpen ? view.session.enterStep() : view.session.coach.hold(view.at)));
    void isOpen;
  });
  $effect(() => {
    if (isTaskClosed && !parameters.readonly) untrack(() => void view.attempt(() => view.session.beginYourTurn()));
  });
  $effect(() => {
    if (isOpen && view.at === view.session.lesson.steps.length)
      untrack(() => {
        if (!layout.isShort || layout.isOneColumn) terminals.makeRoom();
      });
  });
  if (!parameters.embed) terminals.shrink();
  const hasTimeBar = followTime(views, view);
  const hasOutput = $derived(view.commands.some(({ key }) => view.runs.runOf(key)));
  $effect(() => learning.showStep({ isPassed: view.isPassed, hasTimeBar: hasTimeBar(), output: hasOutput ? output : undefined }));
  // Until a command has run, the cluster is shown in place of the Output scene.
  $effect(() => {
    if (!learning.output) return;
    untrack(() => {
      if (view.step?.scene?.show === 'output' && router.scene.show === 'cluster') router.adjust({ scene: { show: 'output' } });
    });
  });
  const fileAt = $derived(
    view.file && (view.isOpen || view.isPassed) && !layout.isOneColumn && !router.isOnList && parameters.panels.some(isView) ? view.at : -1,
  );
  $effect(() => {
    if (fileAt < 0) return;
    untrack(() => void view.showFile());
    return () => layout.show({ editor: false });
  });
  followReplay(views, view);
}
