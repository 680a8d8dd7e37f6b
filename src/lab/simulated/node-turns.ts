/**
 * The simulation's turns in Node. A turn only has to wait until all microtasks have run, and so does a `process.nextTick` that is called
 * from a microtask. That's much cheaper than a pass of the event loop, which makes system calls.
 */

/** Every so many turns wait for the event loop, so that real I/O and timers continue while the simulation runs. */
const TURNS_PER_EVENT_LOOP = 16;

/** Returns a function that runs callbacks in order, each after the microtasks of the one before it. */
export function createNodeTurns(): (callback: () => void) => void {
  const waiting: (() => void)[] = [];
  const resolved = Promise.resolve();
  let isScheduled = false;
  let count = 0;
  const runNext = (): void => {
    const callback = waiting.shift()!;
    isScheduled = false;
    if (waiting.length > 0) schedule();
    callback();
  };
  const afterMicrotasks = (): void => process.nextTick(runNext);
  const schedule = (): void => {
    isScheduled = true;
    if (++count % TURNS_PER_EVENT_LOOP === 0) setImmediate(runNext);
    else void resolved.then(afterMicrotasks);
  };
  return (callback) => {
    waiting.push(callback);
    if (!isScheduled) schedule();
  };
}
