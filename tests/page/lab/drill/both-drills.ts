/** The page of designs.test.ts. It plays one trial from one snapshot twice: as the product does, and with a worker for each machine. */
import { WorkerPool } from '#host/browser';
import { decodeSnapshot, type ClusterSnapshot, type DrillAction, type DrillOptions, type DrillReport } from '#lab';
import { makeLab } from '#lab/browser';
import { runDrill, Trials } from '#lab/drill';
import { drillInWorker } from '../../../../src/lab/browser/drill-in-worker.ts';
import { startWorker } from '../../../../src/lab/browser/start-worker.ts';

export interface ChosenTrial {
  readonly action: DrillAction;
  readonly machine: string;
  readonly isZone: boolean;
}

const pool = new WorkerPool(startWorker);

async function openOnWorkers(from: ClusterSnapshot) {
  const lab = await makeLab({
    spec: {},
    from,
    cluster: 'drill',
    storage: 'memory',
    rate: 0,
    workers: () => Promise.resolve(pool),
    realWallMs: () => from.state.lastWallMs,
  });
  return { lab, settle: <T>(promise: Promise<T>) => promise };
}

export async function playBoth(encoded: string, { action, machine, isZone }: ChosenTrial) {
  const snapshot = decodeSnapshot(JSON.parse(encoded) as unknown[]);
  const where = isZone ? { machines: [], zones: true } : { machines: [machine] };
  const options: DrillOptions = { actions: [action], ...where, isWanted: (trial) => trial.machine === machine };
  const [onSimulator, onWorkers]: DrillReport[] = await Promise.all([
    drillInWorker(pool, { assets: {}, course: undefined }, snapshot, options),
    runDrill(snapshot, new Trials(openOnWorkers, undefined), options),
  ]);
  return { onSimulator: onSimulator!, onWorkers: onWorkers! };
}
