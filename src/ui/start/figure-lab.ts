/** Starts a figure's cluster in memory. Closing it ends all of its workers at once. */
import { lessonParts, preparedAddresses as prepared } from '#lab/browser';
import type { ClusterSpec } from '#spec';
import { ignoreFailure } from '#stdlib';
import { pageCourse, type FigureLab } from '#ui';
import { AutoPause } from './frames/auto-pause.ts';
import { runWhileInView } from './frames/run-while-in-view.ts';
import { endUnused, workers } from './workers.ts';

export async function openFigureLab(spec: Partial<ClusterSpec>, isOwn: boolean): Promise<FigureLab> {
  try {
    const [{ lessonLabs }, { internalsOf }, pool] = await Promise.all([lessonParts(), import('#lab'), workers()]);
    const { openLab, schedule } = lessonLabs({ workers, prepared, course: pageCourse() }, true);
    const lab = await openLab(spec, undefined, undefined, isOwn);
    const closing = new AbortController();
    const pause = new AutoPause(lab, (until) => {
      if (!closing.signal.aborted) void ignoreFailure(internalsOf(lab).holdTime(until), 'the lab reports a clock that fails');
    });
    runWhileInView(() => pause.keepRunning(), closing.signal);
    void ignoreFailure(lab.ready, 'the figure reports a failed boot').then(endUnused);
    window.lab = lab;
    const close = (): void => {
      closing.abort('closed');
      if (window.lab === lab) Reflect.deleteProperty(window, 'lab');
      lab.close();
      pool.clear();
      endUnused();
    };
    return { lab, schedule, close };
  } catch (error) {
    endUnused();
    throw error;
  }
}
