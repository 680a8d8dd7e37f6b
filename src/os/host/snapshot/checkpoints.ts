/** A machine's checkpoints: the values that its processes keep, and restored values that no process has claimed yet. */
import type { ProcessScope } from '../machine/process-scope.ts';
import { NO_CHECKPOINT, type Checkpoint } from './checkpoint.ts';
import { SavedText, type Section } from './entries.ts';

/** An entry's key consists of this prefix, the checkpoint's key, the name, and the key within the collection. */
const PREFIX = 'p';
const SEPARATOR = '\0';
const OWNER = 'process';

/** The kernel's saved state for the process that owns a checkpoint. */
export interface CheckpointOwner {
  readonly pid: number;
  readonly startedMs: number;
  readonly isStopped: boolean;
}

interface Collection extends Section {
  readonly process: ProcessScope;
}

const isAlive = ({ process }: Collection): boolean => process.state !== 'dead';

/** Saved texts, by name and then by key. */
type Saved = Map<string, Map<string, string>>;

/** The checkpoint of one process and its children. */
export class CheckpointGroup {
  readonly owner: CheckpointOwner | undefined;
  /**
   * The registered collections by name. Several processes can use one name, as a nested shell and its parent do, and the last one that is
   * alive is saved.
   */
  readonly #collections = new Map<string, Collection[]>();

  constructor(
    readonly key: string,
    readonly saved: Saved,
  ) {
    const text = saved.get(OWNER)?.get('');
    this.owner = text === undefined ? undefined : (JSON.parse(text) as CheckpointOwner);
  }

  /** Makes `process` the group's owner, and saves its PID, start time and frozen state in snapshots. */
  own(process: ProcessScope, startedMs: number): void {
    const save = (): CheckpointOwner => ({ pid: process.owner.pid, startedMs, isStopped: process.state === 'stopped' });
    new ProcessCheckpoint(this, process, '').keep(OWNER, save);
  }

  claim<T>(name: string, process: ProcessScope, list: Section['list']): Map<string, T> {
    const living = this.#collections.get(name)?.filter(isAlive) ?? [];
    this.#collections.set(name, living.concat({ prefix: this.#prefixOf(name), process, list }));
    const texts = this.saved.get(name) ?? [];
    this.saved.delete(name);
    return new Map([...texts].map(([key, text]) => [key, JSON.parse(text) as T]));
  }

  addTo(sections: Section[]): void {
    for (const [name, texts] of this.saved)
      sections.push({ prefix: this.#prefixOf(name), list: () => [...texts].map(([key, text]) => [key, new SavedText(text)]) });
    this.#collections.forEach((collections, name) => {
      const collection = collections.findLast(isAlive);
      if (collection) sections.push(collection);
      // Forget names whose processes have all ended. Otherwise names that contain a PID would accumulate.
      else this.#collections.delete(name);
    });
  }

  #prefixOf(name: string): string {
    return PREFIX + this.key + SEPARATOR + name + SEPARATOR;
  }
}

/** One process's access to its group. Its values are dropped when it ends. */
export class ProcessCheckpoint implements Checkpoint {
  constructor(
    private readonly group: CheckpointGroup,
    private readonly process: ProcessScope,
    private readonly prefix: string,
    readonly noteWrite: () => void = NO_CHECKPOINT.noteWrite,
    readonly noteChange?: () => void,
  ) {}

  get key(): string {
    return this.group.key;
  }

  get isResumed(): boolean {
    return this.group.owner !== undefined;
  }

  keep<T>(name: string, save: () => T | undefined): T | undefined {
    // The value may be mutable, so it's copied at once.
    const list = (): (readonly [string, unknown])[] => {
      const value = save();
      return value === undefined ? [] : [['', new SavedText(JSON.stringify(value))]];
    };
    return this.group.claim<T>(this.prefix + name, this.process, list).get('');
  }

  keepEach<T>(name: string, list: () => Iterable<readonly [string, T]>): Map<string, T> {
    return this.group.claim(this.prefix + name, this.process, list);
  }

  map<T>(name: string): Map<string, T> {
    const map: Map<string, T> = this.keepEach(name, () => map);
    return map;
  }

  unclaimed<T>(prefix: string): Map<string, T> {
    const saved = [...this.group.saved].filter(([name]) => name.startsWith(this.prefix + prefix));
    return new Map(saved.map(([name, texts]) => [name.slice(this.prefix.length), JSON.parse(texts.get('')!) as T]));
  }

  within(part: string): Checkpoint {
    return new ProcessCheckpoint(this.group, this.process, `${this.prefix}${part}/`, this.noteWrite, this.noteChange);
  }
}

export class Checkpoints {
  readonly #open = new Set<CheckpointGroup>();
  readonly #unclaimed = new Map<string, Saved>();

  /** Creates the checkpoints. `entries` come from the snapshot that the machine resumes from. */
  constructor(entries: ReadonlyMap<string, string>) {
    for (const [entry, text] of entries) {
      if (!entry.startsWith(PREFIX)) continue;
      const [key = '', name = '', ...rest] = entry.slice(PREFIX.length).split(SEPARATOR);
      const saved: Saved = this.#unclaimed.get(key) ?? new Map();
      this.#unclaimed.set(key, saved.set(name, (saved.get(name) ?? new Map<string, string>()).set(rest.join(SEPARATOR), text)));
    }
  }

  /** Lists the keys with this prefix whose processes haven't been started again yet. */
  resumable(prefix: string, namePrefix = ''): string[] {
    const hasName = (key: string): boolean => [...this.#unclaimed.get(key)!.keys()].some((name) => name.startsWith(namePrefix));
    return [...this.#unclaimed.keys()].filter((key) => key.startsWith(prefix) && hasName(key));
  }

  savedValue(key: string, name: string): unknown {
    const text = this.#unclaimed.get(key)?.get(name)?.get('');
    return text === undefined ? undefined : JSON.parse(text);
  }

  /** Opens the checkpoint with this key. Only the first call for a key gets the values from the snapshot. */
  open(key: string): CheckpointGroup {
    const group = new CheckpointGroup(key, this.#unclaimed.get(key) ?? new Map());
    this.#unclaimed.delete(key);
    this.#open.add(group);
    return group;
  }

  close(group: CheckpointGroup): void {
    this.#open.delete(group);
  }

  addTo(sections: Section[]): void {
    for (const [key, saved] of this.#unclaimed) new CheckpointGroup(key, saved).addTo(sections);
    for (const group of this.#open) group.addTo(sections);
  }
}
