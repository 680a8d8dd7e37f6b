/** Starts the lab. The page is painted first, and the cluster follows. */
import { endUnusedWorkers, installLoader, openCluster, pageElement, prefetchLab, reloadIfCached, showPage } from '#start';
import { eraseState, followErasing, loadFirstLanguage, mountErasedPage, readParameters } from '#ui';

async function main(): Promise<void> {
  installLoader();
  const parameters = readParameters(location.search);
  reloadIfCached();
  if (parameters.start === 'auto' && !eraseState()) prefetchLab(parameters);
  const languageError = await loadFirstLanguage(parameters.language);
  if (eraseState()) return mountErasedPage(pageElement());
  followErasing();
  const page = showPage(parameters);
  if (languageError) page.notify(languageError, () => loadFirstLanguage(parameters.language));
  await page.started;
  if (parameters.start !== 'auto') prefetchLab(parameters);
  await openCluster(page, parameters).catch(page.fail);
  await endUnusedWorkers();
}

// A language's texts import this file's chunk, so a top-level await would never end.
void main();
