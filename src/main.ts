/** Starts the page: paints it first, then builds the data centre of workers, and gives the lab to the page and to `window.lab`. */
import type { Ownership } from '#host/browser';
import type { ClusterSpec, Lab, LabOptions, LabStore, LessonOptions } from '#lab';
import {
  labParts,
  lessonParts,
  makeLab,
  onDevice,
  openStore,
  pageWorkers,
  realWallMs,
  storedSpec,
  preparedAddresses as prepared,
} from '#lab/browser';
import type { Course } from '#lessons';
import {
  FIRST_CLUSTER,
  mountPage,
  ownText,
  platformProgress,
  readParameters,
  loadFirstLanguage,
  loadFollowCourse,
  type PageParameters,
} from '#ui';
import { errorMessage, ignoreFailure } from '#stdlib';

declare global {
  interface Window {
    /** The lab of this page; there once its machines begin to boot. */
    lab: Lab;
  }
}

/** Where the learner's progress is kept. */
const storeOf = platformProgress() ?? onDevice;

const workers = pageWorkers();

/** The lessons, fetched when they are first asked for. */
function lessonsOf({ lesson, step, task, exam, embed, readonly }: PageParameters, page: Page): LessonOptions {
  let course: Course;
  const first: LessonOptions['first'] = {
    open({ lessons, practice }) {
      if (task) return practice.open(task.id, task.seed);
      return lesson === undefined ? lessons.list().then(() => course.exam.resume()) : lessons.open(lesson, step);
    },
    // A task that is on screen reports its own failure.
    onRefused: (error) => void ((task && course?.practice.present) || page.notify(errorMessage(error))),
  };
  return {
    async load(classroom) {
      const [{ Course }, { lessonLabs }] = await Promise.all([import('#lessons'), lessonParts(), loadFollowCourse()]);
      course = new Course({
        classroom,
        ownText,
        language: document.documentElement.lang,
        store: storeOf('tabernetes-progress'),
        quizStore: storeOf('tabernetes-quizzes'),
        taskStore: storeOf('tabernetes-tasks'),
        faultStore: storeOf('tabernetes-faults'),
        reviewStore: storeOf('tabernetes-review'),
        ...lessonLabs({ workers, prepared }, embed, storeOf('tabernetes-exams')),
      });
      await page.teach(course);
      return course;
    },
    ...(task || (exam && !readonly) || lesson !== undefined ? { first } : {}),
  };
}

async function buildLab(parameters: PageParameters, page: Page): Promise<Lab> {
  let store: LabStore | undefined;
  if (!parameters.ephemeral) {
    try {
      store = await openStore(parameters.cluster, (reason) => page.notify(reason));
    } catch (error) {
      page.storesNothing(error);
    }
  }
  return makeLab({
    workers,
    prepared,
    spec: { ...FIRST_CLUSTER, ...parameters.spec },
    cluster: parameters.cluster,
    storage: store ? 'indexeddb' : 'memory',
    rate: parameters.speed,
    lessons: lessonsOf(parameters, page),
    ...(store ? { store } : {}),
  });
}

/**
 * Clusters to compare are stored nowhere. They have one keeper of time and begin at one moment, so their clocks are equal. Neither is
 * a prepared cluster, because that would begin at another time than one that boots.
 */
async function openAside(specs: readonly Partial<ClusterSpec>[], from?: LabOptions['from']): Promise<readonly Lab[]> {
  const pool = await workers();
  const clock = await import('#host/browser').then(({ createSharedClock }) => createSharedClock(pool.connect('clock')));
  const beganMs = realWallMs();
  return Promise.all(
    specs.map((spec) => makeLab({ workers, spec, from, cluster: 'compared', storage: 'memory', clock, realWallMs: () => beganMs })),
  );
}

type Page = ReturnType<typeof mountPage>;

const requested = readParameters(location.search);
const target = document.getElementById('page');
if (!target) throw new Error('index.html has no element "page"');
const place = target;

async function openBridge(page: Page, lab: Lab): Promise<void> {
  const { attachBridge } = await import('#lab/bridge');
  attachBridge(lab, ({ state, detail }) => {
    if (state !== 'connecting') page.notify(({ bridge }) => bridge(detail));
  });
}

async function openLab(page: Page, parameters: PageParameters): Promise<Lab> {
  const lab = await buildLab(parameters, page);
  window.lab = lab;
  page.list(() => import('#host/browser').then(({ storedClusters }) => storedClusters));
  page.attach(lab);
  // The lessons are fetched before the learner asks for one.
  if (!parameters.embed && parameters.panels.includes('lesson'))
    void ignoreFailure(
      lab.ready.then(() => lessonParts()).then(({ whenQuiet }) => whenQuiet(() => lab.lessons.list())),
      'opening a lesson tries again, and reports the error',
    );
  if (parameters.bridge) openBridge(page, lab).catch((error: unknown) => page.notify(({ bridge }) => bridge(errorMessage(error))));
  return lab;
}

/** Opens the lab as the owner of its stored cluster; when another tab takes that over, the machines end and the page says so. */
async function openOwned(page: Page, parameters: PageParameters, ownership: Ownership): Promise<void> {
  const opening = openLab(page, parameters);
  ownership.onTakenOver(async () => {
    // A lab that could not be opened has nothing to close; the page has told of it.
    await opening.then(
      (lab) => lab.close(),
      () => undefined,
    );
    page.close();
    Reflect.deleteProperty(window, 'lab');
    offerToTakeOver(mountPage(place, parameters, openAside, storedSpec), parameters, ownership, 'moved');
  });
  const { storage } = await opening;
  if (!ownership.hasLocks && storage === 'indexeddb') page.notify(({ noLocks }) => noLocks);
}

function offerToTakeOver(page: Page, parameters: PageParameters, ownership: Ownership, why: 'open' | 'moved'): void {
  page.runsElsewhere({
    why,
    async takeOver() {
      await ownership.takeOver();
      page.runsElsewhere(undefined);
      begin(page, openOwned(page, parameters, ownership));
    },
  });
}

/** A cluster that is not kept belongs to its tab; a stored one to the tab that claims it. */
async function open(page: Page): Promise<void> {
  if (requested.ephemeral) return void (await openLab(page, requested));
  const parameters = { ...requested, cluster: await page.chooseCluster() };
  const { claimCluster } = await import('#host/browser').then(({ claimCluster }) => ({ claimCluster }));
  const ownership = await claimCluster(parameters.cluster);
  if (ownership.isOwner) await openOwned(page, parameters, ownership);
  else if (parameters.embed && (parameters.task || parameters.lesson !== undefined)) {
    // A lesson or task brings its own cluster, so a course page may hold several.
    await openLab(page, { ...parameters, ephemeral: true });
  } else offerToTakeOver(page, parameters, ownership, 'open');
}

function begin(page: Page, opening: Promise<void>): void {
  opening.catch((error: unknown) => page.fail(error));
}

// A page that the browser kept aside and brings back has lost its claim and its workers' connections.
addEventListener('pageshow', ({ persisted }) => {
  if (persisted) location.reload();
});
// Fetched side by side while the page is put together. Whoever needs one asks again, and tells if it cannot be had.
if (requested.start === 'auto') void Promise.allSettled([labParts(), prepared()]);
// Not awaited at the top: a language's texts import this file's chunk, and each would wait for the other.
void loadFirstLanguage(requested.language).then((unspoken) => {
  const page = mountPage(place, requested, openAside, storedSpec);
  if (unspoken) page.notify(unspoken);
  begin(
    page,
    page.started.then(() => open(page)),
  );
});
