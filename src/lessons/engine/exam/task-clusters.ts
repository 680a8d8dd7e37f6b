/**
 * The clusters of an exam's tasks. One of them runs, and the others wait as snapshots. The running one is saved right after each of the
 * learner's changes. A snapshot that storage refuses stays in memory, so the exam continues until the page closes.
 */
import { decodeSnapshot, encodeSnapshot, type ClusterSnapshot, type Lab } from '#lab';
import { errorMessage, ignoreFailure } from '#stdlib';
import { isRecord, problemOf } from '../course/progress-store.ts';
import type { Grade } from '../practice/grade.ts';
import { TaskLeft, type Practice } from '../practice/practice.ts';
import type { Baseline, TaskSession } from '../practice/task-session.ts';
import type { ExamDevice } from './exam-device.ts';
import type { ExamRecord } from './exam-record.ts';

const FORMAT = 1;
/** A command that keeps changing things leaves the cluster this long between two snapshots. */
const SAVE_AGAIN_AFTER_MS = 300;
/** The cluster's own progress, such as a rollout, is saved this often. A snapshot that failed is retried then too. */
const SAVE_EVERY_MS = 30_000;

export type ExamPractice = Pick<Practice, 'present' | 'heads' | 'task' | 'begin' | 'close' | 'gradeSaved'>;

interface SavedTask {
  readonly snapshot: ClusterSnapshot;
  readonly baseline: Baseline;
}

interface OpenCluster {
  readonly at: number;
  readonly key: string;
  readonly session: TaskSession;
  readonly ends: readonly (() => void)[];
}

const keyOf = ({ startedMs }: ExamRecord, at: number): string => `${startedMs}/${at}`;

async function snapshotOf({ snapshots }: Lab): Promise<ClusterSnapshot> {
  const { id } = await snapshots.take();
  const snapshot = await snapshots.read(id);
  await snapshots.remove(id);
  return snapshot;
}

export class TaskClusters {
  /** Why the latest snapshot isn't stored. */
  problem = '';
  /** The index of a task that has begun again, because its stored cluster was gone or unreadable. */
  lostAt: number | undefined;
  #open: OpenCluster | undefined;
  /** Counts the calls of `open` and `close`. An earlier one gives way. */
  #requests = 0;
  #isBeginning = false;
  #isInFront = false;
  #changes = 0;
  #savedChanges = 0;
  #cancelTimer: (() => void) | undefined;
  #saving: Promise<void> = Promise.resolve();
  /** A cluster that is closed in the middle of a snapshot never answers. */
  #giveUp: (() => void) | undefined;
  readonly #unstored = new Map<string, SavedTask>();

  constructor(
    private readonly options: { readonly device: ExamDevice; readonly practice: ExamPractice; onChange(): void },
    private readonly exam: { onSaved(at: number): void; onLeft(): void },
  ) {}

  /** The index of the task whose cluster is ready for the learner. */
  get readyAt(): number | undefined {
    return this.#open?.at;
  }

  /** Whether a reload at this instant would lose a change. */
  get isUnsaved(): boolean {
    return this.#savedChanges !== this.#changes || this.#unstored.size > 0;
  }

  /** Saves the open cluster, and starts or resumes that of the exam's current task. */
  async open(exam: ExamRecord): Promise<void> {
    const { practice, onChange } = this.options;
    const { at } = exam;
    const { id, seed, isBegun } = exam.items[at]!;
    const key = keyOf(exam, at);
    const request = ++this.#requests;
    await this.#detach();
    const [task, [read]] = await Promise.all([practice.task(id, seed), Promise.allSettled([this.#read(key)])]);
    if (request !== this.#requests) return;
    // If storage fails, the work may still be there, and a new cluster would overwrite it.
    if (read.status === 'rejected' && isBegun) throw read.reason;
    const from = read.status === 'fulfilled' ? read.value : undefined;
    this.lostAt = isBegun && !from ? at : undefined;
    this.#isBeginning = true;
    const [begun] = await Promise.allSettled([practice.begin(task, seed, { isExam: true, from })]);
    if (request !== this.#requests) return;
    this.#isBeginning = false;
    if (begun.status === 'rejected' && !(begun.reason instanceof TaskLeft)) throw begun.reason;
    if (!practice.present?.isExam) return this.exam.onLeft();
    const { session } = practice.present;
    const onWork = (): void => {
      if (this.#changes++ === this.#savedChanges) this.#saveAfter(0);
    };
    this.#open = { at, key, session, ends: [session.lab.on('change', onWork), session.lab.on('restore', onWork)] };
    this.#saveAfter(0);
    onChange();
  }

  /** Saves the open cluster and ends it. */
  async close(): Promise<void> {
    const request = ++this.#requests;
    await this.#detach();
    if (request !== this.#requests) return;
    const { practice } = this.options;
    const isOurs = this.#isBeginning || practice.present?.isExam;
    this.#isBeginning = this.#isInFront = false;
    if (isOurs) await practice.close();
  }

  /** Notices when a lesson, another task or the end of the lab has taken the cluster away. */
  follow(): void {
    const wasInFront = this.#isInFront;
    this.#isInFront = this.options.practice.present?.isExam === true;
    if (!wasInFront || this.#isInFront) return;
    this.#isBeginning = false;
    this.#giveUp?.();
    this.exam.onLeft();
  }

  /** A task that was never visited needs no cluster, and has no grade. */
  async grade(exam: ExamRecord, at: number): Promise<Grade | undefined> {
    const { id, seed, isBegun } = exam.items[at]!;
    if (!isBegun) return undefined;
    const [task, from] = await Promise.all([this.options.practice.task(id, seed), this.#read(keyOf(exam, at))]);
    if (!from) throw new Error("its cluster is no longer in the browser's storage");
    return this.options.practice.gradeSaved(task, seed, from);
  }

  /** Deletes every snapshot. */
  async clear(): Promise<void> {
    this.#unstored.clear();
    this.lostAt = undefined;
    this.problem = '';
    await ignoreFailure(this.options.device.clusters.clear(), 'the next exam deletes what is left');
  }

  async #detach(): Promise<void> {
    const open = this.#open;
    this.#open = undefined;
    this.#cancelTimer?.();
    if (open) {
      for (const end of open.ends) end();
      this.options.onChange();
      this.#save(open);
    }
    await this.#saving;
  }

  #saveAfter(ms: number): void {
    const open = this.#open;
    this.#cancelTimer?.();
    this.#cancelTimer = open && this.options.device.after(ms, () => this.#save(open));
  }

  #save(open: OpenCluster): void {
    this.#saving = this.#saving.then(async () => {
      const before = this.problem;
      const changes = this.#changes;
      try {
        await this.#store(open);
        if (this.#unstored.size === 0) this.problem = '';
      } catch (error) {
        this.problem = errorMessage(error);
      }
      this.#savedChanges = changes;
      if (open === this.#open) this.#saveAfter(changes === this.#changes ? SAVE_EVERY_MS : SAVE_AGAIN_AFTER_MS);
      if (this.problem !== before) this.options.onChange();
    });
  }

  async #store({ at, key, session }: OpenCluster): Promise<void> {
    if (session !== this.options.practice.present?.session) return;
    const snapshot = await Promise.race([snapshotOf(session.lab), new Promise<void>((resolve) => (this.#giveUp = resolve))]);
    if (!snapshot) return;
    this.#unstored.set(key, { snapshot, baseline: session.baseline! });
    try {
      for (const [each, { snapshot, baseline }] of this.#unstored) {
        await this.options.device.clusters.write(each, { format: FORMAT, baseline, snapshot: encodeSnapshot(snapshot) });
        this.#unstored.delete(each);
      }
    } finally {
      this.exam.onSaved(at);
    }
  }

  /** Resolves to undefined if there is none, or if it's damaged or has another format. The learner is told of each. */
  async #read(key: string): Promise<SavedTask | undefined> {
    if (this.#unstored.has(key)) return this.#unstored.get(key);
    const stored = await this.options.device.clusters.read(key);
    if (!isRecord(stored) || stored.format !== FORMAT || !Array.isArray(stored.snapshot)) return undefined;
    const values: unknown[] = stored.snapshot;
    let saved: SavedTask | undefined;
    problemOf(() => (saved = { snapshot: decodeSnapshot(values), baseline: stored.baseline as Baseline }));
    return saved;
  }
}
