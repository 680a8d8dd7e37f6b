/** A reactive view of the learner's exams. Changes to `course.exam` are observed through the course's change events. */
import { PARKED_MAX, type Course, type ExamKind, type ExamRecord } from '#lessons';
import { examTexts } from '#texts/en/exam.ts';
import { homeTexts } from '#texts/en/home.ts';
import { learnTexts } from '#texts/en/learn.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../../state/context.ts';
import { mayLeaveTask, mayStop } from '../../../state/course/leave-task.ts';
import { QUESTIONS, type Question, type QuizPart } from '../quiz/questions.ts';

/** The questions of the architecture test, which are those of all quizzes. */
export const TEST_QUESTIONS: readonly (Question & { readonly group: QuizPart })[] = Object.entries(QUESTIONS).flatMap(([part, questions]) =>
  questions.map((question) => ({ ...question, group: part as QuizPart })),
);

/** Looks up a question by ID. Returns undefined if a later version of the lab has dropped it. */
export const questionOf = (id: string): Question | undefined => TEST_QUESTIONS.find((question) => question.id === id);

/** The name of a task's domain, or of the part that a question comes from. */
export function groupName({ kind }: ExamRecord, group: string): string {
  const domains: Readonly<Record<string, string>> = learnTexts().end.domains;
  return (kind === 'architecture' ? homeTexts().parts[group as QuizPart]?.title : domains[group]) ?? group;
}

/** The exam's state and actions for components. It assumes that the course has loaded. */
export class ExamView {
  readonly #views: Views;
  isStarting = $state(false);

  constructor(views: Views) {
    this.#views = views;
  }

  get course(): Course {
    const { learning } = this.#views;
    return learning.watch(learning.course)!;
  }

  /** The course's exam. It's always the same object, so a `$derived` holding it wouldn't update. Read its fields through this getter. */
  get exam(): Course['exam'] {
    return this.course.exam;
  }

  get running(): ExamRecord | undefined {
    return this.exam.running;
  }

  async start(kind: ExamKind): Promise<void> {
    if (!(await mayLeaveTask(this.#views)) || this.isStarting) return;
    this.isStarting = true;
    try {
      await this.exam.start(kind, TEST_QUESTIONS);
    } catch (error) {
      this.#views.lab.notify(
        () => examTexts().start.notStarted(reasonOf(error)),
        'bad',
        () => this.start(kind),
      );
    }
    this.isStarting = false;
    this.#showWithoutCluster();
  }

  async resume(): Promise<void> {
    const { router, learning } = this.#views;
    if (learning.task?.isExam) return router.showLesson();
    if (!(await mayLeaveTask(this.#views))) return;
    router.go('practice', 'exam');
    await this.exam.resume();
  }

  /** Grades an exam whose time is up. If the clock was corrected meanwhile, the exam continues instead. */
  async grade(): Promise<void> {
    await this.resume();
    if (this.exam.isOverdue) await this.exam.end();
  }

  /** Resolves to the indexes of the tasks in which a command is running, including one that was just entered. */
  async busyTasks(): Promise<number[]> {
    await this.#views.terminals.front?.untilLineStarts();
    return this.exam.clusters.busyTasks();
  }

  async go(at: number): Promise<void> {
    await this.#views.terminals.front?.untilLineStarts();
    const displaced = await this.exam.clusters.displacedBy(at);
    if (displaced === undefined || (await mayStop([displaced], [examTexts().sitting.stopForRoom(PARKED_MAX)]))) await this.exam.go(at);
  }

  async leave(): Promise<void> {
    if (await mayStop(await this.busyTasks())) await this.exam.leave();
  }

  /** Goes to the exam screen if no exam task is open. Opening a task switches the view by itself. */
  #showWithoutCluster(): void {
    const { router, learning } = this.#views;
    if (this.exam.isOpen && !learning.task?.isExam) router.go('practice', 'exam');
  }
}
