/**
 * Stores the learner's attempts at lessons, tasks and scenarios, each as a small metadata record (the head) and a body with the cluster. An attempt
 * that can't be written stays in memory until a retry succeeds. Before an attempt is deleted, the learner's files on its cluster are copied
 * to the page's "Recovered files".
 */
import { decodeSnapshot, encodeSnapshot, homeFilesIn, type ClusterSnapshot, type HomeFile } from '#lab';
import { errorMessage } from '#stdlib';
import { isRecord, problemOf } from '../progress/records.ts';
import { migrateAttemptState } from './attempt-migrations.ts';
import type { Device } from './device.ts';
import { dropLateLog } from './late-log.ts';

const FORMAT = 1;
/** The most attempts to keep in storage. The tasks of a running exam don't count, nor does an untouched attempt beside as many touched ones. */
export const ATTEMPTS_MAX = 10;

/** The UI state that is saved with an attempt. */
export interface AttemptView {
  readonly step?: number;
  /** The furthest step that has been on screen. */
  readonly furthestStep?: number;
  /** The step on screen if its result is shown, and otherwise -1. */
  readonly revealedStep?: number;
  readonly hasSkippedYourTurn?: boolean;
  /** The paths of the editor's open tabs. */
  readonly tabs?: readonly string[];
}

export interface AttemptHead {
  /** The storage key: `lesson/ID`, `task/ID`, `scenario/FOLDER` or `exam/START/INDEX`. */
  readonly key: string;
  readonly title: string;
  readonly seed: number;
  /** A hash of the lesson's or task's content. The attempt can't be resumed once that has changed. */
  readonly fingerprint: number;
  /** How often the learner had reset their progress when the attempt began. A later reset invalidates the attempt. */
  readonly resets: number;
  /** The real time of the save, which also identifies it. */
  readonly atMs: number;
  /** Whether anything has changed the cluster since its setup. */
  readonly hasWork: boolean;
  /** The modification times of the home directory's files after the setup, by path. A file that differs is the learner's work. */
  readonly given: Readonly<Record<string, number>>;
  readonly view: AttemptView;
  /** Set once `recoverOrphans` has copied this save's files. */
  readonly isRecovered?: true;
}

export interface StoredAttempt<State = unknown> {
  readonly head: AttemptHead;
  readonly snapshot: ClusterSnapshot;
  readonly state: State;
  /** A picture of the cluster map, to show while the cluster resumes. The UI validates its format. */
  readonly picture?: unknown;
}

export const isExamKey = (key: string): boolean => key.startsWith('exam/');

const isTouched = ({ hasWork, view }: AttemptHead): boolean => hasWork || Boolean(view.step);

const isHead = (value: unknown): value is AttemptHead => isRecord(value) && value.format === FORMAT;

/** Decodes a stored attempt's snapshot. Returns undefined if it's damaged, so that the attempt counts as missing. */
export function snapshotIn({ snapshot }: Record<string, unknown>): ClusterSnapshot | undefined {
  let decoded: ClusterSnapshot | undefined;
  problemOf(() => (decoded = decodeSnapshot(snapshot as unknown[])));
  return decoded;
}

/** Processes every item even if some fail, and then throws the first error. */
async function forAll<T>(items: Iterable<T>, work: (item: T) => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  for (const item of items) await work(item).catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}

export class AttemptStore {
  /** The error that kept the latest change from being stored. */
  problem = '';
  readonly #unstored = new Map<string, StoredAttempt>();
  /**
   * For each attempt key, the time of the stored save that this tab continued from. A different time in storage means that another tab has
   * saved since.
   */
  readonly #basedOn = new Map<string, number | undefined>();
  #queue: Promise<void> = Promise.resolve();

  /**
   * `onOvertaken` is called if another tab has saved a newer version of an attempt. That happens if the browser froze this tab, and the
   * other tab took the lock in the meantime.
   */
  constructor(
    private readonly device: Device,
    private readonly listener: { onChange(): void; onOvertaken(key: string): void },
  ) {}

  get isUnsaved(): boolean {
    return this.#unstored.size > 0;
  }

  /** Resolves when all queued changes have finished. */
  get settled(): Promise<void> {
    return this.#queue;
  }

  /** Reads an attempt. Resolves to undefined if it's missing, damaged or in another format, and rejects if storage fails. */
  async read(key: string): Promise<StoredAttempt | undefined> {
    if (this.#unstored.has(key)) return this.#unstored.get(key);
    const body = await this.device.values.read(`body/${key}`);
    if (!isRecord(body) || !isHead(body.head)) return undefined;
    const snapshot = snapshotIn(body);
    return snapshot && { head: body.head, snapshot, state: migrateAttemptState(body.state), picture: body.picture };
  }

  /**
   * Makes room for a starting attempt. Deletes the attempt stored under `key`, unless it's the one being resumed (`from`). Also evicts
   * other attempts to stay within ATTEMPTS_MAX.
   */
  begin(key: string, from: AttemptHead | undefined): Promise<void> {
    return this.#enqueue(async () => {
      const unstored = this.#unstored.get(key)?.head;
      if (!unstored) this.#basedOn.set(key, from?.atMs);
      const head = unstored ?? (await this.#storedHead(key));
      if (head && head.atMs !== from?.atMs) await this.#delete(key);
      await this.#makeRoom(key, from !== undefined && isTouched(from));
    });
  }

  /** Queues a write, which `read` sees immediately. Without an attempt, it only retries failed writes. */
  write(attempt?: StoredAttempt): Promise<void> {
    if (attempt) this.#unstored.set(attempt.head.key, attempt);
    return this.#enqueue(() =>
      forAll(this.#unstored, async ([key, each]) => {
        await this.#store(each);
        if (this.#unstored.get(key) === each) this.#unstored.delete(key);
      }),
    );
  }

  delete(isObsolete: (head: AttemptHead) => boolean): Promise<void> {
    return this.#enqueue(async () => forAll((await this.#heads()).filter(isObsolete), ({ key }) => this.#delete(key)));
  }

  /** Copies the files of the attempts whose lesson or task is gone, once. The attempts stay, because their files may come back. */
  async recoverOrphans(isOrphan: (head: AttemptHead) => Promise<boolean>): Promise<void> {
    for (const head of await this.#heads())
      if (head.hasWork && !head.isRecovered && (await isOrphan(head))) await this.#enqueue(() => this.#recoverOrphan(head.key));
  }

  #recoverOrphan(key: string): Promise<void> {
    return this.#unlessOpen(key, async () => {
      const [attempt, head] = await Promise.all([this.read(key), this.#storedHead(key)]);
      if (!attempt || !head) return;
      await this.recover(attempt.head, homeFilesIn(attempt.snapshot));
      await this.device.values.write({ [`head/${key}`]: { ...head, isRecovered: true } });
    });
  }

  async recover({ key, title, given, hasWork }: AttemptHead, files: readonly HomeFile[]): Promise<void> {
    // A scenario is also stored in the middle of a setup, whose files aren't in `given` yet.
    if (key.startsWith('scenario/') && !hasWork) return;
    return this.device.recover(
      files.filter(({ path, modifiedMs }) => given[path] !== modifiedMs),
      title,
    );
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    return (this.#queue = this.#queue.then(async () => {
      const before = this.problem;
      this.problem = await work().then(() => (this.isUnsaved ? before : ''), errorMessage);
      if (this.problem !== before) this.listener.onChange();
    }));
  }

  async #storedHead(key: string): Promise<AttemptHead | undefined> {
    return [await this.device.values.read(`head/${key}`)].find(isHead);
  }

  /**
   * Lists the attempts' metadata. If storage can't be read, it lists only those in memory, and leaves the error for the next write to
   * report.
   */
  async #heads(): Promise<AttemptHead[]> {
    const [listed] = await Promise.allSettled([this.device.values.list('head/')]);
    const stored = listed.status === 'fulfilled' ? listed.value.filter(isHead) : [];
    return [...[...this.#unstored.values()].map(({ head }) => head), ...stored.filter(({ key }) => !this.#unstored.has(key))];
  }

  async #store({ head: fields, snapshot, state, picture }: StoredAttempt): Promise<void> {
    const head = { ...fields, format: FORMAT };
    const { key } = head;
    const stored = await this.#storedHead(key);
    if (stored && stored.atMs !== this.#basedOn.get(key)) {
      this.listener.onOvertaken(key);
      return this.recover(head, homeFilesIn(snapshot));
    }
    await this.device.values.write({
      [`head/${key}`]: head,
      [`body/${key}`]: { head, state, picture, snapshot: encodeSnapshot(snapshot) },
    });
    this.#basedOn.set(key, head.atMs);
    dropLateLog(this.device.lateLog, key, head.atMs);
    if (isTouched(head) && !(stored && isTouched(stored))) await this.#makeRoom(key, true);
  }

  async #delete(key: string): Promise<void> {
    const attempt = await this.read(key);
    if (attempt) await this.recover(attempt.head, homeFilesIn(attempt.snapshot));
    this.#unstored.delete(key);
    await this.device.values.write({ [`head/${key}`]: undefined, [`body/${key}`]: undefined });
    dropLateLog(this.device.lateLog, key);
  }

  /**
   * Evicts untouched attempts first, and then the oldest. Only a touched attempt can take the place of another, so that reading deletes no
   * work. An attempt that is open in another tab is never evicted.
   */
  async #makeRoom(newKey: string, isNewTouched: boolean): Promise<void> {
    if (isExamKey(newKey)) return;
    const others = (await this.#heads()).filter(({ key }) => key !== newKey && !isExamKey(key));
    const surplus = others.sort((a, b) => Number(isTouched(b)) - Number(isTouched(a)) || b.atMs - a.atMs).slice(ATTEMPTS_MAX - 1);
    for (const { key } of surplus.filter((head) => isNewTouched || !isTouched(head))) await this.#unlessOpen(key, () => this.#delete(key));
  }

  /** Works on an attempt while holding its lock, unless a tab has it open. */
  async #unlessOpen(key: string, work: () => Promise<void>): Promise<void> {
    const claim = await this.device.claim(key);
    try {
      if (claim.isOwner) await work();
    } finally {
      await claim.release();
    }
  }
}
