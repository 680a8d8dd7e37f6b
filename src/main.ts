/** Starts the lab. The page is painted first, and the cluster follows. */
import {
  endUnusedWorkers,
  installLoader,
  openCluster,
  pageElement,
  prefetchLab,
  reloadIfCached,
  restoreFrameQuery,
  showFigure,
  showPage,
} from '#start';
import { eraseState, followErasing, loadFirstLanguage, mountErasedPage, readParameters } from '#ui';

async function main(): Promise<void> {
  if (restoreFrameQuery()) return;
  installLoader();
  const parameters = readParameters(location.search);
  reloadIfCached();
  const { figure } = parameters;
  if (parameters.start === 'auto' && figure === undefined && !eraseState()) prefetchLab(parameters);
  const languageError = await loadFirstLanguage(parameters.language);
  if (figure !== undefined) return showFigure(figure, parameters);
  if (eraseState()) return mountErasedPage(pageElement());
  followErasing();
  const page = showPage(parameters);
  if (languageError) page.notify(languageError, () => loadFirstLanguage(parameters.language));
  await page.started;
  if (parameters.start !== 'auto') prefetchLab(parameters);
  await openCluster(page, parameters).catch(page.fail);
  await endUnusedWorkers();
}

// Don't use a top-level await. The language chunks import this chunk, so waiting for one of them here would deadlock.
void main();
