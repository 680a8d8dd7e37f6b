/**
 * The Svelte UI. `mountPage` creates the stores and mounts app/page.svelte, and its caller attaches the lab once that has started.
 * Start with state/context.ts, which lists the stores. model/ has the pure logic, features/ the views, and components/ the shared widgets.
 */
import { mount, unmount } from 'svelte';
import type { HomeFile, Lab, LabOptions } from '#lab';
import type { ClusterSpec } from '#spec';
import { ignoreFailure } from '#stdlib';
import type { Course, ValueStore } from '#lessons';
import { addressTexts } from '#texts/en/address.ts';
import { labTexts } from '#texts/en/lab.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { balancerName } from '#diagnoses';
import { PANELS } from './app/shell/panels.ts';
import type { OpenExtraLabs, Views } from './state/context.ts';
import { loadLesson } from './app/shell/views.ts';
import Page from './app/page.svelte';
import { enableFormsInSandbox } from './app/shell/sandboxed-forms.ts';
import { chooseCluster, followShape, type StoredSpec } from './app/shell/requested-cluster.ts';
import { asCommands, linesToRun, type JoinedCluster, type LinesToRun } from './app/shell/lines-to-run.ts';
import { keepOffline } from './app/shell/offline.ts';
import { reloadIfPossible } from './components/reload.ts';
import type { PageParameters } from './state/parameters.ts';
import { LabView } from './state/lab/lab-view.svelte.ts';
import { Messages } from './state/lab/messages.svelte.ts';
import { RequestTrace } from './state/lab/request-trace.svelte.ts';
import { Preferences } from './state/preferences/preferences.svelte.ts';
import { Spotlight } from './state/spotlight.svelte.ts';
import { Startup, type Elsewhere } from './state/startup.svelte.ts';
import { StorageStatus, type LoadStoredClusters } from './state/storage-status.svelte.ts';
import { Terminals } from './state/terminals/terminals.svelte.ts';
import { Router } from './state/router/router.svelte.ts';
import { AddressBar } from './state/router/address-bar.svelte.ts';
import { needsOwnFile } from './state/offered.ts';
import { Layout } from './state/layout.svelte.ts';
import { Learning } from './state/learning.svelte.ts';
import { Workbench } from './state/workbench.svelte.ts';
import { Comparing } from './state/comparing.svelte.ts';
import { RecoveredFiles } from './state/device/recovered-files.svelte.ts';
import { Downloads } from './state/downloads/downloads.svelte.ts';
import { Pictures, type PictureSources } from './state/pictures.svelte.ts';
import { pageCourse } from './state/page-course.ts';
import { nameAttempt } from './state/place.ts';
import { removeTaint } from './state/remove-taint.ts';
export { platformProgress, platformStudent } from './state/device/platform-progress.ts';
export { reasonOf };
export type { FigureLab } from './app/figure/figure-run.svelte.ts';
export { clusterOfCourse, pageCourse, pageScenario, playsScenario } from './state/page-course.ts';
export { forgetChoice, keepChoice, keptText } from './state/preferences/kept-choices.ts';
export { eraseState, followErasing } from './state/device/erase.ts';
export { deviceProgress, localText, scoped } from './state/device/scope.ts';
export { loadFirstLanguage } from './state/preferences/first-language.ts';
export { newClusterSpec, readParameters, type PageParameters } from './state/parameters.ts';

/** Loads a teacher's own lesson from a URL on this site or a chosen file. Rejects with a user-facing message. */
export const ownText = async (id: string): Promise<string> => (await import('./features/course/teach/own-lessons.ts')).ownText(id);

export const mayFollowLink = async (title: string): Promise<boolean> =>
  (await import('./state/course/leave-task.ts')).confirmDiscard(title, true);

/** Loads the code for `MountedPage.teach`, which isn't needed for the first paint. */
export const loadFollowCourse = () => import('./state/course/follow-course.svelte.ts');

export const loadFigurePage = () => import('./app/figure/index.ts');

export async function mountErasedPage(target: HTMLElement): Promise<void> {
  const { default: ErasedPage } = await import('./app/erased-page.svelte');
  target.replaceChildren();
  mount(ErasedPage, { target });
}

export interface MountedPage {
  /** Resolves when the machines should start, according to the URL's `start` parameter. */
  readonly started: Promise<void>;
  /** Whether the user came back by a reload, Back or Forward to a URL that the page itself wrote. */
  readonly isReturning: boolean;
  readonly attemptName: string | undefined;
  /** Whether many pods have changed in the last few seconds. */
  isBusy(): boolean;
  /** The options that every lab on the page shares. */
  readonly labOptions: Pick<LabOptions, 'downloads' | 'requestFile' | 'dashboardUrl' | 'course'>;
  /** Resolves to the storage name of the URL's cluster. `running` is the spec of one that another frame runs but hasn't stored. */
  chooseCluster(running?: ClusterSpec): Promise<string>;
  /** Whether nothing was stored under the chosen name. */
  isClusterNew(): boolean;
  isLearning(): boolean;
  /**
   * Sets where the saved drawings of the map come from. The map shows one while its cluster resumes. With `isInFront`, it shows the drawing
   * of the learner's own cluster at once.
   */
  usePictures(sources: PictureSources, isInFront: boolean): void;
  /** Returns the map's current drawing, encoded for storage. */
  picture(): string | undefined;
  /** Connects the page to this lab, and applies the URL's `speed`, `paused` and `run`. Saving the offline copy starts after `idle`. */
  attach(lab: Lab, idle?: Promise<void>, joined?: JoinedCluster): void;
  /** Resolves if the page can't count on an offline copy, because the site has none or saving it fails. */
  readonly lacksOfflineCopy: Promise<void>;
  /** Lists the stored clusters in Settings. */
  list(stored: LoadStoredClusters): void;
  /** Connects the page to the lab's course, so that it shows the lessons and tasks that open. */
  teach(course: Course): Promise<void>;
  /** Adds files to Recovered files. */
  recover(files: readonly HomeFile[], origin: string): Promise<void>;
  /** Discards the shells and Undo steps of the learner's own cluster. Call it if that cluster was closed while a lesson was open. */
  forgetOwnCluster(): void;
  /** Shows why the lab couldn't be created. */
  fail(error: unknown): void;
  /** Shows a dismissible notice. Pass a function for a text that should follow the language. */
  notify(message: string | ((texts: ReturnType<typeof labTexts>) => string), retry?: () => unknown): void;
  /** Reports that the browser has denied storage, for both the cluster and the lessons. */
  storesNothing(error: unknown): void;
  /** Shows that another tab has the cluster, and offers to take it over. Pass undefined to clear that. */
  runsElsewhere(elsewhere: Elsewhere | undefined): void;
  /** Unmounts the page. The lab keeps running. */
  close(): void;
}

/** Replaces the content of `target` with the page, which shows a starting state until a lab is attached. */
export function mountPage(
  target: HTMLElement,
  requested: PageParameters,
  openLab?: OpenExtraLabs,
  storedSpec?: StoredSpec,
  valuesIn?: (database: string) => ValueStore,
): MountedPage {
  const lab = new LabView();
  const [layout, learning] = [new Layout(requested.embed, target.clientWidth, target.clientHeight), new Learning()];
  const router = new Router(requested, layout, learning);
  const addressBar = new AddressBar(router, PANELS);
  const [preferences, startup, storage] = [new Preferences(requested), new Startup(), new StorageStatus()];
  const terminals = new Terminals({ isKept: !requested.embed });
  const [trace, messages] = [new RequestTrace(lab.batched), createMessages(lab, requested, terminals)];
  const parameters = withChosenCluster(requested, startup);
  let isFresh = false;
  const started = untilStart(parameters, startup);
  for (const at of requested.notices.keys()) lab.notify(() => requested.notices[at] ?? '');
  const ends = [addressBar.follow(parameters.embed)];
  enableFormsInSandbox();
  target.replaceChildren();
  const views = {
    lab,
    router,
    addressBar,
    layout,
    learning,
    workbench: new Workbench(),
    comparing: new Comparing(),
    preferences,
    startup,
    storage,
    recovered: new RecoveredFiles(valuesIn?.('tabernetes-files')),
    commandSnapshots: valuesIn?.('tabernetes-commands'),
    downloads: new Downloads(valuesIn?.('tabernetes-downloads'), (message) => lab.notify(message)),
    trace,
    spotlight: new Spotlight(lab, trace, parameters.embed),
    messages,
    terminals,
    parameters,
    panels: PANELS,
    ...(openLab && { openLab }),
  };
  const pictures = new Pictures(views);
  const component = mount(Page, { target, props: { views } });
  if (parent !== window) ends.push(joinParent(views), observeVisibility(target, lab));
  return {
    started,
    lacksOfflineCopy: storage.lacksOfflineCopy,
    isReturning: addressBar.isReturning,
    attemptName: nameAttempt(views),
    isBusy: () => lab.pace.isBusy,
    labOptions: { ...fileSourcesOf(views), dashboardUrl, course: pageCourse() },
    isClusterNew: () => isFresh,
    isLearning: () => learning.session !== undefined,
    async chooseCluster(running) {
      if (!storedSpec || parameters.ephemeral) return parameters.cluster;
      const chosen = await chooseCluster(views, storedSpec, running);
      isFresh = chosen.isFresh;
      startup.chooseCluster(chosen.name);
      return chosen.name;
    },
    usePictures: (sources, isInFront) => pictures.open(sources, isInFront),
    picture: () => pictures.encode(),
    attach(attached, idle, joined) {
      ends.push(
        pictures.attach(attached),
        storage.attach(attached),
        attached.on('show', ({ view, url = '' }) => (view === 'browser' ? router.browse(url) : router.go(view))),
        trace.attach(attached, () => balancerName(lab.machines.values())),
        messages.attach(attached, () => lab.apiPath),
      );
      lab.notes.isReadOnly = joined !== undefined;
      lab.attach(attached);
      // If Back leads to a lesson or task before the course has loaded, reload the page to open it.
      if (!learning.course) addressBar.onVisit(() => void (/[?&](lesson|task)=/.test(location.search) && reloadIfPossible()));
      if (idle) ends.push(keepOffline(views, idle));
      if (storedSpec && !storage.isInMemory) ends.push(followShape(attached, views, storedSpec));
      void applyWhenReady(attached, views, linesToRun(views, isFresh, joined), !joined && (isFresh || storage.isInMemory));
    },
    list: (stored) => storage.offerClusters(stored),
    async teach(course) {
      if (parameters.panels.includes('lesson') && !parameters.task) void ignoreFailure(loadLesson(), 'opening a lesson reports it');
      ends.push((await loadFollowCourse()).followCourse(course, views));
    },
    recover: (found, origin) => views.recovered.add(found, origin),
    forgetOwnCluster() {
      terminals.forgetOwn();
      lab.undo.loaded?.forgetOwn();
    },
    fail(error) {
      lab.boot.fail(error);
      lab.picture.compare();
    },
    notify: (message, retry) => lab.notify(typeof message === 'string' ? message : () => message(labTexts()), 'plain', retry),
    storesNothing: (error) => storage.reportOpenError(error),
    runsElsewhere(elsewhere) {
      // The cluster no longer counts as new, because the user may have worked on it in the other tab.
      isFresh = false;
      startup.reportElsewhere(elsewhere);
    },
    close() {
      lab.detach();
      for (const end of ends) end();
      void unmount(component);
    },
  };
}

/**
 * Resolves when the cluster should start. An embed that can't read its lesson or task waits at its placeholder, which shows the error and
 * offers Retry.
 */
async function untilStart({ start, embed, task, lesson }: PageParameters, startup: Startup): Promise<void> {
  if (start !== 'auto') return startup.waitForStart();
  const id = task?.id ?? lesson;
  if (embed && id && needsOwnFile(id)) await ownText(id).catch(() => startup.waitForStart());
}

function withChosenCluster(requested: PageParameters, startup: Startup): PageParameters {
  return {
    ...requested,
    get cluster() {
      return startup.cluster ?? requested.cluster;
    },
  };
}

function createMessages(lab: LabView, { panels }: PageParameters, terminals: Terminals): Messages {
  const messages = new Messages(lab.batched, lab.everySecond);
  messages.isCrowded = () => lab.pace.isCrowded;
  messages.isOnlyVisiting = () => lab.lab?.visitors.isOn === true && !terminals.pending.some(({ running }) => running?.length);
  messages.isWanted = () => panels.includes('map') && lab.phase !== 'booting';
  messages.isCalm = () => lab.clock.status.rate === 1 && lab.faults.length === 0;
  return messages;
}

/** The dashboard's URL. It's undefined in a frame, which has no address that the learner could open. */
const dashboardUrl = (): string | undefined => (parent === window ? new URL('#dashboard', location.href).href : undefined);

function fileSourcesOf({ downloads }: Views): MountedPage['labOptions'] {
  const load = () => import('./features/workbench/downloads/file-sources.ts');
  return {
    downloads: async (url) => (await load()).findFile(downloads, url),
    requestFile: async (file, signal) => (await load()).requestFile(downloads, file, signal),
  };
}

/** Applies the URL's `untainted`, `speed`, `paused` and `run` once the cluster is ready, because a paused boot would never finish. */
async function applyWhenReady(lab: Lab, views: Views, lines: LinesToRun, isNew: boolean): Promise<void> {
  const { lab: view, learning, terminals, parameters } = views;
  const isReady = await lab.ready.then(
    () => true,
    () => false,
  );
  // Stop after a failed boot, which the page already reports.
  if (!isReady) return;
  // Wait until the lesson or task is prepared, because it controls the clock until then.
  if (parameters.lesson !== undefined) await ignoreFailure(lab.lessons.state(), 'the lesson reports a failed setup');
  if (parameters.task) await learning.course?.practice.settled;
  try {
    if (parameters.untainted && isNew && !learning.session) await removeTaint(lab);
    if (parameters.paused) await lab.time.setRate(0);
    // Apply `speed` only for a lesson or task, whose setup has just ended. Any other lab started at that speed, and the user may have
    // changed it since.
    else if ((parameters.task || parameters.lesson !== undefined) && parameters.speed !== lab.time.rate)
      await lab.time.setRate(parameters.speed);
    const allowed = await lines();
    if (parameters.panels.includes('terminal')) terminals.queue(allowed);
    else for (const line of asCommands(allowed)) await lab.run(line);
  } catch (error) {
    view.notify(() => addressTexts().notDone(reasonOf(error)), 'bad');
  }
}

/** Tracks whether the frame is in view on its host page. Returns a function that stops it. */
function observeVisibility(target: HTMLElement, { pace }: LabView): () => void {
  const observer = new IntersectionObserver((entries) => (pace.isInView = entries.at(-1)!.isIntersecting));
  observer.observe(target);
  return () => observer.disconnect();
}

/** Loads and starts the connection to the host page. Returns a function that disconnects. */
function joinParent(views: Views): () => void {
  const serving = views.lab.notices
    .untilLoaded(() => import('./app/embed/serve-parent.svelte.ts'))
    .then(({ serveParent }) => serveParent(views));
  serving.catch((error: unknown) => views.lab.notify(reasonOf(error), 'bad'));
  return () => void serving.then((end) => end());
}
