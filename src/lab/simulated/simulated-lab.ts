/** Builds a lab on a simulation, as ../browser/make-lab.ts does on Web Workers. */
import { createSimulation, type Simulation } from '#host/simulated';
import { createLab, memoryStore, type Lab, type LabOptions, type LabStore, type ClusterSnapshot, type PreparedClusterCache } from '#lab';
import { shapeKey, completeSpec, whySpecInvalid, type ClusterSpec } from '#spec';
import { labFetch } from '#lab/fetch';
import { labFile } from '#lab/file';
import { openCopy, withTimeHeld } from '#lab/simulated/copies';
import { ignoreFailure } from '#stdlib';
import { simulatedDataCentre } from './data-centre.ts';
import { createNodeTurns } from './node-turns.ts';
import { SimulatedTime } from './simulated-time.ts';

/** Wall clock at the beginning of every simulation. */
export const SIMULATED_START_MS = Date.UTC(2026, 0, 5, 9, 0, 0);

/** The most lab time that taking a snapshot may need. */
const SNAPSHOT_LIMIT_MS = 120_000;

/** Returns a data file that a browser would download. They're bundled here, because real I/O would make runs nondeterministic. */
function asset(name: string): Promise<string> {
  const assets: Readonly<Record<string, Record<string, string>>> = {
    // scripts/api-descriptions.mjs writes this file.
    explain: import.meta.glob<string>('../../../node_modules/.cache/tabernetes/descriptions.json', {
      exhaustive: true,
      eager: true,
      query: '?raw',
      import: 'default',
    }),
    'gateway-crds': import.meta.glob<string>('../../addons/gateway/crds.yaml', { eager: true, query: '?raw', import: 'default' }),
    'ingress-nginx': import.meta.glob<string>('../../addons/ingress/manifest.yaml', { eager: true, query: '?raw', import: 'default' }),
    'metrics-server': import.meta.glob<string>('../../addons/metrics-server/manifest.yaml', {
      eager: true,
      query: '?raw',
      import: 'default',
    }),
  };
  const [text] = Object.values(assets[name] ?? {});
  return text === undefined ? Promise.reject(new Error(`no asset ${name}`)) : Promise.resolve(text);
}

/** Keeps lab time from passing during real work. Unlike with `outsideTime` alone, the work also finishes if the simulation isn't running. */
function holdingTime<T>(simulation: Simulation, work: Promise<T>): Promise<T> {
  void simulation.outsideTime(() => ignoreFailure(work, 'the caller gets the error'));
  return work;
}

/** A simulated lab, together with the simulation that advances its time. */
export interface SimulatedLab {
  readonly lab: Lab;
  readonly simulation: Simulation;
  readonly time: SimulatedTime;
  /** Runs the simulation until `promise` settles, for at most `limitMs` of lab time. `what` names the wait in the timeout error. */
  settle<T>(promise: Promise<T>, limitMs?: number, what?: string): Promise<T>;
  /** Runs a command line on the workstation and returns its output. */
  run(line: string, limitMs?: number): ReturnType<Lab['run']>;
}

/** Options for starting a simulated lab. By default, it boots from scratch at a fixed date. */
export interface SimulatedStart extends Pick<LabOptions, 'downloads' | 'requestFile' | 'resume' | 'course'> {
  /** The simulation of an earlier, closed lab. The new lab reuses it, and so finds that lab's disks. */
  readonly simulation?: Simulation;
  /** A cache of booted clusters to resume from. It's not used if the spec has a seed. */
  readonly prepared?: PreparedClusterCache | undefined;
  readonly from?: ClusterSnapshot;
  readonly wallMs?: number;
  /** A running clock, instead of the fixed `wallMs`. */
  readonly clock?: Pick<LabOptions, 'realWallMs' | 'headStartMs'> | undefined;
}

/** Creates a lab with its own simulation. The cluster boots only while the simulation runs, so call `settle(lab.ready)` next. */
export async function simulatedLab(
  seed: string,
  spec: Partial<ClusterSpec> = {},
  store: LabStore = memoryStore(),
  { simulation: earlier, resume, prepared, from, downloads, requestFile, course, clock, wallMs = SIMULATED_START_MS }: SimulatedStart = {},
): Promise<SimulatedLab> {
  const simulation = earlier ?? createSimulation({ seed, turn: createNodeTurns(), startWallMs: wallMs, asset });
  // Get the prepared snapshot before creating the lab, or this lab's time would advance while another simulation boots that cluster.
  const shape = completeSpec(spec);
  const snapshot = spec.seed === undefined && whySpecInvalid(shape).length === 0 ? await prepared?.get(shape) : undefined;
  const time = new SimulatedTime(simulation);
  const dataCentre = simulatedDataCentre(simulation, time);
  const lab = await createLab({
    spec,
    dataCentre,
    store,
    cluster: 'simulated',
    version: Object.values(import.meta.glob<string>('/package.json', { eager: true, import: 'version' }))[0] ?? '',
    storage: 'memory',
    realWallMs: () => wallMs,
    ...clock,
    prepared: (wanted) => (snapshot && shapeKey(wanted) === shapeKey(shape) ? () => Promise.resolve(snapshot) : undefined),
    from,
    resume,
    downloads: downloads && ((url) => simulation.outsideTime(async () => await downloads(url))),
    requestFile,
    course: withTimeHeld(simulation, course),
    async drill(take, options) {
      const copied = await simulation.settle(take(), SNAPSHOT_LIMIT_MS, 'the snapshot for a drill');
      const open = (start: ClusterSnapshot) => openCopy(start, { seed, turn: createNodeTurns(), asset, course });
      const running = import('#lab/drill').then(({ runDrill, Trials }) => runDrill(copied, new Trials(open, options.signal), options));
      return holdingTime(simulation, running);
    },
    fetchThrough: labFetch,
    file: {
      write: (values) => holdingTime(simulation, labFile.write(values)),
      read: (file) => holdingTime(simulation, labFile.read(file)),
    },
  });
  const settle = <T>(promise: Promise<T>, limitMs = 120_000, what = 'the lab'): Promise<T> => simulation.settle(promise, limitMs, what);
  return { lab, simulation, time, settle, run: (line, limitMs) => settle(lab.run(line), limitMs, line) };
}
