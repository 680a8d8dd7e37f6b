/** The tasks of a page's own thread by Chromium's trace, in processor time: on a busy machine waiting for a core is not work. */
import type { Page } from 'playwright';

/** Of the Trace Event Format. `tdur` is the thread's processor time, microseconds. */
interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly tdur?: number;
}

/** Set by the page, so that its thread is known among those of workers and browser. */
const MARK = 'thread of the page';
const TASK = 'ThreadControllerImpl::RunTask';

/** Milliseconds of each task that the page ran during `act`. Rejects where the trace is incomplete. */
export async function pageTasksMs(page: Page, act: () => Promise<void>): Promise<number[]> {
  const session = await page.context().newCDPSession(page);
  const events: TraceEvent[] = [];
  session.on('Tracing.dataCollected', ({ value }) => {
    for (const event of value as unknown as TraceEvent[]) if (event.name === TASK || event.name === MARK) events.push(event);
  });
  const isLossy = new Promise((resolve) => session.once('Tracing.tracingComplete', ({ dataLossOccurred }) => resolve(dataLossOccurred)));
  await session.send('Tracing.start', {
    traceConfig: { includedCategories: ['toplevel', 'blink.user_timing'], excludedCategories: ['*'] },
  });
  await page.evaluate((name) => void performance.mark(name), MARK);
  await act();
  await session.send('Tracing.end');
  if (await isLossy) throw new Error('the trace has lost events');
  await session.detach();
  const mark = events.find(({ name }) => name === MARK);
  const tasks = events.flatMap(({ pid, tid, tdur }) => (pid === mark?.pid && tid === mark.tid && tdur !== undefined ? [tdur / 1_000] : []));
  if (tasks.length === 0) throw new Error('the trace has no task of the page with its processor time');
  return tasks;
}
