/** Finds what a draft takes with it: the folder of an index page or a scenario, and the files that nothing else uses. */
import { posix } from 'node:path';
import { scenarioPartsIn } from '../scenarios/find-scenarios.ts';
import { isIndex, isPage } from './paths.ts';
import { DRAFT, type Scan } from './scan.ts';
import type { Use, Uses } from './uses.ts';

/** Returns the index pages and scenarios that are drafts. `isDraftPage` says whether a page's own front matter makes it one. */
export function draftIndexesIn(scan: Scan, isDraftPage: (path: string) => boolean): string[] {
  const indexes = Map.groupBy([...scan.files.keys()].filter(isIndex), (path) => posix.dirname(path));
  // An index.md wins over a README.md beside it.
  const pages = Array.from(indexes.values(), (paths) => paths.find((path) => !/readme\.\w+$/i.test(path)) ?? paths[0]!);
  const scenarios = [...scenarioPartsIn(scan)].filter(([, { isDraft, texts }]) => isDraft || texts.some(isDraftPage));
  return [...pages.filter(isDraftPage), ...scenarios.map(([path]) => path)];
}

/** Returns the files of `all` that drafts use, and that no published file does. A page that a draft links to is a page of its own. */
export function usedOnlyByDrafts(all: Scan, uses: Uses, isChosen: (path: string) => boolean): Set<string> {
  const paths = [...all.files.keys()];
  const drafts = paths.filter((path) => all.files.get(path)!.hiding?.reason === DRAFT);
  if (drafts.length === 0) return new Set();
  const isOwned = ({ path, kind }: Use): boolean =>
    !all.files.get(path)!.isListed &&
    !/(^|\/)structure\.json$/.test(path) &&
    !uses.scenarios.has(path) &&
    (kind === 'part' || !isPage(path));
  const ofDrafts = uses.reach(drafts, isOwned, true);
  const isShown = (path: string): boolean => !all.files.get(path)!.hiding;
  const others = paths.filter((path) => !ofDrafts.has(path) && isShown(path) && isChosen(path));
  const ofOthers = uses.reach(others, ({ path }) => isShown(path) && (isChosen(path) || !isPage(path)), true);
  return new Set([...ofDrafts].filter((path) => isShown(path) && !ofOthers.has(path)));
}
