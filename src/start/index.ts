/** These are the steps of `main.ts`. They connect the page to the lab, and let only one tab run a stored cluster. */
import type { Ownership } from '#host/browser';
import { labParts, storedSpec, preparedAddresses as prepared } from '#lab/browser';
import { mountPage, type PageParameters, type MountedPage } from '#ui';
import { openAside, openLab } from './open-lab.ts';

/** Whoever needs one of these files asks again, and reports a failure. */
export const prefetchLab = (): void => void Promise.allSettled([labParts(), prepared()]);

/** A page from the back/forward cache has lost its claim on the cluster, and its connections to the workers. */
export function reloadIfCached(): void {
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}

export function showPage(parameters: PageParameters): MountedPage {
  const target = document.getElementById('page');
  if (!target) throw new Error('index.html has no element "page"');
  return mountPage(target, parameters, openAside, storedSpec);
}

/** Opens the lab as the owner of its stored cluster; when another tab takes that over, the machines end and the page says so. */
async function openOwned(page: MountedPage, parameters: PageParameters, ownership: Ownership): Promise<void> {
  const opening = openLab(page, parameters);
  ownership.onTakenOver(async () => {
    // A lab that could not be opened has nothing to close; the page has told of it.
    await opening.then(
      (lab) => lab.close(),
      () => undefined,
    );
    page.close();
    Reflect.deleteProperty(window, 'lab');
    offerToTakeOver(showPage(parameters), parameters, ownership, 'moved');
  });
  const { storage } = await opening;
  if (!ownership.hasLocks && storage === 'indexeddb') page.notify(({ noLocks }) => noLocks);
}

function offerToTakeOver(page: MountedPage, parameters: PageParameters, ownership: Ownership, why: 'open' | 'moved'): void {
  page.runsElsewhere({
    why,
    async takeOver() {
      await ownership.takeOver();
      page.runsElsewhere(undefined);
      openOwned(page, parameters, ownership).catch(page.fail);
    },
  });
}

/** A cluster that is not kept belongs to its tab; a stored one to the tab that claims it. */
export async function openCluster(page: MountedPage, requested: PageParameters): Promise<void> {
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
