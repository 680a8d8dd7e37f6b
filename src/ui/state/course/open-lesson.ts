/** Opens a lesson from anywhere in the page. The lessons are fetched only then. */
import type { Views } from '../context.ts';
import { frameTexts } from '../../i18n/en/frame.ts';
import { reasonOf } from '../../i18n/reason-of.ts';

/** Without a step it goes on where the learner was. What goes wrong is said in the page. */
export async function openLesson(views: Views, id: string, step?: number): Promise<void> {
  const { lab, router, learning } = views;
  const hasFailed = (): boolean => learning.lesson?.lesson.id === id && learning.lesson.session.state.phase === 'failed';
  if (learning.lesson?.lesson.id === id && step === undefined && !hasFailed()) return router.showLesson();
  try {
    if (learning.task && !(await (await import('./leave-task.ts')).mayLeaveTask(views))) return;
    // Asking the lab loads the course.
    if (!learning.course) await lab.lab?.lessons.list();
    await (step === undefined ? learning.course?.choose(id) : learning.course?.open(id, step));
  } catch (error) {
    // A lesson that is on screen tells of its failure itself.
    if (!hasFailed())
      lab.notify(
        () => frameTexts().lessons.notOpened(reasonOf(error)),
        'bad',
        () => openLesson(views, id, step),
      );
  }
}
