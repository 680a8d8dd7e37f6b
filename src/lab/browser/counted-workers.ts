/** Keeps track of a page's workers, across the learner's own cluster, a lesson's, and those in a comparison. */
import { isService, type StartWorker } from './start-worker.ts';

/** Wraps `start` so that it throws if `maxMachines` machines are already running, and so that the workers end when the page is left. */
export function countedWorkers(start: StartWorker, maxMachines: number): StartWorker {
  const machines = new Set<Worker>();
  const services = new Set<Worker>();
  // The back/forward cache would keep their memory, although the page reloads when it returns.
  addEventListener('pagehide', ({ persisted }) => {
    if (persisted) for (const worker of [...machines, ...services]) worker.terminate();
  });
  return (entry, name) => {
    const running = isService(entry) ? services : machines;
    if (running === machines && machines.size >= maxMachines)
      throw new RangeError(`one tab can run ${maxMachines} machines across all its clusters; power some off first`);
    const worker = start(entry, name);
    const terminate = worker.terminate.bind(worker);
    running.add(worker);
    worker.terminate = () => {
      running.delete(worker);
      terminate();
    };
    return worker;
  };
}
