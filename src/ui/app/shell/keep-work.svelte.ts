/**
 * Protects the learner's work. It warns before an unload that would lose work, makes backups on devices that can't show that warning,
 * requests persistent storage, and reopens the editor's tabs when the learner returns to a cluster.
 */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../state/context.ts';
import { platformProgress } from '../../state/device/platform-progress.ts';
import { isTemporary, placeOf } from '../../state/place.ts';

function wouldLoseWork({ learning, parameters, recovered, storage }: Views, isOwnChanged: boolean): boolean {
  const { course, attempt, task } = learning;
  // Retry a failed save first, because the learner may have freed up storage since then.
  if (course?.progress.isUnsaved) course.progress.refresh();
  if (recovered.isUnsaved) return true;
  const isInHostPage = parameters.embed || platformProgress() !== undefined;
  // Don't warn about leaving an embedded lesson that isn't being stored anyway, because that would block the host page's navigation.
  if (
    isInHostPage &&
    (attempt?.status === 'temporary' || storage.refusal !== undefined) &&
    (!task || (task.grade && task.grade.points === task.grade.of))
  )
    return false;
  return course?.isUnsaved || (!isInHostPage && storage.isInMemory && isOwnChanged);
}

/**
 * Whether the device may close the page without `beforeunload`. iOS never sends that event, and Android closes tabs without it.
 * https://developer.chrome.com/docs/web-platform/page-lifecycle-api
 */
const mayCloseWithoutUnloadEvent = (): boolean => !('onbeforeunload' in window) || matchMedia('(any-pointer: coarse)').matches;

/** Saves what it can on devices that close a page without `beforeunload`. */
function saveWithoutUnloadEvent(views: Views): void {
  const { lab, learning, recovered, storage } = views;
  const report = (error: unknown, retry?: () => void): void => lab.notify(() => reasonOf(error), 'bad', retry);

  function onChange(): void {
    // The dynamic import also delays the `wouldLoseWork` check until the attempt has recorded this change.
    if (mayCloseWithoutUnloadEvent() && isTemporary(views) && storage.refusal === undefined)
      import('./copy-home-files.ts')
        .then(({ copyHomeFiles }) => (lab.lab && wouldLoseWork(views, !learning.session) ? copyHomeFiles(views, lab.lab) : undefined))
        .catch((error: unknown) => report(error, onChange));
  }

  /** Saves unsaved work as soon as the tab is hidden, because a hidden tab's timers may never fire again. */
  function onVisibilityChange(): void {
    const { course } = learning;
    if (!document.hidden || !course?.isUnsaved) return;
    course.progress.refresh();
    course.save().catch(report);
  }

  $effect(() => lab.lab?.on('change', onChange));
  $effect(() => on(document, 'visibilitychange', onVisibilityChange));
  // When a lesson or task attempt ends, delete the backups of its files, because the attempt moves the originals to Recovered files.
  const attempt = $derived(learning.attempt);
  $effect(() => {
    const head = attempt?.head;
    return () => head && recovered.keepCopies([], head);
  });
}

/** Requests persistent storage after the first change to a stored cluster or attempt, and whenever the progress changes. */
function requestPersistenceAfterWork(views: Views): void {
  const { lab, learning, storage } = views;
  const request = (): void => untrack(() => storage.requestPersistence());
  const attempt = $derived(learning.attempt);
  const hasKeptWork = $derived(learning.watch(attempt)?.head.hasWork === true && !isTemporary(views));
  const progress = $derived(learning.watch(learning.course)?.progress.all);
  let knownProgress: typeof progress;

  $effect(() => {
    if (attempt && hasKeptWork) request();
  });
  $effect(() => {
    if (attempt || storage.isInMemory) return undefined;
    const stop = lab.lab?.on('change', () => {
      stop?.();
      request();
    });
    return stop;
  });
  $effect(() => {
    const known: unknown[] | undefined = knownProgress && Object.values(knownProgress);
    if (known && Object.values(progress ?? {}).some((records) => !known.includes(records))) request();
    knownProgress = progress;
  });
}

/** Sets up the unload warning, the backups and the reopening of editor tabs. Its effects last as long as the component that calls it. */
export function keepWork(views: Views): void {
  const { lab, learning, layout, parameters, recovered, storage } = views;
  let isOwnChanged = false;
  let showsEditor = layout.isEditorInFront;

  async function reopenTabs(attempt: typeof learning.attempt): Promise<void> {
    const [paths, shows] = [attempt?.head.view.tabs ?? [], showsEditor];
    showsEditor = false;
    await recovered.load();
    const isCopy = attempt ? attempt.status === 'elsewhere' : storage.isInMemory && !parameters.ephemeral;
    if (isCopy || parameters.readonly || attempt !== learning.attempt) return;
    const drafts = recovered.listed.filter(({ draft }) => draft?.tab && draft.place === placeOf(views).key);
    // On a new attempt, don't reopen the previous attempt's drafts. Leave them in Recovered files.
    if (attempt && !attempt.subject.isResumed)
      return drafts.forEach((file) => recovered.put({ ...file, draft: { place: attempt.head.key } }));
    if (drafts.length + paths.length === 0) return;
    const { openFilesOf } = await lab.notices.untilLoaded(() => import('../../features/workbench/workspace/open-files.svelte.ts'));
    if (attempt === learning.attempt) await openFilesOf(views).reopen(paths, drafts, shows);
  }

  const isReady = $derived(
    (lab.phase === 'ready' || lab.phase === 'failed') &&
      lab.lab !== undefined &&
      (learning.task ?? learning.watch(learning.lesson)?.session.state)?.phase !== 'preparing',
  );

  saveWithoutUnloadEvent(views);
  requestPersistenceAfterWork(views);
  $effect(() => lab.lab?.on('change', () => (isOwnChanged ||= !learning.attempt)));
  $effect(() => on(window, 'beforeunload', (event) => wouldLoseWork(views, isOwnChanged) && event.preventDefault()));
  $effect(() => {
    const { attempt } = learning;
    if (isReady) untrack(() => reopenTabs(attempt)).catch((error: unknown) => lab.notify(() => reasonOf(error), 'bad'));
  });
}
