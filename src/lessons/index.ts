/**
 * The lessons, practice tasks and mock exams. content/ has their Markdown files, and engine/ parses them and runs them on a cluster.
 * Start with engine/file/lesson.ts for the data model, then engine/session.ts, which runs one lesson, and engine/course/course.ts, which
 * opens lessons and saves progress.
 *
 * Terms: a "play" is one scripted action, such as a command or a fault. A "guess" is a step's prediction question. A "trick" is a wrong
 * solution that tests expect to fail. A "head" is the metadata of a lesson, task or attempt. "Own" content comes from a teacher's file.
 */
export { Course } from './engine/course/course.ts';
export type { OpenScenario } from './engine/scenarios/open-scenario.ts';
export { isOwnLesson, type PageScenario } from './engine/course/course-options.ts';
export { COMPETENCIES, DOMAIN_WEIGHTS, DOMAINS, type Domain } from './engine/file/curriculum.ts';
export { lineText, solutionText } from './engine/file/plain-text.ts';
export { questionTexts } from './engine/review/review.ts';
export type { QuestionTexts } from './engine/progress/cards.ts';
export { isTaskFile, readTask, translateTask } from './engine/file/read-task.ts';
export { LAB_MACHINE } from './engine/file/warnings.ts';
export { translateLesson } from './engine/file/translate.ts';
export { COLLATERAL, type Task, type TaskCheck, type TaskHead } from './engine/file/task.ts';
export type { Account } from './engine/incident/account.ts';
export type { LoadPoint } from './engine/incident/load-record.ts';
export { shownIncident, type ShownIncident } from './engine/incident/shown-timeline.ts';
export { TaskLeft, type OpenTask } from './engine/practice/open-task.ts';
export type { DrillMiss } from './engine/practice/drill-checks.ts';
export { isOfCurrentChecks, type Grade } from './engine/practice/grade.ts';
export type { TaskResult } from './engine/progress/tasks.ts';
export { taskHeads, taskOf } from './content/tasks/library.ts';
export { coreLessons, lessonAfter, trackOf, TRACKS, type Track } from './engine/course/next-lesson.ts';
export { FAULT_COUNT, FIND_THE_FAULT, isFaultSolved } from './engine/course/progress-of.ts';
export { compareAttempts, latestOf } from './engine/progress/lessons.ts';
export { timeAfter, type TextStore } from './engine/progress/records.ts';
export { examEntries, ProgressStore, RECORD_KINDS } from './engine/progress/store.ts';
export { ATTEMPTS_MAX } from './engine/attempts/attempt-store.ts';
export type { Device, ValueStore } from './engine/attempts/device.ts';
export { PARKED_MAX } from './engine/exam/task-clusters.ts';
export { resultsText } from './engine/course/results.ts';
export { tryExpression } from './engine/course/try-expression.ts';
export { ATTEMPTS_VERSION } from './engine/attempts/attempt-migrations.ts';
export { deadlineOf, EXAM_MINUTES, examScore, isExamRecord, PASS_MARK, type ExamKind, type ExamRecord } from './engine/exam/exam-record.ts';
export { lessonHeads, lessonOf } from './content/library.ts';
export { searchableCourse, type Searchable } from './content/searchable.ts';
export { commandsIn, setsOwnPace } from './engine/file/commands.ts';
export { findMark, marksOf, type MarkRange } from './engine/file/marks.ts';
export { commandsOfStep, type CommandRun } from './engine/command-log.ts';
export { hasFailed, INTERRUPTED, isTooEarly, needsRepeat, remainingTasks, standingOf } from './engine/command-verdict.ts';
export { MISSING_VALUE } from './engine/passed-step.ts';
export { Waits } from './engine/waits.ts';
export { PlayError } from './engine/play.ts';
export { TaskSession } from './engine/practice/task-session.ts';
export { allSteps, readsGuess, stepAt, type Play } from './engine/file/lesson.ts';
export { shownChoices } from './engine/file/guesses.ts';
export { visitedAt } from './engine/file/visitors.ts';
export type { Explanation } from './engine/findings/explanation.ts';
export { LessonError, problemText, type Problem } from './engine/file/lesson-error.ts';
export { readLesson } from './engine/file/read-lesson.ts';
export { figureHeadOf, figureOf, readFigure, type FigureHead } from './engine/file/figure.ts';
export { ownFigure } from './engine/course/own-content.ts';
export { builtInFigure, FIGURE_NAMES } from './content/figures/library.ts';
export { LessonSession } from './engine/session.ts';
export type { Lesson } from './engine/file/lesson.ts';
export type { OpenLesson } from './engine/course/course.ts';
export type { LessonProgress } from './engine/progress/lessons.ts';
export type { Advice, Fix, Piece } from './engine/coach/advice.ts';
export { lineToPaste } from './engine/coach/fixes.ts';
export type { NoteName } from './engine/coach/rule-list.ts';
export type { QuizResult, QuizSitting } from './engine/progress/quizzes.ts';
export type { Answer } from './engine/outcomes.ts';
export type { SessionState } from './engine/session-state.ts';
export type {
  Block,
  Check,
  Command,
  Guess,
  Inline,
  LessonHead,
  Mark,
  Output,
  Part,
  Scene,
  SceneDetail,
  Step,
  Template,
} from './engine/file/lesson.ts';
export { chainedIn, isSameCommand } from './engine/command-lines/compare.ts';
