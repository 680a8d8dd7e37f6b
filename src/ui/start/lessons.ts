/** Loads the course on first use, and opens the lesson, task, exam or scenario that the URL names. */
import type { Classroom, LessonOptions } from '#lab';
import { lessonParts, type PageWorkers, preparedAddresses as prepared } from '#lab/browser';
import type { Course, Device } from '#lessons';
import {
  deviceProgress,
  loadFollowCourse,
  localText,
  mayFollowLink,
  ownText,
  pageCourse,
  platformProgress,
  playsScenario,
  platformStudent,
  scoped,
} from '#ui';
import type { PageParameters, MountedPage } from '#ui';
import { errorMessage, ignoreFailure } from '#stdlib';
import { attemptsIn, claim, valuesIn } from './browser-storage.ts';

const EXAM = 'tabernetes-exam';

function deviceOf({ ephemeral, keepAttempts, readonly }: PageParameters, page: MountedPage): Omit<Device, 'after'> {
  const isInPlatform = Boolean(platformProgress() ?? platformStudent());
  return {
    keepsAttempts: !readonly && (isInPlatform ? Boolean(platformStudent()) : !ephemeral || keepAttempts),
    link: page.attemptName,
    // In a frame, don't ask before replacing an attempt. Frames store one attempt per step or seed, and a dialog would steal the focus
    // from the host page.
    mayReplace: parent === window && !page.isReturning ? mayFollowLink : undefined,
    values: attemptsIn(scoped('tabernetes-attempts')),
    lateLog: localText(scoped('tabernetes-late-log')),
    runningExam: localText(scoped(EXAM)),
    oldExam: { record: localText(EXAM), clusters: valuesIn(EXAM), needsQuestion: isInPlatform },
    claim: (key) => claim(scoped(key)),
    recover: page.recover,
    picture: page.picture,
  };
}

export function lessonsOf(
  parameters: PageParameters,
  page: MountedPage,
  workers: PageWorkers['pool'],
  onLoad?: (classroom: Classroom) => void,
): LessonOptions {
  const { lesson, step, task, exam, embed, readonly } = parameters;
  let course: Course | undefined;
  const first: LessonOptions['first'] = {
    async open(load) {
      const loaded = (await load()) as Course;
      if (!task && lesson === undefined && !exam) return loaded.scenario?.open();
      if (!task && lesson === undefined) return loaded.exam.resume();
      // Also resume a running multiple-choice test. It has no cluster, so a lesson or task can be open at the same time.
      if (exam && !readonly && loaded.exam.running?.kind === 'architecture') await loaded.exam.resume();
      if (task) return loaded.practice.resume(task.id, task.seed, page.isReturning ? 'never' : 'other-seed');
      // In a frame, start a finished lesson over instead of showing its end, or the host page would get the completion event again.
      return loaded.resume(lesson!, step, page.isReturning && parent === window && !readonly);
    },
    // Show the error, unless an open task is already showing it.
    onRefused: (error, retry) => void ((task && course?.practice.present) || page.notify(errorMessage(error), retry)),
  };
  return {
    async load(classroom) {
      const [{ Course }, { lessonLabs, after }, scenarios] = await Promise.all([
        import('#lessons'),
        lessonParts(),
        playsScenario() ? import('./scenario.ts') : undefined,
        loadFollowCourse(),
      ]);
      course = new Course({
        classroom,
        ownText,
        course: pageCourse(),
        scenario: scenarios?.scenarioOf(parameters, page, workers),
        kubernetesVersion: parameters.courseVersion,
        language: document.documentElement.lang,
        storeOf: platformProgress() ?? deviceProgress,
        device: { ...deviceOf(parameters, page), after },
        ...lessonLabs({ workers, prepared, ...page.labOptions }, embed),
      });
      onLoad?.(classroom);
      // Request the lessons' texts ahead of the lesson view's many files, because a lesson's cluster can't start without its text.
      if (!embed && !task && parameters.panels.includes('lesson')) void ignoreFailure(course.heads(), 'opening a lesson reports it');
      await page.teach(course);
      return course;
    },
    ...((task || (exam && !readonly) || lesson !== undefined || playsScenario()) && { first }),
  };
}
