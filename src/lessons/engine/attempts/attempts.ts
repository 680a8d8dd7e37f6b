/** Opens, saves and resumes the learner's attempts at lessons, tasks, exam tasks and scenarios. One attempt is open at a time. */
import { errorMessage } from '#stdlib';
import type { CommandLog } from '../command-log.ts';
import { AttemptStore, type AttemptHead, type StoredAttempt } from './attempt-store.ts';
import { lateLogOf } from './late-log.ts';
import { OpenAttempt, type AttemptHost, type AttemptSubject } from './open-attempt.ts';

const RETRY_AFTER_MS = 10_000;

/** The author's lesson, task or scenario that an attempt belongs to. */
export type AuthorsWork = { readonly file: string } | { readonly scenario: string };

/** Reads an attempt's key. Returns undefined for built-in content. */
function authorsWorkOf(key: string): AuthorsWork | undefined {
  const [, file, scenario] = /^(?:(?:lesson|task)\/(.*[./:].*?)(?:~[^./]*)?|scenario\/(.*))$/.exec(key) ?? [];
  return file !== undefined ? { file } : scenario !== undefined ? { scenario } : undefined;
}

export class Attempts {
  readonly store: AttemptStore;
  current: OpenAttempt | undefined;
  /** The attempts that the learner has left, but that haven't released their locks yet, by key. */
  readonly #ending = new Map<string, { readonly attempt: OpenAttempt; readonly ended: Promise<void> }>();
  /** The error from the latest `find`. */
  #readProblem = '';
  #cancelRetry: (() => void) | undefined;

  constructor(
    private readonly host: Omit<AttemptHost, 'store'>,
    private readonly progress: { readonly resets: number },
    /** Whether the course still has it. */
    private readonly exists: (work: AuthorsWork) => Promise<boolean>,
  ) {
    this.store = new AttemptStore(host.device, {
      onChange: () => {
        this.#retryLater();
        host.onChange();
      },
      onOvertaken: (key) => this.current?.head.key === key && this.current.loseLock('moved'),
    });
  }

  /** The reason why a reload would lose work. It's empty while saving works. */
  get problem(): string {
    return this.current?.problem || this.store.problem;
  }

  /** Whether the open attempt's results may be saved. That's false if the learner has reset their progress since the attempt began. */
  get counts(): boolean {
    return this.current?.head.resets === this.progress.resets;
  }

  get isUnsaved(): boolean {
    return this.current?.isUnsaved === true || this.store.isUnsaved;
  }

  /**
   * Finds the stored attempt at a lesson or task. If the read fails, the next attempt isn't saved, so that it can't overwrite the stored
   * one.
   */
  async find<State>(key: string): Promise<StoredAttempt<State> | undefined> {
    if (!this.host.device.keepsAttempts) return undefined;
    if (this.current?.head.key === key) await this.current.save();
    this.#ending.get(key)?.attempt.writePostponed();
    const [read] = await Promise.allSettled([this.store.read(key)]);
    this.#readProblem = read.status === 'rejected' ? errorMessage(read.reason) : '';
    const stored = read.status === 'fulfilled' ? read.value : undefined;
    if (stored?.head.resets !== this.progress.resets) return undefined;
    return { ...(stored as StoredAttempt<State>), snapshot: { ...stored.snapshot, isContinued: true } };
  }

  /** Returns the command log that completes a stored attempt, if its last command ended after that save. */
  lateLogOf(head: AttemptHead): CommandLog | undefined {
    return lateLogOf(this.host.device.lateLog, head);
  }

  keyOf(kind: 'lesson' | 'task', id: string): string {
    const { link } = this.host.device;
    return `${kind}/${link?.startsWith(`${id}~`) ? link : id}`;
  }

  /**
   * Whether this step or seed comes from the URL of an embedded frame. That URL is the same on every page load, so the caller should resume
   * the stored attempt instead of starting over.
   */
  isLink(id: string, value: number | string | undefined): boolean {
    return this.host.device.link === `${id}~${value}`;
  }

  /**
   * Asks the learner whether an opened link may replace their stored work. If they decline, call `find` again, because another tab may have
   * saved while the dialog was open.
   */
  async mayReplace({ head }: StoredAttempt): Promise<boolean> {
    return !head.hasWork || ((await this.host.device.mayReplace?.(head.title)) ?? true);
  }

  open(subject: AttemptSubject): OpenAttempt {
    this.end();
    const previous = this.#ending.get(subject.key);
    previous?.attempt.writePostponed();
    const device = { ...this.host.device, keepsAttempts: this.host.device.keepsAttempts && !this.#readProblem };
    this.current = new OpenAttempt(
      subject,
      { ...this.host, device, store: this.store },
      this.progress.resets,
      previous?.ended ?? Promise.resolve(),
    );
    this.current.problem = this.#readProblem;
    // An author's file that has no attempt yet may be one that was renamed.
    if (device.keepsAttempts && !subject.from && authorsWorkOf(subject.key)) void this.#recoverOrphans();
    return this.current;
  }

  #recoverOrphans(): Promise<void> {
    return this.store.recoverOrphans(async ({ key }) => {
      const work = authorsWorkOf(key);
      return work !== undefined && !(await this.exists(work));
    });
  }

  /** Ends the open attempt. Await `current.save()` first, unless the cluster is already gone. */
  end(): void {
    const attempt = this.current;
    if (!attempt) return;
    this.#writePostponed();
    const { key } = attempt.head;
    const ended = attempt.end().finally(() => this.#ending.get(key)?.attempt === attempt && this.#ending.delete(key));
    this.#ending.set(key, { attempt, ended });
    this.current = undefined;
  }

  #writePostponed(): void {
    for (const { attempt } of this.#ending.values()) attempt.writePostponed();
  }

  /** Deletes the attempts that began before the learner last reset their progress. */
  deleteReset(): Promise<void> {
    this.#writePostponed();
    return this.store.delete(({ resets }) => resets < this.progress.resets);
  }

  /** Keeps retrying failed writes, because the learner may free up storage after leaving the attempt. */
  #retryLater(): void {
    this.#cancelRetry?.();
    if (this.store.problem)
      this.#cancelRetry = this.host.device.after(RETRY_AFTER_MS, () => void this.store.write().then(() => this.#retryLater()));
  }
}
