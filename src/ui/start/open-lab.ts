/** Builds the lab on the page's workers, and gives it to the page and to `window.lab`. */
import type { Classroom, Lab, LabFact, LabOptions } from '#lab';
import type { ClusterSpec } from '#spec';
import {
  loadLabModules,
  makeLab,
  openStore,
  realWallMs,
  preparedAddresses as prepared,
  preparedPicture,
  type ClusterStore,
} from '#lab/browser';
import { newClusterSpec, type PageParameters, type MountedPage } from '#ui';
import { errorMessage, ignoreFailure } from '#stdlib';
import { lessonsOf } from './lessons.ts';
import { endUnused, idle, keepCode, onIdle, startEarly, workers } from './workers.ts';

declare global {
  interface Window {
    /** The page's lab, set once its machines start to boot. */
    lab: Lab;
  }
}

/** How long to wait after the cluster is ready, and between retries, before checking whether the page is idle. */
const IDLE_AFTER_MS = 2_000;

/** The most times to check. The downloads for offline use wait until the page is idle, and have to start even if it stays busy. */
const IDLE_WAITS_MAX = 10;

async function untilIdle(page: MountedPage): Promise<void> {
  for (let waits = 0; waits < IDLE_WAITS_MAX; waits++) {
    // eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
    await new Promise((resolve) => setTimeout(resolve, IDLE_AFTER_MS));
    if (!page.isBusy()) return;
  }
}

/**
 * Starts loading the lab's code and workers. Failures are ignored, because whatever needs a file requests it again and reports the error.
 */
export function prefetchLab(parameters: PageParameters): void {
  const { controlPlanes = 1 } = newClusterSpec(parameters);
  const expectsLoadBalancer = controlPlanes > 1 && !parameters.lesson && !parameters.task;
  void Promise.allSettled([startEarly(expectsLoadBalancer), loadLabModules(), prepared()]);
}

/** After the boot, terminates the workers that were started early but not used, as when the page has no lab or a smaller cluster. */
export async function endUnusedWorkers(): Promise<void> {
  await ignoreFailure(window.lab?.ready, 'the page reports a failed boot');
  endUnused();
}

export async function buildLab(
  page: MountedPage,
  parameters: PageParameters,
  isStored: boolean,
  course: Pick<LabOptions, 'lessons'> = {},
): Promise<Lab> {
  const spec = newClusterSpec(parameters);
  const newPicture = ignoreFailure(preparedPicture(spec), 'the map then shows the machines as they start');
  let store: ClusterStore | undefined;
  if (isStored) {
    try {
      store = await openStore(parameters.cluster, (reason) => page.notify(reason));
    } catch (error) {
      if ((error as { fact?: LabFact }).fact?.what === 'stored-newer') page.notify(({ ownIsNewer }) => ownIsNewer(parameters.cluster));
      else page.storesNothing(error);
    }
  }
  if ((!store || store.isNew) && !course.lessons?.first)
    void ignoreFailure(page.labOptions.course?.zippedFiles?.(), 'the workstation asks again, and the lab reports a failure');
  const own = !store || store.isNew ? newPicture : store.loadPicture();
  page.usePictures({ own, save: store?.savePicture, prepared: preparedPicture }, course.lessons !== undefined && !course.lessons.first);
  return makeLab({
    workers,
    prepared,
    spec,
    cluster: parameters.cluster,
    storage: store ? 'indexeddb' : 'memory',
    rate: parameters.speed,
    onDiscard: (files) => page.recover(files, parameters.cluster),
    ...page.labOptions,
    ...course,
    ...(store && { store, resume: parameters.resume }),
  });
}

/**
 * Opens in-memory clusters for a comparison. They share one clock and one start time, so their times match. They always boot, because a
 * prepared cluster would start at a different time.
 */
export async function openComparisonLabs(
  page: MountedPage,
  specs: readonly Partial<ClusterSpec>[],
  from?: LabOptions['from'],
): Promise<readonly Lab[]> {
  const pool = await workers();
  const clock = await import('#host/browser').then(({ createSharedClock }) => createSharedClock(pool.connect('clock')));
  const beganMs = realWallMs();
  return Promise.all(
    specs.map((spec) =>
      makeLab({ ...page.labOptions, workers, spec, from, cluster: 'compared', storage: 'memory', clock, realWallMs: () => beganMs }),
    ),
  );
}

async function openBridge(page: MountedPage, lab: Lab): Promise<void> {
  const { attachBridge } = await import('#lab/bridge');
  attachBridge(lab, ({ state, detail }) => {
    if (state !== 'connecting') page.notify(({ bridge }) => bridge(detail));
  });
}

export async function openLab(
  page: MountedPage,
  parameters: PageParameters,
  isStored: boolean,
  onCourse?: (classroom: Classroom) => void,
): Promise<Lab> {
  const lab = await buildLab(page, parameters, isStored, { lessons: lessonsOf(parameters, page, workers, onCourse) });
  window.lab = lab;
  page.list(() => import('#host/browser').then(({ storedClusters }) => storedClusters));
  page.attach(lab, idle);
  void Promise.all([idle, page.lacksOfflineCopy]).then(keepCode);
  const awaitIdle = (): void =>
    void ignoreFailure(lab.ready, 'the page reports a failed boot')
      .then(() => untilIdle(page))
      .then(onIdle);
  awaitIdle();
  // Start waiting again whenever the cluster is replaced, because a lesson can pause the first cluster before it's ready.
  void idle.then(lab.on('cluster', awaitIdle));
  // Prefetch the lessons, so that they're loaded before the learner opens one.
  if (!parameters.embed && parameters.panels.includes('lesson'))
    void ignoreFailure(
      Promise.all([lab.ready, idle]).then(() => lab.lessons.list()),
      'opening a lesson tries again, and reports the error',
    );
  if (parameters.bridge) openBridge(page, lab).catch((error: unknown) => page.notify(({ bridge }) => bridge(errorMessage(error))));
  return lab;
}
