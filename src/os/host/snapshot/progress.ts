/**
 * How far each process of a container or a unit has come. A checkpoint belongs to all those processes together, while progress belongs to
 * one run of one command. A parent keeps its child's progress, and passes it to the child that it starts in its place after a resume.
 */
import type { Credentials } from '../storage/user-files.ts';

/**
 * - `continuous`: the program continues where it was, so it neither reads nor writes anything twice. Other programs start again.
 * - `repeated`: its pipeline has started again.
 * - `orphan`: it was started again without its parent.
 * - `script`: it's a shell.
 * - `trapped SIGNAL`: it has received that signal, and continues to handle it after a resume.
 */
export type ProgressMark = 'continuous' | 'repeated' | 'orphan' | 'script' | `trapped ${string}`;

export type SavedProgress = Record<string, unknown>;

/** A process that has outlived its parent, such as a daemon. */
export interface Orphan<Kept = Progress> {
  /** The command, with the program's name or path. */
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly credentials: Credentials;
  /** The files that its standard output and standard error were redirected to. Empty means that there is no redirection. */
  readonly outputPaths: readonly string[];
  readonly progress: Kept;
}

/** What the processes of one container or unit share. */
interface Family {
  readonly report: (message: string) => void;
  /** A function for each running process, which describes it if it's an orphan. */
  readonly running: Set<() => Orphan | undefined>;
}

/** All values must be JSON-serializable. They're part of the stored format. */
export class Progress {
  #values: SavedProgress;
  readonly #savers = new Map<string, () => unknown>();

  constructor(
    readonly family: Family,
    saved: SavedProgress = {},
    private readonly parent?: Progress,
  ) {
    this.#values = saved;
  }

  /** Registers `save`, which is called at each snapshot. After a resume, the first call for a name returns the saved value. */
  keep<T>(name: string, save: () => T | undefined): T | undefined {
    const saved = this.get<T>(name);
    this.#values[name] = undefined;
    this.#savers.set(name, save);
    return saved;
  }

  /** Stores a value, unless the name has one already. Returns the stored one, whose later changes are saved too. */
  remember<T>(name: string, value: T): T {
    this.#values[name] ??= value;
    return this.#values[name] as T;
  }

  get<T>(name: string): T | undefined {
    return this.#values[name] as T | undefined;
  }

  /** The mark also applies to a program such as `env` that only waits for this one. */
  mark(mark: ProgressMark): void {
    this.#values[mark] = true;
    this.parent?.mark(mark);
  }

  has(mark: ProgressMark): boolean {
    return this.#values[mark] === true;
  }

  /** Returns the progress to spawn a child with. After a resume, the first call for a name continues the saved child. */
  child(name: string): Progress {
    const saved = this.keep(`child ${name}`, (): SavedProgress => child.toJSON());
    const child: Progress = new Progress(this.family, saved, this);
    return child;
  }

  /** Tells the learner what couldn't continue. */
  report(message: string): void {
    this.family.report(`The lab resumed the cluster, and ${message}.`);
  }

  /** Replaces all values. */
  reset(values: SavedProgress): void {
    this.#values = values;
    this.#savers.clear();
  }

  toJSON(): SavedProgress {
    const saved = { ...this.#values };
    this.#savers.forEach((save, name) => (saved[name] = save()));
    return saved;
  }
}

/** The progress of a whole container or unit. Its owner saves it in a checkpoint, and starts the orphans again. */
export class RootProgress extends Progress {
  readonly #orphans: Orphan<SavedProgress>[];

  constructor(report: Family['report'], saved?: SavedProgress) {
    super({ report, running: new Set() }, saved);
    this.#orphans = this.keep('orphans', () => this.#saveOrphans()) ?? [];
  }

  takeOrphans(): Orphan[] {
    return this.#orphans
      .splice(0)
      .map((orphan) => ({ ...orphan, progress: new Progress(this.family, { ...orphan.progress, orphan: true }) }));
  }

  #saveOrphans(): Orphan<SavedProgress>[] {
    const orphans = [...this.#orphans];
    for (const describe of this.family.running) {
      const orphan = describe();
      if (orphan) orphans.push({ ...orphan, progress: orphan.progress.toJSON() });
    }
    return orphans;
  }
}
