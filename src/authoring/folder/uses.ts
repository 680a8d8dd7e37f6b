/**
 * Finds the files that each file of a course leads to: a page's links, pictures and commands, a scenario's parts, and what scripts,
 * kustomizations, charts and Dockerfiles read. choice.ts and drafts.ts follow these.
 */
import { posix } from 'node:path';
import { decodePercent, matchesPathOrParent } from '#stdlib';
import { frontMatterOf } from '../pages/front-matter.ts';
import { scenarioPartsIn, type ScenarioParts } from '../scenarios/find-scenarios.ts';
import { kindOf, originalOf } from './content.ts';
import { embeddedPath } from './embeds.ts';
import { pathsMeant, targetsIn } from './link-paths.ts';
import { commandsIn, isKustomization, localCommandsIn, pathsIn, readingPartOf, scriptText, withoutComments } from './named-files.ts';
import { foldersAbove, isIndex, isMarkdown, isPage, textOf } from './paths.ts';
import { FILE_BYTES_MAX, readAllowed, type Scan } from './scan.ts';
import { matchesName } from './wildcards.ts';

const CHART_PARTS = ['values.yaml', 'values.schema.json', 'requirements.yaml', 'Chart.lock', 'templates/**', 'charts/**', 'crds/**'];
const MANIFESTS = ['*.yaml', '*.yml', '*.json'];
/** For each program that takes a folder, the files that it reads there. */
const FOLDER_READERS: readonly (readonly [command: RegExp, names: readonly string[]])[] = [
  [/ (-k|--kustomize)\b|\bkustomize /, ['kustomization.yaml', 'kustomization.yml', 'Kustomization']],
  [/\bhelm /, ['Chart.yaml']],
  [/\b(docker|podman) .*\bbuild /, ['Dockerfile', '.dockerignore']],
];

export interface Use {
  readonly path: string;
  /** A `link` may lead to another page. A `part`, such as a figure or a scenario's text, isn't shown by itself. */
  readonly kind: 'link' | 'part' | 'command';
}

/** What one file says. A word that names no file may still do so after another page's `cd`. */
interface Reading {
  readonly uses: Use[];
  readonly entered: string[];
  readonly unresolved: string[];
}

const plainWords = (text: string): string[] => text.split(/[\s"'=,[\]]+/).filter((word) => /^[\w.~][^:]*$/.test(word));
const everythingIn = (folder: string): string[] => (/^[./~]*$/.test(folder) ? [] : [`${folder}/**`]);

/** Returns the paths and patterns that a command reads. */
function patternsIn(command: string): string[] {
  const words = plainWords(command);
  const inFolders = FOLDER_READERS.flatMap(([pattern, names]) =>
    pattern.test(command) ? words.flatMap((word) => names.map((name) => `${word}/${name}`)) : [],
  );
  const depth = / (-R|--recursive)\b/.test(command) ? '**/' : '';
  const applied = Array.from(command.matchAll(/ (?:-f|--filename)[= ]["']?([^\s"']+)/g), ([, folder]) => folder!);
  const copied = /^\s*cp +-\w*[rRa]/.test(command) ? words.slice(1, -1) : [];
  return [
    ...pathsIn(command).filter((word) => !/(^|\/)\*+$/.test(word) || command.includes('--from-file')),
    ...inFolders,
    ...applied.flatMap((folder) => MANIFESTS.map((name) => `${folder}/${depth}${name}`)),
    ...copied.flatMap(everythingIn),
  ].map((word) => posix.normalize(word.replace(/^~\//, '')));
}

export class Uses {
  readonly #readings = new Map<string, Reading>();
  readonly #byName: ReadonlyMap<string, string[]>;
  readonly #byFoldedPath: ReadonlyMap<string, string>;
  readonly #byOriginal: ReadonlyMap<string, string[]>;
  readonly #below = new Map<string, string[]>();
  #scenarios: ReadonlyMap<string, ScenarioParts> | undefined;

  /** `homes` are the folders of `scan` in which readers' commands start. `repository` is the name of the course's own. */
  constructor(
    private readonly scan: Scan,
    private readonly homes: readonly string[],
    private readonly repository?: string,
  ) {
    const paths = [...scan.files.keys()];
    this.#byName = Map.groupBy(paths, (path) => posix.basename(path));
    this.#byFoldedPath = new Map(paths.map((path) => [path.normalize().toLowerCase(), path]));
    this.#byOriginal = Map.groupBy(paths, originalOf);
    for (const path of paths) for (const folder of foldersAbove(path)) this.#below.getOrInsert(folder, []).push(path);
  }

  get scenarios(): ReadonlyMap<string, ScenarioParts> {
    return (this.#scenarios ??= scenarioPartsIn(this.scan));
  }

  of(path: string): readonly Use[] {
    return this.#reading(path).uses;
  }

  /**
   * Returns `starts` and what they lead to through the uses that `isFollowed` accepts. With `isLoose`, a command also means the only file
   * whose path ends like its word, in whatever folder.
   */
  reach(starts: Iterable<string>, isFollowed: (use: Use) => boolean, isLoose = false): Set<string> {
    const reached = new Set(starts);
    const entered = new Set<string>();
    const unresolved = new Set<string>();
    const queue = [...reached];
    function add(use: Use): void {
      if (reached.has(use.path) || !isFollowed(use)) return;
      reached.add(use.path);
      queue.push(use.path);
    }
    while (queue.length > 0) {
      for (const reading of queue.splice(0).map((path) => this.#reading(path))) {
        reading.uses.forEach(add);
        for (const folder of reading.entered) entered.add(folder);
        for (const word of reading.unresolved) unresolved.add(word);
      }
      if (queue.length > 0) continue;
      for (const word of unresolved) {
        const meant = (this.#byName.get(posix.basename(word)) ?? []).filter((path) =>
          path.endsWith(`/${word}`) ? isLoose || entered.has(path.slice(0, -word.length - 1)) : isLoose && this.#endsLike(word, path),
        );
        if (meant.length === 1) add({ path: meant[0]!, kind: 'command' });
      }
    }
    return reached;
  }

  isLessonOrTask(path: string): boolean {
    return isMarkdown(path) && kindOf(this.#text(path)) !== undefined;
  }

  /** Whether a URL or a path in a clone ends in a file's path. */
  #endsLike(word: string, path: string): boolean {
    return this.homes.some((home) => word.endsWith(`/${posix.relative(`/${home}`, `/${path}`)}`));
  }

  #text(path: string): string {
    const bytes = this.scan.files.get(path)!.sizeBytes <= FILE_BYTES_MAX && readAllowed(this.scan, path, true);
    return bytes ? textOf(bytes) : '';
  }

  #reading(path: string): Reading {
    return this.#readings.getOrInsertComputed(path, () => {
      const reading: Reading = { uses: [], entered: [], unresolved: [] };
      const folder = posix.dirname(path);
      const name = posix.basename(path);
      const add = (patterns: readonly string[]): void => {
        for (const found of patterns.flatMap((pattern) => this.#filesAt(folder, pattern)))
          reading.uses.push({ path: found, kind: 'command' });
      };
      if (isPage(path)) this.#readPage(path, reading);
      else if (name === 'index.json') this.#readScenario(path, reading);
      else if (name === 'Chart.yaml') add(CHART_PARTS);
      else if (isKustomization(path))
        add(
          plainWords(withoutComments(this.#text(path))).flatMap((word) => [
            word,
            ...FOLDER_READERS[0]![1].map((each) => `${word}/${each}`),
          ]),
        );
      else if (name === 'Dockerfile')
        for (const [, words] of this.#text(path).matchAll(/^(?:COPY|ADD) (?!--from)(.+)/gim)) {
          const sources = plainWords(words!).slice(0, -1);
          add(sources.flatMap((word) => [word, ...(this.homes.includes(posix.join(folder, word)) ? [] : [`${word}/**`])]));
        }
      else this.#readCommands(path, [scriptText(this.scan, path) ?? ''], reading);
      return reading;
    });
  }

  #readPage(path: string, reading: Reading): void {
    const text = this.#text(path);
    const { links, pictures: urls, embedded } = targetsIn(text);
    const covers = frontMatterOf(text).match(/[\w./-]{1,200}\.(png|jpe?g|gif|svg|webp|avif)\b/gi) ?? [];
    const add = (kind: Use['kind'], found: string | undefined): void => void (found && reading.uses.push({ path: found, kind }));
    for (const target of [...links, ...covers]) add('link', target && this.#linked(pathsMeant(path, target)));
    for (const url of urls) add('link', this.#inRepository(decodePercent(url))[0]);
    const shown = embedded.flatMap((target) => embeddedPath(this.scan, path, target) ?? []);
    // A lesson or task stays one without the page that shows it.
    for (const found of shown) add(/^(minutes|kind) *:/m.test(frontMatterOf(this.#text(found))) ? 'link' : 'part', found);
    if (kindOf(text)) for (const translation of this.#byOriginal.get(path) ?? []) add('part', translation);
    this.#readCommands(path, commandsIn(text), reading);
  }

  #readScenario(path: string, reading: Reading): void {
    const parts = this.scenarios.get(path);
    if (!parts) return;
    const structures = foldersAbove(path).flatMap((each) => [posix.join(each, 'structure.json'), `${each}-pathway.json`]);
    for (const each of [...parts.files, ...structures, 'homepage-pathway.json'])
      if (this.scan.files.has(each)) reading.uses.push({ path: each, kind: 'part' });
  }

  /** Returns the folders in which a file's commands may start, the likeliest first. A lesson or task starts at home. */
  #startsOf(path: string): string[] {
    const own = posix.dirname(path);
    const isInHome = !posix.relative(this.homes[0]!, own).startsWith('..');
    return isInHome && !this.isLessonOrTask(path) ? [own, ...this.homes] : [...this.homes, own];
  }

  /** Several folders may have a file of one name, so a word means only the one in the likeliest folder. */
  #readCommands(path: string, lines: readonly string[], { uses, entered, unresolved }: Reading): void {
    const starts = this.#startsOf(path);
    let folders = starts;
    /** Where a pattern may match. After a `cd`, that's only its target, which may be a folder that the reader has created. */
    let current = starts;
    for (const command of lines.flatMap(localCommandsIn)) {
      const operand = /^[\s'"-]*cd +["']?([^\s"']+)/.exec(command)?.[1];
      if (operand !== undefined) {
        const target = operand.replace(/^~\/?/, '');
        const from = target === operand ? folders : this.homes;
        const moved = [...from.map((each) => posix.join(each, target, '.')), ...this.#afterRepository(target)];
        const existing = moved.map((each) => each.replace(/\/$/, '')).filter((each) => this.#below.has(each));
        current = existing.slice(0, 1);
        entered.push(...current);
        folders = [...new Set([...current, ...starts])];
        continue;
      }
      const patterns = patternsIn(readingPartOf(command));
      const hasFiles = (folder: string): boolean => patterns.some((pattern) => this.#filesAt(folder, pattern).length > 0);
      const forPatterns = current.filter(hasFiles).slice(0, 1);
      for (const pattern of patterns) {
        const isFromHome = command.includes(`~/${pattern.split('/')[0]}`);
        const places = isFromHome ? this.homes : pattern.includes('*') ? forPatterns : folders;
        const found = places.map((each) => this.#filesAt(each, pattern)).find(({ length }) => length > 0);
        const meant = [...(found ?? []), ...this.#inRepository(pattern)];
        if (meant.length === 0) unresolved.push(pattern);
        for (const each of meant) uses.push({ path: each, kind: 'command' });
      }
    }
  }

  /** Returns the file that a link leads to, or a folder's index page. */
  #linked(paths: readonly string[]): string | undefined {
    const indexOf = (folder: string): string | undefined =>
      ['index.md', '_index.md', 'README.md', 'index.json']
        .map((name) => this.#byFoldedPath.get(posix.join(folder, name).normalize().toLowerCase()))
        .find((path) => path && (isIndex(path) || this.scenarios.has(path)));
    const exact = paths.map((path) => (this.scan.files.has(path) ? path : indexOf(path)));
    return [...exact, ...paths.map((path) => this.#byFoldedPath.get(path.normalize().toLowerCase()))].find(Boolean);
  }

  /** Returns the paths that a word can mean if it leads through a URL or a clone of the course's repository, the longest first. */
  #afterRepository(word: string): string[] {
    const parts = word.split('/');
    const at = this.repository === undefined ? -1 : parts.indexOf(this.repository);
    return at < 0
      ? []
      : parts.slice(at).flatMap((_, skipped) => this.homes.map((home) => posix.join(home, ...parts.slice(at + skipped + 1))));
  }

  #inRepository(word: string): string[] {
    return this.#afterRepository(word)
      .filter((path) => this.scan.files.has(path))
      .slice(0, 1);
  }

  /** Returns the files that a path or pattern names in a folder. A pattern stands for no page, except HTML, which pods often serve. */
  #filesAt(folder: string, pattern: string): string[] {
    const whole = posix.join(folder, pattern);
    if (pattern.startsWith('/')) return [];
    if (this.scan.files.has(whole)) return [whole];
    if (!pattern.includes('*')) return [];
    const parts = whole.split('/');
    const fixed =
      parts
        .slice(
          0,
          parts.findIndex((part) => part.includes('*')),
        )
        .join('/') || '.';
    return (this.#below.get(fixed) ?? []).filter((path) => {
      const names = path.split('/');
      const isData = !isPage(path) || /\.html?$/i.test(path);
      return (parts.includes('**') || names.length === parts.length) && isData && matchesPathOrParent(parts, names, matchesName);
    });
  }
}
