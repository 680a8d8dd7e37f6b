/** Keeps the page and the lesson engine in sync with the step on screen: its scene, its focus, its replay, the coach and "Your turn". */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import type { Views } from '../../../state/context.ts';
import type { LessonView } from '../steps/lesson-view.svelte.ts';
import { isOwnLesson, type Template } from '#lessons';
import { learnTexts } from '#texts/en/learn.ts';
import { isView } from '../../../state/named-panels.ts';
import { steady } from '../../../state/updates/steady.ts';
import { followDrill } from './follow-drill.svelte.ts';
import { stepPicture } from './step-picture.ts';
import { replayOf } from '../../../state/router/route.ts';
import { evidenceOf, hidesVisitors, needsTerminal, showsVisitors, stepScene } from '../steps/step-scene.ts';
import { checklistOf, markedSpots, rowResults } from '../steps/step-results.ts';
import { stepSpots } from './step-spots.ts';

/**
 * A step shows the timeline if it waits for a condition with a timeout longer than this, or for a fixed time of at least half of this. The
 * threshold for a timeout is higher because a condition usually becomes true long before it times out.
 */
const LONG_WAIT_MS = 60_000;

/** Shows the step's scene. Returns false if one of its values isn't known yet. */
function showScene({ router, layout, parameters }: Views, view: LessonView, keepsView: boolean): boolean {
  const scene = view.step?.scene;
  const wanted = stepScene(view.lesson, view.at).show;
  const show = wanted ?? 'cluster';
  const stage = show === 'dashboard' || show === 'etcd' ? show : 'map';
  const named = (['node', 'pod', 'service', 'workload'] as const).flatMap((field) =>
    scene?.[field] ? [[field, view.wholeText(scene[field], view.at)]] : [],
  );
  untrack(() => {
    // After a reload, keep the scene if the learner chose it. If it's the step's own scene, apply it again, because the object names in the
    // restored URL belong to the previous cluster.
    if (keepsView && router.scene.show !== show) return;
    if (show !== 'dashboard' && show !== 'etcd')
      router.adjust({ scene: { show, ...Object.fromEntries(named.filter(([, value]) => value)) } });
    if (keepsView) return;
    router.adjust({ replay: undefined });
    if (!wanted || stage === router.stage || router.isOnList || !parameters.panels.includes(stage)) return;
    router.adjust({ stage, topic: '', panel: undefined, selection: undefined });
    layout.show({ terminal: false, editor: false });
  });
  return named.every(([, value]) => value !== undefined);
}

/** Opens the step's replay, its key in the etcd view or its list in the dashboard, once the learner has passed the step and run its commands. */
function followReplay({ router, layout, parameters }: Views, view: LessonView): void {
  // Open a replay only if a person is using the page. It pauses the cluster, so a script that plays the lesson would hang.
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
    const evidence = evidenceOf(view.step?.scene);
    const hasPicture = !layout.isCompact || layout.hasPictureInStep;
    const isDue = (): boolean =>
      awaitedAt === view.at && view.tasksLeft.length === 0 && !view.commands.some(({ key }) => view.runs.isBusy(key));
    if (!view.isPassed) awaitedAt = view.at;
    else if (evidence && isDue()) {
      awaitedAt = -1;
      if (!isLearnerHere || !hasPicture || router.isOnList || !parameters.panels.includes(evidence.stage)) return;
      untrack(() => {
        router.adjust({ ...evidence, topic: '', panel: undefined, selection: undefined });
        layout.show({ editor: false });
      });
    } else if (of && isDue()) {
      // A command's span may arrive after its step has passed.
      const traceId = view.replayedCommand?.traceId;
      if (of === 'beats' && !traceId) return;
      awaitedAt = -1;
      // Don't open the replay if it would cover the step's result, or output that the learner is about to read. Beats leave the terminal.
      if (
        !isLearnerHere ||
        !router.reaches('map') ||
        !hasPicture ||
        (layout.isCompact && of === 'request') ||
        (layout.isReadingStep && of !== 'beats')
      )
        return;
      const choice = of === 'beats' && traceId ? { of, traceId } : replayOf(of);
      untrack(() => router.openReplay({ ...choice, isUnasked: true }));
      // Don't add a browser history entry, because the learner didn't ask for this replay.
      router.takeNavigation();
    }
  });
  // The span of the step's last command may arrive after the replay has opened on an earlier one.
  $effect(() => {
    const traceId = view.replayedCommand?.traceId;
    const open = untrack(() => router.replay);
    if (traceId && open?.of === 'beats' && open.isUnasked && open.traceId !== traceId) router.adjust({ replay: { ...open, traceId } });
  });
}

/** Returns whether the step needs the timeline. Once it has appeared, it stays until the next step. */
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
  // Always show the timeline in a teacher's own lesson, whose text may ask the learner to pause or undo.
  const isTeachers = isOwnLesson(view.lesson.id);
  return () =>
    isTeachers ||
    view.isTimelineWanted ||
    view.now.checks.some(({ isSpoiled }) => isSpoiled) ||
    usedAt === view.at ||
    lab.clock.chosenRate !== 1 ||
    (parameters.embed ? parameters.panels.includes('timeline') : !layout.isShort && takesTime());
}

/** Divides the height between the scene and the terminal when a step starts. If the learner has opened another view, it stays large. */
function followHeights({ router, layout, terminals }: Views, view: LessonView): void {
  const large = $derived(view.hasTerminal ? stepScene(view.lesson, view.at).large : 'scene');
  if (view.hasTerminal) terminals.resetHeight();
  $effect(() => {
    void view.at;
    layout.startStep(large);
    untrack(() => {
      // A command that is still running, such as a watch, stays in view.
      terminals.startStep(needsTerminal(view.lesson, view.at) || terminals.front?.tracker?.current !== undefined);
      if (router.stage !== router.home && router.stage !== stepScene(view.lesson, view.at).show) layout.enlarge('scene');
    });
    return () => layout.startStep(undefined);
  });
  $effect(() => () => terminals.startStep(undefined));
  $effect(() => {
    if (layout.large === 'terminal' && terminals.isHidden) terminals.resetHeight();
  });
}

/** Tells the map what to draw, points the spotlight at the step's `focus`, and hides the visitors if the step says so. */
function followFocus({ lab, spotlight, parameters }: Views, view: LessonView): void {
  const isAsking = $derived(view.step?.guess !== undefined && !view.isAnswerFixed && !parameters.readonly);
  const hasHiddenVisitors = $derived(hidesVisitors(view.lesson, view.at, isAsking));
  $effect(() => {
    lab.visitors.isHidden = hasHiddenVisitors;
    return () => (lab.visitors.isHidden = false);
  });
  $effect(() => {
    spotlight.picture = stepPicture(view.lesson, view.at, isAsking);
    return () => (spotlight.picture = undefined);
  });
  $effect(() => {
    void view.at;
    return () => (spotlight.isAllShown = false);
  });
  const spots = $derived.by(
    steady(() =>
      stepSpots(view.isPrepared ? view.step : undefined, {
        isAsking,
        hasResult: view.hasResult,
        kept: view.now.passed[view.at]?.shown,
        textOf: (template) => view.wholeText(template, view.at),
      }),
    ),
  );
  const checklist = $derived(view.isPrepared && !isAsking ? checklistOf(view.step?.guess) : undefined);
  $effect(() => {
    const { answer } = view.now.passed[view.at] ?? view.now;
    spotlight.step = checklist ? [...spots, ...markedSpots(checklist, answer, learnTexts().guess.marked)] : spots;
    return () => (spotlight.step = []);
  });
  // Until the step has passed, only a truth that is read from the cluster can be known. A fixed one would come before its experiment.
  const truthOf = (truth: Template, row: number): string | undefined => {
    if (view.isPassed) return view.now.passed[view.at]?.outcomes[row]?.truth;
    return view.now.isActing && truth.some((part) => typeof part !== 'string') ? view.wholeText(truth, view.at) : undefined;
  };
  const results = $derived.by(steady(() => (checklist ? rowResults(checklist, truthOf) : [])));
  $effect(() => {
    spotlight.results = results;
    return () => (spotlight.results = []);
  });
}

/** Sets up the effects that follow the step on screen. They last as long as the calling component. */
export function followStep(views: Views, view: LessonView): void {
  const { router, layout, learning, parameters } = views;
  const isPrepared = $derived(view.isPrepared);
  const isOpen = $derived(view.isOpen);
  const isTaskClosed = $derived(view.isPrepared && view.isAtEnd && view.now.yourTurn === 'closed' && !view.failure);
  /** The step whose scene has been applied. That happens once per step, so the learner can switch scenes afterward. */
  let sceneAt = $state(-1);
  const { isReturning } = views.addressBar;
  $effect(() => {
    if (sceneAt !== view.at && showScene(views, view, isReturning && sceneAt < 0) && isPrepared) sceneAt = view.at;
  });
  let shownAt = view.at;
  $effect(() => {
    if (view.at !== shownAt) untrack(() => router.adjust({ panel: undefined, selection: undefined }));
    if (view.at !== shownAt && layout.isCompact) layout.show({ editor: false });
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
  followHeights(views, view);
  followFocus(views, view);
  const hasTimeline = followTime(views, view);
  $effect(() =>
    learning.showStep({
      isPassed: view.isPassed,
      hasTimeline: hasTimeline(),
      hasVisitors: showsVisitors(view.lesson, view.at),
      startMs: view.startMs,
      etcd: view.step?.scene?.etcd,
    }),
  );
  /** Notes belong in the picture, so the editor makes way when they appear. */
  const endsInScene = $derived(view.step?.scene?.focus?.some(({ note }) => note));
  const fileAt = $derived(
    view.file && (view.isPassed ? !endsInScene : view.isOpen) && !layout.isCompact && !router.isOnList && parameters.panels.some(isView)
      ? view.at
      : -1,
  );
  $effect(() => {
    if (fileAt < 0) return;
    untrack(() => void view.actions.showFile());
    return () => layout.show({ editor: false });
  });
  followReplay(views, view);
  followDrill(views, view);
}
