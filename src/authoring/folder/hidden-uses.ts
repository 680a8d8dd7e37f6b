/**
 * Puts back the hidden files that the published course uses. It's stricter than named-files.ts: a path has to lead into what is hidden, so
 * `cat solution.md` doesn't publish the only file of that name.
 */
import { dirname, posix } from 'node:path';
import { decodePercent, matchesPathOrParent } from '#stdlib';
import { isDraft } from './content.ts';
import { BACKUP } from './hidden-files.ts';
import { targetsIn } from './link-paths.ts';
import { isKustomization, kustomizationWords, readWordsIn, scriptWords } from './named-files.ts';
import { foldersAbove, isMarkdown, isPage, pathInside, relativePath, textOf } from './paths.ts';
import { DRAFT, FOR_DRAFT, readAllowed, UNLISTED_FOLDER, type Hiding, type Scan } from './scan.ts';
import { matchesName } from './wildcards.ts';

const SCENARIO_FILE = /"(?:file|text|intro|finish|background|foreground|verify|courseData|code)"\s*:\s*"([^"\n]+)"/g;

/** A path or pattern in a published file. */
interface Use {
  readonly kind: 'command' | 'cd' | 'link' | 'scenario';
  readonly word: string;
  /** The full path of that file's folder. */
  readonly folder: string;
}

const isScenarioIndex = (path: string): boolean => posix.basename(path) === 'index.json';

function linkTargetsIn(text: string): string[] {
  const { links, urls, pictures } = targetsIn(text);
  // A URL may lead to the course's own repository.
  return [...links, ...urls, ...pictures]
    .map(decodePercent)
    .flatMap((target) => [target, `${target.replace(/\.html?$/, '')}.md`, `${target}/README.md`, `${target}/index.md`]);
}

/** Rendering a page is slow, so its links are read only if it mentions one of `stems`. */
function usesIn(scan: Scan, path: string, stems: readonly string[]): Use[] {
  const { source, hiding } = scan.files.get(path)!;
  const uses = (kind: Use['kind'], words: readonly string[]): Use[] =>
    words.map((word, at) => ({ kind: words[at - 1] === 'cd' ? 'cd' : kind, word: posix.normalize(word), folder: dirname(source) }));
  if (!isMarkdown(path) && !isScenarioIndex(path) && !isKustomization(path)) return uses('command', scriptWords(scan, path));
  const bytes = readAllowed(scan, path);
  if (!bytes) return [];
  if (isKustomization(path)) return uses('command', kustomizationWords(bytes));
  const text = textOf(bytes);
  if (isMarkdown(path)) {
    if (isDraft(text)) return [];
    const hasStem = stems.some((stem) => text.includes(stem) || source.includes(stem));
    return [...uses('command', readWordsIn(text)), ...uses('link', hasStem ? linkTargetsIn(text) : [])];
  }
  if (hiding && hiding.reason !== DRAFT) return [];
  const names = Array.from(text.matchAll(SCENARIO_FILE), ([, name]) => name!.replace(/\\+/g, '/'));
  return uses('scenario', [...names, ...names.map((name) => `assets/${name}`)]);
}

/** Whether `pattern` starts with the hidden file or folder, and leads to `path`. A command's folder or wildcard stands for no page. */
function leadsTo(pattern: string, path: string, { reason, top }: Hiding, { kind }: Use): boolean {
  if (kind === 'link') return pattern === path && (!isMarkdown(path) || reason === UNLISTED_FOLDER);
  if (pattern === path || kind === 'cd') return pattern === path;
  if (!`${pattern}/`.startsWith(`${top}/`)) return false;
  const isNamedByType = kind === 'scenario' || isMarkdown(pattern);
  if (isScenarioIndex(path) || (isMarkdown(path) && !isNamedByType)) return false;
  return matchesPathOrParent(pattern.split('/'), path.split('/'), matchesName);
}

/** Returns what a word means if it lacks the first folders of `top`, or if it starts with the course's URL or clone. */
function looseReadings(word: string, top: string): string[] {
  const parts = word.split('/');
  const at = parts.indexOf(posix.basename(top));
  if (at < 0) return [];
  const start = parts.slice(0, at + 1).join('/');
  const isSamePlace = `/${top}`.endsWith(`/${start}`) || start.endsWith(`/${top}`);
  return isSamePlace ? [posix.join(top, ...parts.slice(at + 1))] : [];
}

/** The folder whose hidden files are put back. */
interface Search {
  readonly scan: Scan;
  readonly root: string;
  /** Whether readers clone it to a place of their own. */
  readonly isMapped: boolean;
  /** The files and folders that aren't hidden. */
  readonly shown: ReadonlySet<string>;
  /** The hidden files, by the name of their `top`. */
  readonly byTopName: ReadonlyMap<string, readonly string[]>;
  /** The hidden folders that commands change to. */
  readonly entered: Set<string>;
}

function filesMeant(use: Use, { scan, root, isMapped, shown, byTopName, entered }: Search): string[] {
  const { kind, word, folder } = use;
  const from = (start: string): string => posix.join(start, word).replace(/\/$/, '');
  const isCommand = kind === 'command' || kind === 'cd';
  const own = from(relativePath(root, folder) || '.');
  const direct = isCommand || word.startsWith('/') ? [own, from('.')] : [own];
  const afterCd = isCommand ? Array.from(entered, from) : [];
  const isSettled = kind === 'scenario' || direct.some((each) => shown.has(each));
  function isMeant(path: string): boolean {
    const hiding = scan.hidden.get(path)?.hiding;
    if (!hiding) return false;
    // A scenario's commands see its assets in other folders, and the name of a backup is rare enough.
    if (hiding.reason === BACKUP && isCommand && posix.basename(word) === posix.basename(path)) return true;
    const loose = isSettled ? [] : looseReadings(from('.'), hiding.top);
    // A word that only ends in a hidden folder's name, such as `deployment/exam`, isn't enough.
    const specific = loose.filter((each) => isMapped || each !== hiding.top || each === path);
    const patterns = [...direct, ...specific, ...afterCd.flatMap((each) => looseReadings(each, hiding.top))];
    return patterns.some((pattern) => leadsTo(pattern, path, hiding, use));
  }
  const names = new Set([...direct, ...afterCd, word].flatMap((each) => each.split('/')));
  return [...names].flatMap((name) => byTopName.get(name) ?? []).filter(isMeant);
}

/** Returns the hidden files that an asset's pattern matches, if it matches no others. */
function onlyMatches({ kind, word, folder }: Use, { scan, root }: Search): string[] {
  const own = pathInside(root, folder);
  if (kind !== 'scenario' || own === undefined) return [];
  const pattern = posix.join(own, word).replace(/\/$/, '').split('/');
  const start = posix.join(own, word).replace(/[*?].*/s, '');
  const isMatch = (path: string): boolean => path.startsWith(start) && matchesPathOrParent(pattern, path.split('/'), matchesName);
  const hidden = [...scan.hidden.keys()].filter(isMatch);
  return hidden.length === 0 || [...scan.files.keys()].some(isMatch) ? [] : hidden;
}

function indexed<Item>(items: readonly Item[], keyOf: (item: Item) => string): Map<string, Item[]> {
  const index = new Map(items.map((item): [string, Item[]] => [keyOf(item), []]));
  for (const item of items) index.get(keyOf(item))!.push(item);
  return index;
}

/** Whether a hidden file stays out even if the published course uses it. */
function staysOut(scan: Scan, path: string): boolean {
  const { reason } = scan.hidden.get(path)!.hiding;
  return reason === FOR_DRAFT || (reason === DRAFT && (isPage(path) || isScenarioIndex(path)));
}

function restore(scan: Scan, path: string, isPreview: boolean, isShown = false): void {
  const { hiding, whyUnchosen, ...found } = scan.hidden.get(path)!;
  const file = isPreview ? { ...found, whyUnpublished: isShown ? whyUnchosen : hiding.reason } : found;
  scan.hidden.delete(path);
  scan.leftOut.delete(path);
  scan.files.set(path, isShown ? file : { ...file, hiding });
}

/** `course` is the scan of the course's own folder, if `scan` is another one. */
export function restoreUsed(scan: Scan, root: string, course?: Scan, isMapped = false, isPreview = false): void {
  if (scan.hidden.size === 0) return;
  const shown = new Set([...scan.files.keys()].flatMap((path) => [path, ...foldersAbove(path).slice(0, -1)]));
  const byTopName = indexed([...scan.hidden.keys()], (path) => posix.basename(scan.hidden.get(path)!.hiding.top));
  const search: Search = { scan, root, isMapped, shown, byTopName, entered: new Set() };
  // A link may lack the extension, and may encode what follows the name's first letters and digits.
  const stems = [...new Set(Array.from(byTopName.keys(), (name) => /^[\w-]*/.exec(name)![0]))];
  const read = new Set<string>();
  const queue: Use[] = [];
  function follow(owner: Scan, path: string): void {
    const { source } = owner.files.get(path)!;
    if (read.has(source)) return;
    read.add(source);
    for (const use of usesIn(owner, path, stems)) {
      if (use.kind === 'cd' && use.word.split('/').some((name) => byTopName.has(name))) search.entered.add(use.word);
      queue.push(use);
    }
  }
  const files = (course ? [course, scan] : [scan]).flatMap((owner) => Array.from(owner.files, ([path, file]) => ({ owner, path, file })));
  for (const { owner, path, file } of files) {
    const isStart = isMarkdown(path) || isScenarioIndex(path) || isKustomization(path);
    if (isStart && !file.whyOnlyIfUsed) follow(owner, path);
  }
  const byName = indexed(files, ({ path }) => posix.basename(path));
  for (const use of queue) {
    if (use.kind !== 'link') for (const { owner, path } of byName.get(posix.basename(use.word)) ?? []) follow(owner, path);
    const meant = filesMeant(use, search);
    for (const path of meant.length > 0 ? meant : onlyMatches(use, search)) {
      if (staysOut(scan, path) || (!isPreview && scan.hidden.get(path)!.whyUnchosen)) continue;
      const isShown = isMarkdown(path) && use.kind === 'link';
      restore(scan, path, isPreview, isShown);
      if (isShown || !isMarkdown(path) || use.kind === 'scenario') follow(scan, path);
    }
  }
}

/** Puts back the drafts and the pages beside unlisted scenarios, with their files, so that the author can preview and check them. */
export function restoreForPreview(scan: Scan, root: string, course?: Scan, isMapped = false): void {
  const previewed = [...scan.hidden].filter(([, { hiding }]) => [DRAFT, FOR_DRAFT, UNLISTED_FOLDER].includes(hiding.reason));
  for (const [path] of previewed) restore(scan, path, true);
  restoreUsed(scan, root, course, isMapped, true);
}
