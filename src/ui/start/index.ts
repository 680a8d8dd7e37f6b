/**
 * The startup steps that `main.ts` calls. They connect the page to the lab, and let only one tab run a stored cluster.
 * Start with `openCluster` below, then open-lab.ts.
 */
import type { Ownership } from '#host/browser';
import { preparedPicture, storedSpec } from '#lab/browser';
import { loadFigurePage, mountPage, playsScenario, readParameters, scoped, type PageParameters, type MountedPage } from '#ui';
import type { Classroom, Lab } from '#lab';
import { ignoreFailure } from '#stdlib';
import { buildLab, endUnusedWorkers, openComparisonLabs, openLab, prefetchLab } from './open-lab.ts';
import { claim, valuesIn } from './browser-storage.ts';

export { installLoader } from '#lab/browser';
export { restoreFrameQuery } from '#embedding';
export { endUnusedWorkers, prefetchLab } from './open-lab.ts';

export async function showFigure(name: string, parameters: PageParameters): Promise<void> {
  const { mountFigure } = await loadFigurePage();
  await mountFigure(pageElement(), name, parameters, {
    preparedPicture,
    async open(spec, isOwn) {
      prefetchLab(parameters);
      return (await import('./figure-lab.ts')).openFigureLab(spec, isOwn);
    },
  });
}

/** Reloads a page that returns from the back/forward cache, because it has lost its lock on the cluster and its workers' connections. */
export function reloadIfCached(): void {
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}

export function pageElement(): HTMLElement {
  const target = document.getElementById('page');
  if (!target) throw new Error('index.html has no element "page"');
  return target;
}

export function showPage(parameters: PageParameters): MountedPage {
  const page: MountedPage = mountPage(
    pageElement(),
    parameters,
    (specs, from) => openComparisonLabs(page, specs, from),
    storedSpec,
    (database) => valuesIn(scoped(database)),
  );
  return page;
}

/**
 * Opens a stored cluster. If another tab takes it over, this page stops and offers to take it back.
 *
 * The exception is an open lesson or task, which keeps running because it has its own cluster. When the lesson or task is closed, this tab
 * gets the stored cluster back if it's free, or else a temporary one.
 */
async function openClaimed(page: MountedPage, parameters: PageParameters, ownership: Ownership, show: typeof showPage): Promise<void> {
  let classroom: Classroom | undefined;
  const { isOwner } = ownership;
  const opening = openLab(page, parameters, isOwner, (loaded) => (classroom = loaded));
  const notifyTemporaryCluster = (): void => page.notify(({ ownIsElsewhere }) => ownIsElsewhere);

  async function reopen(): Promise<Lab> {
    await ownership.takeIfUnused();
    if (!ownership.isOwner) notifyTemporaryCluster();
    return buildLab(page, parameters, ownership.isOwner);
  }

  async function handleTakeover(): Promise<void> {
    const lab = await ignoreFailure(opening, 'the page has reported it');
    if (classroom?.giveUpOwn(reopen)) return page.forgetOwnCluster();
    lab?.close();
    page.close();
    Reflect.deleteProperty(window, 'lab');
    // Read the URL again, because the learner has left the lesson or task that the page began with.
    const current = { ...readParameters(location.search), cluster: parameters.cluster };
    offerToTakeOver(show(current), current, ownership, 'moved', show);
  }

  ownership.onTakenOver(handleTakeover, async () => (await classroom?.isOwnUnused()) === true);
  const { storage } = await opening;
  if (!isOwner && !classroom?.giveUpOwn(reopen)) notifyTemporaryCluster();
  if (!ownership.hasLocks && storage === 'indexeddb') page.notify(({ noLocks }) => noLocks);
}

function offerToTakeOver(
  page: MountedPage,
  parameters: PageParameters,
  ownership: Ownership,
  why: 'open' | 'moved',
  show: typeof showPage,
): void {
  page.runsElsewhere({
    why,
    async takeOver() {
      await ownership.takeOver();
      page.runsElsewhere(undefined);
      openClaimed(page, parameters, ownership, show).catch(page.fail);
    },
  });
}

const opensLessonTaskOrExam = ({ task, lesson, exam, readonly }: PageParameters): boolean =>
  task !== undefined || lesson !== undefined || (exam && !readonly);

/** Opens a stored cluster only after trying to claim it. A scenario needs none, because it's kept as an attempt. */
async function runCluster(page: MountedPage, parameters: PageParameters, show: typeof showPage): Promise<void> {
  if (parameters.ephemeral || playsScenario()) return void (await openLab(page, parameters, false));
  const ownership = await claim(parameters.cluster);
  // Release the cluster when this page enters the back/forward cache, so that the next page can open it. This page reloads if it returns.
  addEventListener('pagehide', ({ persisted }) => persisted && void ownership.release());
  if (!opensLessonTaskOrExam(parameters)) await ownership.takeIfUnused();
  if (ownership.isOwner || opensLessonTaskOrExam(parameters)) await openClaimed(page, parameters, ownership, show);
  else offerToTakeOver(page, parameters, ownership, 'open', show);
}

/** Opens the page's cluster. A frame shares one with its sibling frames, unless it needs its own lab for lessons or the bridge. */
export async function openCluster(page: MountedPage, requested: PageParameters): Promise<void> {
  const { embed, panels, bridge } = requested;
  if (parent === window || opensLessonTaskOrExam(requested) || bridge || (!embed && panels.includes('lesson')))
    return runCluster(page, { ...requested, cluster: await page.chooseCluster() }, showPage);
  const { openInFrame } = await import('./frames/index.ts');
  await openInFrame(page, requested, { showPage, runCluster, endUnusedWorkers });
}
