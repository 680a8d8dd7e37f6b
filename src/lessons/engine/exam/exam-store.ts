/**
 * Stores the running exam and its tasks' clusters, and migrates earlier formats. In format 2, tasks had no Kubernetes version. Format 1
 * also had one record for the whole site instead of one per folder and student, and a separate database for its clusters.
 */
import { homeFilesIn } from '#lab';
import { UNVERSIONED } from '#releases';
import { ignoreFailure } from '#stdlib';
import { isExamKey, snapshotIn, type AttemptStore } from '../attempts/attempt-store.ts';
import type { Device } from '../attempts/device.ts';
import type { StoredTask } from '../practice/open-task.ts';
import type { Baseline } from '../practice/task-session.ts';
import { isRecord } from '../progress/records.ts';
import { isExamRecord, type ExamItem, type ExamRecord } from './exam-record.ts';

const FORMAT = 3;

const oldKeyOf = ({ startedMs }: ExamRecord, at: number): string => `${startedMs}/${at}`;

/** The attempt key of the exam's task with the index `at`. */
export const taskKeyOf = (exam: ExamRecord, at: number): string => `exam/${oldKeyOf(exam, at)}`;

/** Adds the Kubernetes version to a task from an old record that lacks it. */
const migrateTask = (task: ExamItem): ExamItem =>
  task.kubernetesVersion === undefined ? { ...task, kubernetesVersion: UNVERSIONED } : task;

function parseExam(text: string | null): ExamRecord | undefined {
  const stored: unknown = JSON.parse(text ?? `{"format":${FORMAT}}`);
  if (!isRecord(stored) || ![1, 2, FORMAT].includes(stored.format as number) || (stored.exam !== undefined && !isExamRecord(stored.exam)))
    throw new Error(`the saved exam doesn't have format ${FORMAT}`);
  const { exam } = stored;
  return !exam || exam.kind === 'architecture' ? exam : { ...exam, items: exam.items.map(migrateTask) };
}

export class ExamStore {
  constructor(
    private readonly device: Device,
    private readonly attempts: AttemptStore,
  ) {}

  /** Reads the running exam, and throws if that fails. With `isOwnerUnknown`, it's a site-wide record that may be another student's. */
  read(): { exam: ExamRecord | undefined; isOwnerUnknown: boolean } {
    const { runningExam, oldExam } = this.device;
    const own = runningExam.read();
    return { exam: parseExam(own ?? oldExam.record.read()), isOwnerUnknown: own === null && oldExam.needsQuestion };
  }

  /** Writes the running exam, and throws if that fails. If it came from the site-wide record, that record is emptied. */
  write(exam: ExamRecord | undefined): void {
    const { runningExam, oldExam } = this.device;
    runningExam.write(JSON.stringify({ format: FORMAT, exam }));
    if (exam && oldExam.record.read()?.includes(`"startedMs":${exam.startedMs},`)) oldExam.record.write('{"format":1}');
  }

  /** Reads the stored cluster of the task with the index `at`. */
  async readTask(exam: ExamRecord, at: number): Promise<StoredTask | undefined> {
    return ((await this.attempts.read(taskKeyOf(exam, at))) as StoredTask | undefined) ?? this.#readOldTask(exam, at);
  }

  /** Deletes every exam's stored clusters, including those that `exam` has in format 1. */
  async deleteTasks(exam?: ExamRecord): Promise<void> {
    if (exam && exam.kind !== 'architecture') await ignoreFailure(this.#deleteOldTasks(exam), 'what is left only takes up space');
    await this.attempts.delete(({ key }) => isExamKey(key));
  }

  async #readOldTask(exam: ExamRecord, at: number): Promise<StoredTask | undefined> {
    const old = await this.device.oldExam.clusters.read(oldKeyOf(exam, at));
    if (!isRecord(old)) return undefined;
    const snapshot = snapshotIn(old);
    return snapshot && { snapshot, state: { baseline: old.baseline as Baseline } };
  }

  async #deleteOldTasks(exam: ExamRecord): Promise<void> {
    for (const [at, { id }] of exam.items.entries()) {
      const old = await this.#readOldTask(exam, at);
      if (!old) continue;
      await this.device.recover(homeFilesIn(old.snapshot), id);
      await this.device.oldExam.clusters.write({ [oldKeyOf(exam, at)]: undefined });
    }
  }
}
