/**
 * Takes what an author hid out of a scan: scenarios that structure.json doesn't list, drafts, editors' backups and archives of
 * the lab's results. hidden-uses.ts puts back those that the published course uses.
 */
import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import { join, posix } from 'node:path';
import { frontMatterOf } from '../pages/front-matter.ts';
import { isDraft, kindOf, originalOf } from './content.ts';
import { draftIndexesIn } from './drafts.ts';
import { whyFileGenerated } from './generated.ts';
import { ANSWERS, matcherOf } from './home.ts';
import { foldersAbove, isMarkdown, isPage, pathInside, textOf } from './paths.ts';
import {
  DRAFT,
  FILE_BYTES_MAX,
  leaveOut,
  UNLISTED_FOLDER,
  UNLISTED_SCENARIO,
  type FoundFile,
  type Hiding,
  type Scan,
  type ScenarioFolders,
} from './scan.ts';
import { hasResultsInside, isZip } from './secrets.ts';

export const BACKUP = 'backup file';
const RESULTS_ARCHIVE = 'archive with results or a cluster that the lab saved';

const BACKUP_NAMES = [
  // Vim, Emacs, nano and Office
  /~$|^#.+#$|\.sw[nop]$|\.save(\.\d+)?$|^~\$/,
  // Other editors, sed, patch and merge tools
  /\.(bak\d*|bkp|orig|rej)$|\.bak\.\w+$|\.\w+\.(old|tmp)$|___jb_(old|tmp)___$/i,
  // git mergetool
  /[._](BACKUP|BASE|LOCAL|REMOTE)[._]\d+(\.\w+)?$/,
];
/** Jekyll reads YAML 1.1, in which these words are false too. */
const UNPUBLISHED = /^["']?published["']? *: *(false|no|off)\s*(#|$)/im;

export interface HidingRules {
  readonly scenarioFolders: ScenarioFolders;
  /** The patterns of `files.include`, relative to `filesFolder`. */
  readonly include: readonly string[];
  readonly filesFolder: string;
  /** The full paths of the entries of `pages` in course.yaml. */
  readonly pages: readonly string[];
}

const isBackup = (path: string): boolean => BACKUP_NAMES.some((pattern) => pattern.test(posix.basename(path)));

function startOf(source: string): Buffer {
  const start = Buffer.alloc(4);
  const descriptor = openSync(source, 'r');
  try {
    readSync(descriptor, start);
    return start;
  } finally {
    closeSync(descriptor);
  }
}

function whyContentHidden(path: string, { source, sizeBytes }: FoundFile): string | undefined {
  if (sizeBytes > FILE_BYTES_MAX) return undefined;
  if (isBackup(path) && /\.md\b/i.test(path) && kindOf(textOf(readFileSync(source)))) return ANSWERS;
  if (isPage(path)) {
    const text = textOf(readFileSync(source));
    return isDraft(text) || UNPUBLISHED.test(frontMatterOf(text)) ? DRAFT : undefined;
  }
  if (!isZip(startOf(source))) return undefined;
  const bytes = readFileSync(source);
  return !whyFileGenerated(path, bytes) && hasResultsInside(bytes) ? RESULTS_ARCHIVE : undefined;
}

/** The scan's own folder never counts as hidden, because the author named it. */
function hidingByPath(root: string, path: string, scenarioFolders: ScenarioFolders, draftFolders: ReadonlySet<string>): Hiding | undefined {
  if (isBackup(path)) return { reason: BACKUP, top: path };
  const above = foldersAbove(path).slice(0, -1);
  let unlisted: Hiding | undefined;
  for (const folder of above.filter((each) => scenarioFolders.has(join(root, each)))) {
    const reason = scenarioFolders.get(join(root, folder));
    if (reason === undefined) break;
    unlisted = { reason: unlisted?.reason ?? reason, top: folder };
  }
  const drafts = above.find((folder) => posix.basename(folder) === '_drafts' || draftFolders.has(folder));
  return unlisted ?? (drafts === undefined ? undefined : { reason: DRAFT, top: drafts });
}

function hidingOf(
  root: string,
  path: string,
  file: FoundFile,
  byContent: string | undefined,
  scenarioFolders: ScenarioFolders,
  draftFolders: ReadonlySet<string>,
): Hiding | undefined {
  const byPath = hidingByPath(root, path, scenarioFolders, draftFolders);
  if (byContent && (!byPath || byContent !== DRAFT)) return { reason: byContent, top: path };
  const target = pathInside(root, file.source) ?? path;
  if (byPath || target === path) return byPath;
  // A symbolic link is hidden with its target, unless it's among the scenarios that are shown.
  const ofTarget = hidingByPath(root, target, scenarioFolders, draftFolders);
  const isAmongShown = foldersAbove(path).some((folder) => folder !== '.' && scenarioFolders.has(join(root, folder)));
  if (!ofTarget || (isAmongShown && ofTarget.reason !== BACKUP && ofTarget.reason !== DRAFT)) return undefined;
  return { reason: ofTarget.reason, top: path };
}

/** Whether course.yaml asks for a hidden file. A pattern has to name what is hidden, so `labs` or `*.md` doesn't publish a draft. */
export function isAskedFor(full: string, { reason, top }: Hiding, { include, filesFolder, pages }: HidingRules): boolean {
  const isPage = reason === UNLISTED_FOLDER && isMarkdown(full);
  if (isPage && pages.some((entry) => pathInside(entry, full) !== undefined)) return true;
  const naming = include.filter((pattern) => pattern.split('/').includes(posix.basename(top)) || isBackup(pattern));
  const inFiles = pathInside(filesFolder, full);
  return naming.length > 0 && inFiles !== undefined && matcherOf(naming)(inFiles);
}

/** Whether a file translates a lesson or task, which then decides whether both are hidden. */
function translatesContent({ files }: Scan, path: string): boolean {
  const original = originalOf(path) === path ? undefined : files.get(originalOf(path));
  return original !== undefined && original.sizeBytes <= FILE_BYTES_MAX && kindOf(textOf(readFileSync(original.source))) !== undefined;
}

export function dropHidden(scan: Scan, root: string, rules: HidingRules): void {
  const found = [...scan.files].map(([path, file]) => {
    const deciding = translatesContent(scan, path) ? originalOf(path) : path;
    return { path, file, deciding, isListed: file.isListed || scan.files.get(deciding)!.isListed };
  });
  const byContent = new Map(found.map(({ path, file }) => [path, whyContentHidden(path, file)]));
  const draftIndexes = draftIndexesIn(scan, (path) => byContent.get(path) === DRAFT);
  for (const path of draftIndexes) byContent.set(path, DRAFT);
  const draftFolders = new Set(draftIndexes.map((path) => posix.dirname(path)));
  const hidings = new Map(
    found.map(({ path, file }) => [path, hidingOf(root, path, file, byContent.get(path), rules.scenarioFolders, draftFolders)]),
  );
  for (const { path, file, deciding, isListed } of found) {
    const ofOriginal = byContent.get(originalOf(path)) === DRAFT ? { reason: DRAFT, top: path } : undefined;
    const hiding = hidings.get(deciding) ?? hidings.get(path) ?? ofOriginal;
    if (!hiding) continue;
    // A draft may be listed under `content` already.
    const isKept = (isListed && hiding.reason !== DRAFT) || isAskedFor(join(root, deciding), hiding, rules);
    if (!isKept) {
      leaveOut(scan, path, hiding.reason);
      scan.hidden.set(path, { ...file, hiding });
    } else if (hiding.reason === UNLISTED_SCENARIO) scan.files.set(path, { ...file, hiding });
  }
}
