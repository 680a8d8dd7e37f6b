/** Orders scenarios as Killercoda's structure.json and Katacoda's NAME-pathway.json say. */
import { posix } from 'node:path';
import type { Problem } from '#lessons';
import { naturalKey } from '../folder/content.ts';
import { foldersAbove } from '../folder/paths.ts';
import type { JsonFile } from './json-file.ts';

export interface Placed {
  /** The scenario's folder. */
  readonly folder: string;
  /** The title that a structure file gives it. */
  readonly title: string | undefined;
  /** The titles of the groups that it's in, outermost first. */
  readonly groups: readonly string[];
}

/** Opens a JSON file. Returns undefined if it's missing or broken. */
type Open = (path: string) => JsonFile | undefined;

interface Item {
  readonly folder: string;
  readonly title?: string | undefined;
  /** The file that lists it, and its name there. */
  readonly entry?: { readonly file: JsonFile; readonly name: string };
  /** Whether it's shown only because a structure.json above it lists nothing that exists. */
  readonly isFallback?: boolean;
}

export class Structure {
  readonly placed: Placed[] = [];
  /** The top folder's title. */
  title: string | undefined;
  /** The entries that repeat an earlier one. */
  readonly repeated: Problem[] = [];
  /** The folders that are shown, each with the titles of its groups. */
  readonly #visited = new Map<string, readonly string[]>();
  /** Those that are shown not only as a fallback. */
  readonly #listed = new Set<string>();
  /** Each folder that is or contains a scenario, with its subfolders of that kind. */
  readonly #subfolders = new Map<string, Set<string>>();

  /** `attempt` runs a function, and reports the CourseError that it throws. */
  constructor(
    private readonly folders: ReadonlySet<string>,
    private readonly open: Open,
    private readonly attempt: <Result>(work: () => Result) => Result | undefined,
  ) {
    for (const folder of new Set([...folders].flatMap((each) => [each, ...foldersAbove(each)]))) this.#subfolders.set(folder, new Set());
    for (const folder of this.#subfolders.keys()) if (folder !== '.') this.#subfolders.get(posix.dirname(folder))!.add(folder);
    this.#visit({ folder: '.' }, []);
  }

  /**
   * Tells for each folder that is or contains a scenario whether it's shown. A preview shows all scenarios below a structure.json that
   * lists none that exists, but a build doesn't.
   */
  shownFolders(isBuild: boolean): Map<string, boolean> {
    const reached = new Set(isBuild ? this.#listed : this.#visited.keys());
    const above = new Set([...reached].flatMap(foldersAbove));
    const isShown = (folder: string): boolean => reached.has(folder) || (above.has(folder) && !this.folders.has(folder));
    return new Map(Array.from(this.#subfolders.keys(), (folder) => [folder, isShown(folder)]));
  }

  #subfoldersOf(folder: string): Item[] {
    return [...(this.#subfolders.get(folder) ?? [])]
      .sort((one, other) => (naturalKey(one) < naturalKey(other) ? -1 : 1))
      .map((each) => ({ folder: each }));
  }

  /** Returns the entries of `list` that lead to a scenario. `keys` are the fields that may hold the name, and `bases` where it may be. */
  #itemsIn(file: JsonFile, list: string, keys: readonly string[], bases: readonly string[]): Item[] {
    const entries = this.attempt(() => file.list(file.fields, list)) ?? [];
    const items = entries.map((entry) =>
      this.attempt(() => {
        const name = keys.map((key) => file.text(entry, key)).find(Boolean);
        const candidates = name === undefined ? [] : bases.map((base) => file.resolve(name.replace(/\/index\.json$/, ''), base));
        const folder = candidates.find((each) => this.#subfolders.has(each) || this.#isCourse(each));
        if (folder === undefined) file.warn(name ?? list, name ? `there's no scenario in "${name}"` : `an entry has no "${keys[0]}"`);
        return folder === undefined ? undefined : { folder, title: file.text(entry, 'title'), entry: { file, name: name! } };
      }),
    );
    return items.filter((item) => item !== undefined);
  }

  /** A course may consist only of other courses' scenarios. */
  #isCourse(folder: string): boolean {
    return this.open(posix.join(folder, 'structure.json')) !== undefined;
  }

  #noteRepeated({ folder, entry }: Item): void {
    if (!entry || (folder === entry.file.folder && this.folders.has(folder))) return;
    const groups = this.#visited.get(folder)!;
    const place = groups.length > 0 ? `under "${groups.join(' / ')}"` : 'at its first place';
    this.repeated.push(entry.file.problemAtLast(entry.name, `"${entry.name}" is in the contents already, so it's listed only ${place}`));
  }

  #visit(item: Item, groups: readonly string[]): void {
    const { folder, title, isFallback } = item;
    if (!isFallback) this.#listed.add(folder);
    if (this.#visited.has(folder)) return this.#noteRepeated(item);
    this.#visited.set(folder, groups);
    const isScenario = this.folders.has(folder);
    if (isScenario) this.placed.push({ folder, title, groups });
    const structure = this.open(posix.join(folder, 'structure.json'));
    const pathway = this.open(folder === '.' ? 'homepage-pathway.json' : `${folder}-pathway.json`);
    const listed = structure ? this.#itemsIn(structure, 'items', ['path'], [folder]) : [];
    const inPathway = pathway ? this.#itemsIn(pathway, 'courses', ['course_id', 'id'], [folder, pathway.folder]) : [];
    // structure.json hides what it doesn't list, but a pathway doesn't.
    const items = listed.length > 0 ? listed : [...inPathway, ...this.#subfoldersOf(folder)];
    const file = structure ?? pathway;
    const written = title ?? (file && this.attempt(() => file.text(file.fields, 'title')));
    if (folder === '.') this.title = written;
    const name = written ?? posix.basename(folder);
    const listsNothing = listed.length === 0 && Array.isArray(structure?.fields['items']);
    const inner = folder === '.' || isScenario ? groups : [...groups, name];
    for (const each of items) this.#visit({ ...each, isFallback: isFallback || listsNothing }, inner);
  }
}
