/** Finds the files that a course uses: those that its commands, kustomizations and scenarios name, and the scripts among them. */
import { dirname, posix } from 'node:path';
import { readPage } from '../check/pages/page.ts';
import { frontMatterOf } from '../pages/front-matter.ts';
import { codeInMarkdown } from '../pages/markdown/find-code.ts';
import { isDraft, kindOf } from './content.ts';
import { matcherOf } from './home.ts';
import { isMedia, linksIn } from './media.ts';
import { foldersAbove, isMarkdown, isScript, pathInside, textOf } from './paths.ts';
import { leaveOut, readAllowed, type Scan } from './scan.ts';

const SCRIPT_BYTES_MAX = 1024 ** 2;
const SCENARIO_FILE = /"(?:file|background|foreground|verify|courseData|code)"\s*:\s*"([^"\n]+)"/g;

/** The words of one file that may be paths. */
export interface Mentions {
  readonly words: readonly string[];
  /** The full path of the file's folder. */
  readonly folder: string;
  /** Whether they count only for files that Git tracks. */
  readonly isOnlyTracked?: boolean;
}

export function commandsIn(text: string): string[] {
  const shown = readPage(text).blocks.flatMap(({ commands }) => commands.map((command) => command.text));
  if (!kindOf(text)) return shown;
  const played = codeInMarkdown(text).filter(({ info = '' }) => /^(solution|trick|setup|checks)\b/.test(info));
  // The front matter has the setup's commands.
  return [...shown, ...[frontMatterOf(text), ...played.map((code) => code.text)].flatMap((block) => block.split('\n'))];
}

/** Splits a line into its commands, without what `kubectl exec` and its like run in a container. */
export const localCommandsIn = (line: string): string[] =>
  line
    .replaceAll('\\\n', ' ')
    .replace(/ -- (?:'[^']*'|"[^"]*"|[^;&|<'"\n])*/g, ' ')
    .split(/[;&|\n]|\$\(/);

/** Returns a command without what only lists, removes or writes files. */
export const readingPartOf = (command: string): string => command.replace(/^\s*(ls|rm|touch|mkdir) .*|>>? *\S+/g, '');

/** Returns the words that may be paths. A plain word, as in `kubectl get secret credentials`, counts only where a file is expected. */
export function pathsIn(command: string): string[] {
  const quoted = Array.from(command.matchAll(/"([^"\n]*)"|'([^'\n]*)'/g), ([, double, single]) => double ?? single!);
  const words = command.replace(/\$\{\w+:-([^}]{0,200})\}/g, '$1').split(/[\s"'`=@,;&|<>()[\]]+/);
  const readsFiles = /^[\s'"-]*(cd|cat|cp|less|head|tail|source|\.|base64|vim?|nano) /.test(command);
  const inFolders = Array.from(command.matchAll(/--from-file[= ]([\w./-]+)/g), ([, folder]) => `${folder}/*`);
  const followsFlag = (at: number): boolean => words.slice(Math.max(0, at - 2), at).some((word) => /^(-f|--[a-z-]*file)$/.test(word));
  return [
    ...inFolders,
    ...quoted.filter((text) => text.includes(' ')),
    ...words.filter((word, at) => readsFiles || /[./]/.test(word) || followsFlag(at)),
  ]
    .filter(Boolean)
    .map((word) => posix.normalize(word.replace(/^(~|\$\{?\w+\}?)\//, '')));
}

/** Returns the files that a word means. `namesakes` have its base name, and `folders` are where its page's commands may run. */
function filesMeant(word: string, namesakes: readonly string[], folders: readonly string[]): readonly string[] {
  const exact = namesakes.filter((path) => folders.some((folder) => posix.join(folder, word) === path));
  if (exact.length > 0 || /^\/|^\.\w/.test(word)) return exact;
  // The reader may be in a subfolder, or the path may start with the course's URL or clone.
  const loose = namesakes.filter((path) => path.endsWith(`/${word}`) || (word.endsWith(`/${path}`) && !/\/\.\w/.test(word)));
  return loose.length === 1 ? loose : [];
}

const wordsOf = (commands: readonly string[]): string[] => commands.flatMap(localCommandsIn).flatMap(pathsIn);
export const withoutComments = (text: string): string => text.replace(/(?<!\S)#.*/g, '');

export const isKustomization = (path: string): boolean => /(^|\/)(kustomization\.ya?ml|Kustomization)$/.test(path);
export const kustomizationWords = (bytes: Buffer): string[] => pathsIn(withoutComments(textOf(bytes)));
const commandWordsIn = (markdown: string): string[] => wordsOf(commandsIn(markdown));

export const readWordsIn = (markdown: string): string[] =>
  commandsIn(markdown).flatMap(localCommandsIn).map(readingPartOf).flatMap(pathsIn);

/** Returns what the pages, lessons, tasks, kustomizations and scenarios of a scan name. */
export function mentionsIn(scan: Scan): Mentions[] {
  return [...scan.files].flatMap(([path, { source, whyOnlyIfUsed }]): Mentions[] => {
    const isRead = isMarkdown(path) || isKustomization(path) || /(^|\/)(Chart\.yaml|index\.json)$/.test(path);
    const bytes = isRead && !whyOnlyIfUsed && readAllowed(scan, path);
    if (!bytes) return [];
    const folder = dirname(source);
    if (path.endsWith('Chart.yaml')) return [{ words: ['./.helmignore'], folder, isOnlyTracked: true }];
    const text = textOf(bytes);
    if (path.endsWith('index.json')) {
      const names = Array.from(text.matchAll(SCENARIO_FILE), ([, name]) => name!).filter((name) => !isMarkdown(name));
      return [{ words: names.flatMap((name) => [`/${name}`, `/assets/${name}`]), folder, isOnlyTracked: true }];
    }
    if (!isMarkdown(path)) return [{ words: kustomizationWords(bytes), folder }];
    if (isDraft(text)) return [];
    const pictures = linksIn(text).filter(({ target }) => isMedia(target));
    return [
      { words: commandWordsIn(text), folder },
      { words: pictures.map(({ target }) => target), folder, isOnlyTracked: true },
    ];
  });
}

/** Returns the files that a pattern such as `config/*.env` names. A bare `*` names none. */
function filesMatching(word: string, paths: readonly string[], folders: readonly string[]): string[] {
  if (!/^\w[\w./-]*\*[\w.-]*$|^\*\.\w+$/.test(word)) return [];
  return [...new Set(folders)].flatMap((folder) => {
    const pattern = posix.join(folder, word);
    return paths.filter((path) => posix.dirname(path) === posix.dirname(pattern)).filter(matcherOf([pattern]));
  });
}

/** Returns a script's commands. A file without an extension may be sourced. */
export function scriptText(scan: Scan, path: string): string | undefined {
  const { sizeBytes } = scan.files.get(path)!;
  const bytes = sizeBytes <= SCRIPT_BYTES_MAX && readAllowed(scan, path);
  return bytes && (isScript(path, bytes) || posix.extname(path) === '') ? withoutComments(textOf(bytes)) : undefined;
}

export const scriptWords = (scan: Scan, path: string): string[] => wordsOf([scriptText(scan, path) ?? '']);

/**
 * Marks the files under `root` that `mentions` name, directly or through scripts, and leaves out the hidden and ignored ones that aren't
 * named. Readers clone a mapped folder to any place, so its paths may follow any folder, and only its tracked files are marked.
 */
export function keepUsed(scan: Scan, root: string, mentions: readonly Mentions[], isMapped = false): void {
  const paths = [...scan.files.keys()];
  const byName = new Map<string, string[]>(paths.map((path) => [posix.basename(path), []]));
  for (const path of paths) byName.get(posix.basename(path))!.push(path);
  const queue = mentions.map((each) => ({ ...each, callerFolders: [] as string[] }));
  for (const { words, folder, isOnlyTracked, callerFolders } of queue) {
    const own = pathInside(root, folder);
    const entered = [...callerFolders, ...words.filter((_, at) => words[at - 1] === 'cd')];
    const isForeign = isMapped && own === undefined;
    const folders = [...new Set([...(isOnlyTracked ? [] : ['']), ...(own === undefined ? [] : [own]), ...entered])];
    for (const word of new Set(words)) {
      const namesakes = byName.get(posix.basename(word)) ?? [];
      const meant = isForeign
        ? namesakes.filter((path) => folders.some((each) => posix.join(each, word).endsWith(`/${path}`)))
        : [...filesMeant(word, namesakes, folders), ...filesMatching(word, paths, folders)];
      for (const path of meant) {
        const file = scan.files.get(path)!;
        if (file.isUsed || (!file.isTracked && (isOnlyTracked || isMapped))) continue;
        scan.files.set(path, { ...file, isUsed: true });
        queue.push({ words: scriptWords(scan, path), folder: dirname(file.source), callerFolders: folders });
      }
    }
  }
  for (const [path, { whyOnlyIfUsed, isUsed }] of scan.files) if (whyOnlyIfUsed && !isUsed) leaveOut(scan, path, whyOnlyIfUsed);
  // A folder that is left out as a whole stands for its contents. One with a used file lists the others.
  const partlyKept = new Set([...scan.files.keys()].flatMap(foldersAbove));
  for (const folder of partlyKept) scan.leftOut.delete(`${folder}/`);
  for (const path of scan.leftOut.keys())
    if (foldersAbove(path.replace(/\/$/, '')).some((folder) => scan.leftOut.has(`${folder}/`))) scan.leftOut.delete(path);
}
