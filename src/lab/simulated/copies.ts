/** Opens a drill's copies of a cluster, each in a simulation of its own. It needs nothing from Node, so a Web Worker can use it too. */
import { createSimulation, type Simulation, type SimulationOptions } from '#host/simulated';
import { createLab, memoryStore, type ClusterSnapshot, type Lab, type LabCourse } from '#lab';
import { labFetch } from '#lab/fetch';
import { labFile } from '#lab/file';
import { simulatedDataCentre } from './data-centre.ts';

export interface CopyOptions extends Pick<SimulationOptions, 'seed' | 'turn' | 'asset'> {
  readonly course: LabCourse | undefined;
}

interface SimulatedCopy {
  readonly lab: Lab;
  settle<T>(promise: Promise<T>, limitMs: number): Promise<T>;
}

/** Keeps lab time from passing while the course's files are read. */
export const withTimeHeld = (simulation: Simulation, course: LabCourse | undefined): LabCourse | undefined =>
  course && { ...course, read: (part) => simulation.outsideTime(async () => await course.read(part)) };

/** A copy has no `requestFile` and no downloads, so it never prompts. */
export async function openCopy(from: ClusterSnapshot, { course, ...options }: CopyOptions): Promise<SimulatedCopy> {
  const wallMs = from.state.lastWallMs;
  const simulation = createSimulation({ ...options, startWallMs: wallMs });
  const lab = await createLab({
    from,
    course: withTimeHeld(simulation, course),
    dataCentre: simulatedDataCentre(simulation),
    store: memoryStore(),
    cluster: 'drill',
    version: '',
    storage: 'memory',
    realWallMs: () => wallMs,
    fetchThrough: labFetch,
    file: labFile,
  });
  return { lab, settle: (promise, limitMs) => simulation.settle(promise, limitMs, 'the copy') };
}
