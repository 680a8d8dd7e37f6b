/** Opens a task from anywhere in the page. */
import { TaskLeft } from '#lessons';
import type { Views } from '../context.ts';
import { practiceTexts } from '../../i18n/en/practice.ts';
import { reasonOf } from '../../i18n/reason-of.ts';
import { mayLeaveTask } from './leave-task.ts';

/** Always starts on a fresh cluster, and without a seed with the next variant. The page says what goes wrong. */
export async function openTask(views: Views, id: string, seed?: number): Promise<void> {
  const { lab, learning } = views;
  if (!(await mayLeaveTask(views))) return;
  const before = learning.session;
  try {
    await lab.lab?.practice.open(id, seed);
  } catch (error) {
    if (error instanceof TaskLeft) return;
    // A task that is on screen reports its own failure.
    if (learning.session === before || learning.task?.phase !== 'failed')
      lab.notify(() => practiceTexts().task.notOpened(reasonOf(error)), 'bad');
  }
}
