/**
 * One whole cluster from a seed: it boots, people write to it, faults befall it, the promises of cluster-invariants.ts are checked all
 * the while; then everything is healed, and what was acknowledged must be there, and the cluster must do its work again.
 */
import type { ClusterSpec } from '#spec';
import { everyApiServerReady, machinesOf } from '../control-plane.ts';
import { BrokenPromise, clusterInvariants } from './cluster-invariants.ts';
import { faultSchedule, type FaultCounts } from './cluster-faults.ts';
import { atTheKeyboard, hereDocument, isRunningAndReady, READY_LIMIT_MS, type Student, siteDeployment } from '../student.ts';
import { simulatedLab } from '../simulated-lab.ts';
import { createQuotaRace } from './quota-race.ts';

/** What became of a seed. */
export interface ClusterReport {
  readonly seed: string;
  readonly labMs: number;
  readonly elections: number;
  readonly frames: number;
  readonly lostFrames: number;
  readonly crashesInWrite: number;
  readonly snapshots: number;
  readonly acknowledged: number;
  readonly unknown: number;
  readonly faults: FaultCounts;
  readonly trace: string;
}

/** How long the faults last and how often something happens, in lab milliseconds. */
export interface ClusterRunOptions {
  readonly spec: Partial<ClusterSpec>;
  readonly faultsMs: number;
  /** Which faults of the seed befall, by their number; all if left out. */
  readonly keep?: readonly number[] | undefined;
}

/** Lab time a healed cluster may take to do its work again: the longest back-off of a crashed container is five minutes. */
const CONVERGE_LIMIT_MS = 600_000;

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const SECRETS = '/api/v1/namespaces/kube-public/secrets';
const QUOTA_SECRETS = 4;
const QUOTA_ROUND_MS = 2_000;

/** Small snapshots of etcd, so that they are made and sent within a short life. */
export const SMALL_ETCD_SNAPSHOTS = { etcd: { 'snapshot-count': '150', 'snapshot-catchup-entries': '50' } };

/** A restore replaces the writer's records. Each write is noted in those that were current when it was sent. */
export interface Writer {
  /** Name → uid of what was acknowledged. */
  acknowledged: Map<string, string>;
  sent: Set<string>;
  unknown: number;
  stop(): Promise<void>;
}

/** Somebody creates one object after the other and notes what was acknowledged. */
export function startWriter({ lab, simulation }: Student): Writer {
  let isOn = true;
  const writer: Writer = { acknowledged: new Map(), sent: new Set(), unknown: 0, stop: () => ((isOn = false), done) };
  const write = async (at: number): Promise<void> => {
    const name = `write-${at}`;
    const { acknowledged, sent } = writer;
    sent.add(name);
    const aborter = new AbortController();
    const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { at: `${at}` } });
    const answer = lab.fetch(CONFIG_MAPS, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
      signal: aborter.signal,
    });
    const late = simulation.run(8_000).then(() => aborter.abort());
    try {
      const response = await answer;
      const created = JSON.parse(await response.text()) as { metadata?: { uid?: string } };
      if (response.status === 201) acknowledged.set(name, created.metadata!.uid!);
      else writer.unknown++;
    } catch (error) {
      // No answer: the write may have happened, or happen yet.
      if (!(error instanceof Error)) throw error;
      writer.unknown++;
    }
    aborter.abort();
    late.catch(() => writer.unknown++);
  };
  const done = (async () => {
    for (let at = 0; isOn; at++) {
      await write(at);
      await simulation.run(150);
    }
  })();
  return writer;
}

/** Creates the Deployment and the quota that the checks expect. */
export async function createWorkload(student: Student): Promise<void> {
  await student.sh(hereDocument('site.yaml', siteDeployment(3)));
  await student.sh('kubectl apply -f site.yaml');
  await student.sh(`kubectl -n kube-public create quota race --hard=secrets=${QUOTA_SECRETS}`);
  await student.eventually('the quota is in force', READY_LIMIT_MS, async () => {
    return (await student.read('/api/v1/namespaces/kube-public/resourcequotas/race'))?.status?.hard !== undefined;
  });
}

/** Runs rounds of the race for a quota. Returns the function that stops them and checks the outcome. */
export async function startQuotaRace(student: Student): Promise<() => Promise<void>> {
  const { lab, simulation } = student;
  let isOn = true;
  let round = new AbortController();
  const controlPlanes = await machinesOf(student, 'control-plane');
  const addresses = (await lab.machines.list()).filter(({ name }) => controlPlanes.includes(name)).map(({ address }) => address);
  let created = 0;
  const race = createQuotaRace(async (method, path, body) => {
    const { signal } = round;
    if (body === undefined) return (await lab.fetch(SECRETS + path, { method, signal })).text();
    // One API server queues the writes under a quota, so only writes through different servers really race.
    const server = `https://${addresses[created++ % addresses.length]!}:6443`;
    return (await lab.run(`kubectl -s ${server} create --raw ${SECRETS} -f -`, { stdin: body, signal, session: server })).stdout;
  }, QUOTA_SECRETS);
  const done = (async () => {
    while (isOn) {
      round = new AbortController();
      // A fault may leave a request without an answer, and then the round checks nothing.
      const finished = Promise.allSettled([race.round()]);
      await simulation.run(QUOTA_ROUND_MS);
      round.abort();
      await finished;
    }
  })();
  return async () => {
    isOn = false;
    await done;
    race.check();
  };
}

/** Every API server has each write that was acknowledged, and none that this cluster was never sent. */
export async function checkWrites(student: Student, writer: Writer): Promise<void> {
  for (const machine of await machinesOf(student, 'control-plane')) {
    const acknowledged = [...writer.acknowledged];
    const address = (await student.lab.machines.list()).find(({ name }) => name === machine)!.address;
    const text = await student.sh(`kubectl -s https://${address}:6443 get configmaps -o json`);
    const held = new Map(
      (JSON.parse(text) as { items: { metadata: { name: string; uid: string } }[] }).items.map(({ metadata }) => [
        metadata.name,
        metadata.uid,
      ]),
    );
    for (const [name, uid] of acknowledged)
      if (held.get(name) !== uid)
        throw new BrokenPromise(`${name} was acknowledged with uid ${uid}; the API server of ${machine} has ${held.get(name)}`);
    const stray = [...held.keys()].find((name) => name.startsWith('write-') && !writer.sent.has(name));
    if (stray) throw new BrokenPromise(`the API server of ${machine} has ${stray}, which was written after the snapshot`);
  }
}

/** The cluster does its work again: nodes ready, its own pods and the students' as wanted. */
export async function checkConvergence(student: Student): Promise<void> {
  await everyApiServerReady(student, CONVERGE_LIMIT_MS);
  const nodeCount = (await machinesOf(student, 'control-plane')).length + (await machinesOf(student, 'worker')).length;
  await student.eventually('every node is Ready', CONVERGE_LIMIT_MS, async () => {
    const nodes = await student.list('/api/v1/nodes');
    const isReady = (node: (typeof nodes)[number]): boolean =>
      node.status.conditions.some(({ type, status }: { type: string; status: string }) => type === 'Ready' && status === 'True');
    return nodes.length === nodeCount && nodes.every(isReady);
  });
  // A pod that was evicted, as from a node whose disk was full, stays on record as failed.
  const living = async (namespace: string): ReturnType<typeof student.list> =>
    (await student.list(`/api/v1/namespaces/${namespace}/pods`)).filter(({ status }) => status.reason !== 'Evicted');
  await student.eventually('three replicas, all ready, and nothing else', CONVERGE_LIMIT_MS, async () => {
    const pods = await living('default');
    return pods.length === 3 && pods.every(isRunningAndReady);
  });
  await student.eventually('every system pod is ready', CONVERGE_LIMIT_MS, async () => {
    const pods = await living('kube-system');
    return pods.every(isRunningAndReady);
  });
}

/** Runs a seed. Rejects with BrokenPromise, or with what did not happen in time; `onLog` hears of each fault. */
export async function runCluster(
  seed: string,
  options: ClusterRunOptions,
  onLog: (line: string) => void = () => undefined,
): Promise<ClusterReport> {
  const site = await simulatedLab(seed, { extraArgs: SMALL_ETCD_SNAPSHOTS, ...options.spec });
  const { simulation, lab } = site;
  const trace = simulation.startTrace();
  await site.settle(lab.ready, READY_LIMIT_MS, 'the cluster is ready');
  const student = atTheKeyboard(site);
  const names = (await lab.machines.list()).map(({ name }) => name);
  const invariants = clusterInvariants(student, names);
  let snapshots = 0;
  lab.on('log', ({ component, message }) => {
    if (component === 'etcd' && message.startsWith('saved snapshot')) snapshots++;
  });
  await createWorkload(student);
  const stopQuotaRace = await startQuotaRace(student);
  const random = simulation.random.fork('faults');
  const schedule = await faultSchedule(student, random, options.keep);
  const writer = startWriter(student);
  // The first check trusts the facts that each component reports, so it must come before any component can have died.
  invariants.look();
  const endMs = simulation.nowMs + options.faultsMs;
  let told = 0;
  const tell = (): void => {
    for (; told < schedule.log.length; told++) onLog(schedule.log[told]!);
  };
  while (simulation.nowMs < endMs) {
    await schedule.next();
    tell();
    await invariants.watchFor(200 + random.below(8_000));
  }
  await schedule.healAll();
  tell();
  await invariants.watchFor(10_000);
  await student.settle(writer.stop(), 60_000, 'the writer ends');
  await student.settle(stopQuotaRace(), 60_000, 'the race for the quota ends');
  await checkConvergence(student);
  invariants.look();
  await checkWrites(student, writer);
  const { frames, lostFrames } = simulation.counts;
  return {
    seed,
    labMs: Math.round(simulation.nowMs),
    elections: invariants.elections,
    frames,
    lostFrames,
    crashesInWrite: schedule.crashesInWrite,
    snapshots,
    acknowledged: writer.acknowledged.size,
    unknown: writer.unknown,
    faults: schedule.counts,
    trace: trace.value,
  };
}
