/** A kubelet's context made of fakes: a manual clock, files in memory, and a container runtime that holds one pod. */
import type { Pod } from '#api';
import type { EventRecorder } from '#client';
import type { cri } from '#contracts';
import { createCrypto, NO_CHECKPOINT, RpcError, seededRandom, type Checkpoint, type Clock, type Files, type Process } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import { readSettings, type KubeletSettings } from '../../../../src/node/kubelet/configuration.ts';
import type { KubeletContext } from '../../../../src/node/kubelet/context.ts';
import type { CriClient } from '../../../../src/node/kubelet/cri-client.ts';
import { PodLifecycle } from '../../../../src/node/kubelet/pod-lifecycle.ts';
import type { PodRecord } from '../../../../src/node/kubelet/pod-record.ts';
import type { Volumes } from '../../../../src/node/kubelet/volumes/index.ts';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';
import { createManualClock } from '../../control-plane/apiserver/lab/manual-clock.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';
import { FACTS, imageOf, running, runtimeOf, sandboxOf, START_MS } from './pod-fixtures.ts';

const MACHINE = { hostname: 'worker-1', address: FACTS.hostIp, cpus: 4, memoryBytes: 8 * 1024 ** 3, storageBytes: 100 * 1024 ** 3 };
const SETTINGS = readSettings([], createFileTree({ nowMs: () => 0 }), { ...MACHINE, release: releaseNamed(CURRENT) });

/** Returns a replacement for a runtime call that always fails. */
export const failing = (code: RpcError['code'], message: string) => (): Promise<never> => Promise.reject(new RpcError(code, message));

export function writeFiles(files: Files, texts: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(texts)) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    files.write(path, text);
  }
}

/** Tests may change the state, or replace methods of `cri`. Calls that change something are listed in `calls`. */
function createRuntime(clock: Clock, calls: string[]) {
  const state = { sandboxes: [] as cri.PodSandboxStatus[], containers: [] as cri.ContainerStatus[], images: new Map<string, cri.Image>() };
  const change = (id: string, fields: Partial<cri.ContainerStatus>): void => {
    state.containers = state.containers.map((each) => (each.id === id ? { ...each, ...fields } : each));
  };
  const client: Partial<CriClient> = {
    pod: async (uid) =>
      state.sandboxes[0]?.metadata.uid === uid ? { ...runtimeOf([...state.containers], [...state.sandboxes]), uid } : undefined,
    podUids: async () => new Set(state.sandboxes.map(({ metadata }) => metadata.uid)),
    async runPodSandbox({ metadata, hostNetwork }) {
      const sandbox = sandboxOf({ metadata, hostNetwork, ...(hostNetwork && { ip: '' }) }, metadata.attempt);
      calls.push(`run ${sandbox.id}`);
      state.sandboxes.unshift(sandbox);
      return sandbox.id;
    },
    async stopPodSandbox(id) {
      calls.push(`stop ${id}`);
      state.sandboxes = state.sandboxes.map((each) => (each.id === id ? { ...each, state: 'SANDBOX_NOTREADY' } : each));
    },
    removePodSandbox: async (id) => void calls.push(`remove ${id}`),
    async createContainer(podSandboxId, { metadata: { name, attempt }, annotations }) {
      const container = running(name, { attempt, podSandboxId, annotations, state: 'CONTAINER_CREATED', startedAt: 0 });
      calls.push(`create ${container.id}`);
      state.containers.unshift(container);
      return container.id;
    },
    async startContainer(id) {
      calls.push(`start ${id}`);
      change(id, { state: 'CONTAINER_RUNNING', startedAt: clock.wallMs() });
    },
    async stopContainer(id, seconds) {
      calls.push(`stop ${id} in ${seconds}s`);
      change(id, { state: 'CONTAINER_EXITED', exitCode: 143, finishedAt: clock.wallMs() });
    },
    async updateContainer({ containerId, annotations, cpuRequestMillis, cpuLimitMillis }) {
      calls.push(`update ${containerId} to ${cpuRequestMillis}m of ${cpuLimitMillis}m`);
      change(containerId, { annotations: { ...state.containers.find(({ id }) => id === containerId)!.annotations, ...annotations } });
    },
    removeContainer: async (id) => void calls.push(`remove ${id}`),
    // The command `false` fails, `sleep N` takes N seconds, and any other succeeds at once.
    async execSync(id, command) {
      calls.push(`exec ${id} ${command.join(' ')}`);
      if (command[0] === 'sleep') await clock.sleep(Number(command[1]) * 1_000);
      return command[0] === 'false' ? { exitCode: 1, stdout: 'out ', stderr: 'err' } : { exitCode: 0, stdout: '', stderr: '' };
    },
    imageStatus: async (image) => state.images.get(image),
    async pullImage(image) {
      calls.push(`pull ${image}`);
      state.images.set(image, imageOf());
      return image;
    },
  };
  const exit = (id: string, exitCode: number): void => change(id, { state: 'CONTAINER_EXITED', exitCode, finishedAt: clock.wallMs() });
  return { runtime: state, cri: client as CriClient, exit };
}

type Snapshot = Map<string, Map<string, unknown>>;

function createCheckpoint(saved: Snapshot | undefined) {
  const lists = new Map<string, () => Iterable<readonly [string, unknown]>>();
  const keepEach = <T>(name: string, list: () => Iterable<readonly [string, T]>): Map<string, T> => {
    lists.set(name, list);
    return new Map(saved?.get(name) as Map<string, T> | undefined);
  };
  const map = <T>(name: string): Map<string, T> => {
    const kept: Map<string, T> = keepEach(name, () => kept);
    return kept;
  };
  const checkpoint: Checkpoint = { ...NO_CHECKPOINT, isResumed: saved !== undefined, keepEach, map };
  return { checkpoint, snapshot: (): Snapshot => structuredClone(new Map([...lists].map(([name, list]) => [name, new Map(list())]))) };
}

function createTelemetry() {
  const logs: string[] = [];
  const reports: object[] = [];
  const spans: string[] = [];
  const tracked = new Set<() => { name: string; state: string }>();
  const telemetry = {
    onInspect: () => undefined,
    log: (level: string, message: string) => void logs.push(`${level}: ${message}`),
    report: (event: object) => void reports.push(event),
    span: (name: string) => ({ end: () => void spans.push(name) }),
    trackLifecycle(describe: () => { name: string; state: string }) {
      tracked.add(describe);
      return () => void tracked.delete(describe);
    },
  };
  /** The state machines that the node's telemetry shows. */
  const listed = (): string[] => [...tracked].map((describe) => `${describe().name} ${describe().state}`);
  return { telemetry, logs, reports, spans, listed };
}

type BenchOptions = Partial<Pick<KubeletContext, 'imageHooks'>> & {
  readonly settings?: Partial<KubeletSettings>;
  readonly client?: object;
  readonly api?: object;
};

export function createPodBench({ settings, imageHooks = {}, client, api }: BenchOptions = {}, saved?: Snapshot) {
  const clock = createManualClock(START_MS);
  const files = createFileTree({ nowMs: () => 0 });
  const calls: string[] = [];
  const events: string[] = [];
  /** The field path of each Event, or `pod` if it's about the whole pod. */
  const subjects: string[] = [];
  const limitChecks: string[] = [];
  const { telemetry, ...observed } = createTelemetry();
  const { checkpoint, snapshot } = createCheckpoint(saved);
  const fakes = createRuntime(clock, calls);
  const random = seededRandom('kubelet');
  const load = (importer: () => Promise<unknown>) => importer();
  const kernel = { facts: MACHINE };
  const process = { clock, files, telemetry, checkpoint, random, crypto: createCrypto(random), load, kernel } as unknown as Process;
  const recorder: EventRecorder = {
    event(subject, type, reason, message) {
      events.push(`${type} ${reason}: ${message}`);
      subjects.push('reference' in subject ? (subject.reference as { fieldPath: string }).fieldPath : 'pod');
    },
  };
  const context: KubeletContext = {
    process,
    settings: { ...SETTINGS, resolvConfPath: '', ...settings },
    cri: fakes.cri,
    imageHooks,
    client: client as KubeletContext['client'],
    heartbeatClient: undefined,
    api: api as KubeletContext['api'],
    recorder,
    labLimits: {
      checkFields: (_pod, { name }) => void limitChecks.push(`fields of ${name}`),
      checkError: (_pod, name = 'pod', message) => void limitChecks.push(`${name}: ${message}`),
      checkExits: () => undefined,
    },
  };
  const volumes: Volumes = {
    setUp: async () => true,
    inUse: () => [],
    releaseDisks: () => undefined,
    pathOf: (_pod, name) => `/volumes/${name}`,
    groupsOf: () => [],
    tearDown: () => undefined,
  };
  /** Creates a worker's record whose state machines have seen the runtime's containers. */
  const recordOf = (pod: Pod): PodRecord => {
    const lifecycle = new PodLifecycle(process, pod, () => undefined);
    lifecycle.observe(pod, runtimeOf(fakes.runtime.containers));
    return { pod, lifecycle, waiting: new Map(), stopping: {}, retries: new Map() };
  };
  return { ...fakes, ...observed, context, process, clock, files, volumes, calls, events, subjects, limitChecks, recordOf, snapshot };
}

export type PodBench = ReturnType<typeof createPodBench>;

/** Returns a new bench that continues from a snapshot of the given one. */
export async function resumeBench(before: PodBench): Promise<PodBench> {
  const bench = createPodBench({}, before.snapshot());
  Object.assign(bench.runtime, structuredClone(before.runtime));
  await bench.clock.advance(before.clock.monotonicMs());
  return bench;
}

/** A bench whose process runs on a simulated machine, for code that opens connections. */
export async function createNetworkBench() {
  const simulation = createTestSimulation('kubelet');
  const machine = await simulation.powerOn({ name: 'worker-1', address: FACTS.hostIp, zone: 'a' });
  const started = new Promise<Process>((resolve) => {
    machine.spawn((process) => (resolve(process), new Promise<number>(() => undefined)), { name: 'test', privileged: true });
  });
  const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 3_600_000, 'the call');
  const process = await settle(started);
  const { context, events } = createPodBench();
  return { simulation, machine, process, settle, events, context: { ...context, process } };
}
