/** Holds the course, and the lesson or task that is open. */
import type { Course, OpenLesson, OpenTask } from '#lessons';

/** The facts about the lesson step on screen that other parts of the page depend on. */
interface ShownStep {
  readonly isPassed: boolean;
  readonly hasTimeline: boolean;
  /** Whether the step shows visitors, at once or after its guess. */
  readonly hasVisitors: boolean;
  /** When the step began, on the lab's wall clock. */
  readonly startMs: number;
  /** The key that the step shows in the etcd view, and the field of its value that matters. */
  readonly etcd: { readonly key: string; readonly field: string | undefined } | undefined;
}

export class Learning {
  #course = $state.raw<Course>();
  #open = $state.raw<{ readonly lesson?: OpenLesson | undefined; readonly task?: OpenTask | undefined }>({});
  #step = $state.raw<ShownStep>();
  #isAuthoring = $state(false);
  #holdsDiagnoses = $state(false);

  /** The course, or undefined until `lab.lessons` is first used and loads it. */
  readonly course = $derived(this.#course);
  readonly lesson = $derived(this.#open.lesson);
  /** The open task. It uses the lesson's column, so a task and a lesson are never both open. */
  readonly task = $derived(this.#open.task);
  /** The open lesson's or task's session. Undefined while the learner's own cluster is shown. */
  readonly session: object | undefined = $derived((this.lesson ?? this.task)?.session);
  /** The current attempt. It's mutated in place, so read its fields through `watch`. */
  readonly attempt = $derived(this.watch(this.#course)?.attempts.current);
  /** The page's scenario, unless a lesson or task is open. */
  readonly scenario = $derived(this.watch(this.#course)?.scenario?.present);
  /** Whether diagnoses wait until the learner asks for them, as they do in a scenario's dock. */
  readonly holdsDiagnoses = $derived(this.#holdsDiagnoses);
  readonly isExam = $derived(this.task?.isExam === true);
  /** Whether the learner is still reading a step that has passed, so that the next step's question isn't on screen yet. */
  readonly isOnPassedStep = $derived(this.#step?.isPassed === true);
  /** When the step on screen began. It's Infinity outside a lesson. */
  readonly stepStartMs = $derived((this.lesson && this.#step?.startMs) ?? Infinity);
  readonly stepKey = $derived(this.lesson && this.#step?.etcd);
  readonly hidesTimeline = $derived(this.lesson !== undefined && this.#step?.hasTimeline === false);
  readonly showsVisitors = $derived(this.lesson !== undefined && this.#step?.hasVisitors === true);
  /** Whether the author's tools are open. It's kept here so that they stay open when the lesson's file is reloaded. */
  readonly isAuthoring = $derived(this.#isAuthoring);

  /**
   * Returns its argument, and makes the calling effect rerun after each change to the course. The course's objects are mutated in place, so
   * they aren't reactive.
   */
  watch<Part>(part: Part): Part {
    void this.#open;
    return part;
  }

  update(course: Course): void {
    this.#course = course;
    this.#open = { lesson: course.present, task: course.practice.present };
  }

  showStep(step: ShownStep): void {
    this.#step = step;
  }

  holdDiagnoses(holds: boolean): void {
    this.#holdsDiagnoses = holds;
  }

  setAuthoring(isAuthoring: boolean): void {
    this.#isAuthoring = isAuthoring;
  }
}
