/** Runs a drill whose copies are on the simulator, in one Web Worker (workers/drill.ts). The worker ends with the drill. */
import { connectService, type WorkerPool } from '#host/browser';
import type { ClusterSnapshot, DrillOptions, DrillReport, LabCourse } from '#lab';
import { runDrill, type TrialRunner } from '#lab/drill';

interface DrillSetup {
  readonly assets: Readonly<Record<string, string>>;
  readonly course: Omit<LabCourse, 'read' | 'zippedFiles'> | undefined;
  /** The channel on which the worker messages itself, if the page has to relay it. */
  readonly loop: number | undefined;
}

/** What the drill's worker offers. */
export interface DrillService extends TrialRunner {
  open(setup: DrillSetup, readCourse: LabCourse['read']): Promise<void>;
  close(): void;
}

/** An author's course has more fields, including functions, which can't be sent to a worker. */
function dataOf(course: LabCourse): DrillSetup['course'] {
  const { id, repository, mappings, cluster, servicesOnLocalhost, images, executables, namedSamples, filesHash, leavesHomeEmpty } = course;
  return { id, repository, mappings, cluster, servicesOnLocalhost, images, executables, namedSamples, filesHash, leavesHomeEmpty };
}

export async function drillInWorker(
  pool: WorkerPool,
  { assets, course }: { readonly assets: DrillSetup['assets']; readonly course: LabCourse | undefined },
  original: ClusterSnapshot,
  options: DrillOptions,
): Promise<DrillReport> {
  const { signal } = options;
  signal?.throwIfAborted();
  const service = connectService<DrillService>(pool, 'drill');
  const cancel = (): void => service.end(signal?.reason);
  signal?.addEventListener('abort', cancel);
  const runner: TrialRunner = {
    async begin(snapshot, settings) {
      await service.remote.open({ assets, course: course && dataOf(course), loop: service.loop }, (part) => course!.read(part));
      return service.remote.begin(snapshot, settings);
    },
    async run(trial, limitSeconds, onTime) {
      let isRunning = true;
      // The times come on a channel of their own, so one may arrive after the result.
      const onRunningTime = (labSeconds: number): void => {
        try {
          if (isRunning) onTime(labSeconds);
        } catch (error) {
          service.end(error);
        }
      };
      return service.remote.run(trial, limitSeconds, onRunningTime).finally(() => (isRunning = false));
    },
  };
  try {
    return await runDrill(original, runner, options);
  } finally {
    signal?.removeEventListener('abort', cancel);
    service.end(new Error('the drill has ended'));
  }
}
