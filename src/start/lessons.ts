/** Loads the course on first use, and opens the lesson, task or exam that the URL names. */
import type { LessonOptions } from '#lab';
import { lessonParts, onDevice, type pageWorkers, preparedAddresses as prepared } from '#lab/browser';
import type { Course } from '#lessons';
import { ownText, platformProgress, loadFollowCourse, type PageParameters, type MountedPage } from '#ui';
import { errorMessage } from '#stdlib';

export function lessonsOf(
  { lesson, step, task, exam, embed, readonly }: PageParameters,
  page: MountedPage,
  workers: ReturnType<typeof pageWorkers>,
): LessonOptions {
  const storeOf = platformProgress() ?? onDevice;
  let course: Course;
  const first: LessonOptions['first'] = {
    open({ lessons, practice }) {
      if (task) return practice.open(task.id, task.seed);
      if (lesson === undefined) return lessons.list().then(() => course.exam.resume());
      return page.resumesLesson && step === undefined ? lessons.list().then(() => course.resume(lesson)) : lessons.open(lesson, step);
    },
    // A task that is on screen reports its own failure.
    onRefused: (error) => void ((task && course?.practice.present) || page.notify(errorMessage(error))),
  };
  return {
    async load(classroom) {
      const [{ Course }, { lessonLabs }] = await Promise.all([import('#lessons'), lessonParts(), loadFollowCourse()]);
      course = new Course({
        classroom,
        ownText,
        language: document.documentElement.lang,
        store: storeOf('tabernetes-progress'),
        quizStore: storeOf('tabernetes-quizzes'),
        taskStore: storeOf('tabernetes-tasks'),
        faultStore: storeOf('tabernetes-faults'),
        reviewStore: storeOf('tabernetes-review'),
        ...lessonLabs({ workers, prepared }, embed, storeOf('tabernetes-exams')),
      });
      await page.teach(course);
      return course;
    },
    ...(task || (exam && !readonly) || lesson !== undefined ? { first } : {}),
  };
}
