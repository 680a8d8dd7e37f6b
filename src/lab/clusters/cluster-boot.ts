/** Starts a cluster's machines and sees it become ready. The machines either boot from their disks or resume from a snapshot. */
import type { management } from '#contracts';
import { errorMessage, ignoreFailure } from '#stdlib';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import type { PlannedMachine } from '../spec/cluster-spec.ts';
import { factEvent, LabError, remarksOn, remarksOnAddons } from '../spec/facts.ts';
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';
import { quorumOf } from '../spec/topology.ts';

/** A resumed cluster that hasn't answered after this much lab time was broken when its snapshot was taken. */
const ANSWER_WITHIN_MS = 3_000;

/** Where a resume comes from. */
export interface Origin {
  /** Puts a snapshot's disks in place and returns the snapshot. If it returns undefined, the machines boot from the disks that they have. */
  find(isCurrent: () => boolean): Promise<ClusterSnapshot | undefined>;
  /** The write that switched to the snapshot has stored the machines' next incarnations. */
  readonly isStored?: boolean;
}

/** The boots of one lab. A new one makes the one before it end at its next step. */
export class ClusterBoot {
  ready: Promise<void> = Promise.reject(new Error('the lab has not booted'));
  /** Resolves when the machines are running, or have failed to. */
  started: Promise<unknown> = Promise.resolve();
  /** When the boot that is in progress began. */
  sinceWallMs: number | undefined;
  /** Whether the machines are resuming from a snapshot, and the cluster hasn't answered yet. */
  isResuming = false;
  #generation = 0;
  #memories = new Map<string, management.MachineMemory | undefined>();

  constructor(
    private readonly parts: ClusterParts,
    private readonly onResume: (snapshot: ClusterSnapshot) => void,
  ) {
    // The first boot replaces this promise before any caller can see it.
    this.ready.catch(() => undefined);
  }

  /** Returns what a machine resumes from. It applies to one power-on only. */
  takeMemory(name: string): management.MachineMemory | undefined {
    const memory = this.#memories.get(name);
    this.#memories.delete(name);
    return memory;
  }

  cancel(): void {
    this.#generation++;
  }

  /** Switches on every machine that is stored as on. */
  begin(origin?: Origin): void {
    const generation = ++this.#generation;
    const isCurrent = (): boolean => generation === this.#generation;
    const { events } = this.parts;
    this.#memories = new Map();
    this.isResuming = false;
    this.ready = this.#bootAll(isCurrent, origin);
    this.ready.catch((error: unknown) => {
      if (isCurrent()) events.emit('error', error instanceof LabError ? factEvent(error.fact) : { message: errorMessage(error) });
    });
  }

  /** Emits what there is to say about a new cluster's shape. */
  remark(): void {
    const { events, state } = this.parts;
    for (const fact of remarksOn(state.stored.spec)) events.emit('notice', factEvent(fact));
  }

  async #bootAll(isCurrent: () => boolean, origin?: Origin): Promise<void> {
    const { plan, state, power, time } = this.parts;
    const on = plan().filter(({ name }) => (state.stored.machines[name]?.power ?? 'on') === 'on');
    const demandCurrent = (): void => {
      if (!isCurrent()) throw new Error('another cluster was started');
    };
    const { lastRestart } = power;
    this.sinceWallMs = time.nowMs;
    try {
      const starting = origin ? this.#resume(on, origin, isCurrent, demandCurrent) : this.#switchOn(on, isCurrent, demandCurrent);
      this.started = ignoreFailure(starting, 'the next line throws the error');
      const snapshot = await starting;
      demandCurrent();
      if (snapshot && snapshot.bootWallMs === undefined) await this.#awaitAnswer(on);
      else await this.#awaitReady(on, this.sinceWallMs!, demandCurrent);
    } catch (error) {
      if (power.lastRestart === lastRestart || !isCurrent()) throw error;
      // A restart has ended a call that the boot was waiting for.
      await power.lastRestart;
      await this.#bootAll(isCurrent);
    } finally {
      // If another boot has begun, these are its own now.
      if (isCurrent()) {
        this.sinceWallMs = undefined;
        this.isResuming = false;
        await time.fastForward(false);
      }
    }
  }

  /** Starts the machines' workers, so that they load their code while the lab stores its state and fills the disks. */
  async #warmUp(on: readonly PlannedMachine[], isCurrent: () => boolean, writesDisks: boolean): Promise<void> {
    const { options } = this.parts;
    await options.mayStart;
    if (isCurrent())
      options.dataCentre.warmUp?.(
        on.map(({ name, role }) => ({ machine: name, role })),
        writesDisks,
      );
  }

  async #switchOn(on: readonly PlannedMachine[], isCurrent: () => boolean, demandCurrent: () => void): Promise<undefined> {
    const { power, time } = this.parts;
    const fastForwarding = time.fastForward(time.open.rate > 0);
    const names = on.map(({ name }) => name);
    const booted = power.switchOnCluster(names, Promise.all([fastForwarding, this.#warmUp(on, isCurrent, false)]));
    // Its failure is thrown below, unless this boot has been superseded by then.
    booted.catch(() => undefined);
    await fastForwarding;
    demandCurrent();
    this.sinceWallMs = time.nowMs;
    await booted.finally(() => time.begin());
  }

  /** Time stands still until every machine has its state and its faults, so that none of them sees the others missing. */
  async #resume(
    on: readonly PlannedMachine[],
    origin: Origin,
    isCurrent: () => boolean,
    demandCurrent: () => void,
  ): Promise<ClusterSnapshot | undefined> {
    const { power, time, skews, terminals } = this.parts;
    let start: (mayStart: Promise<unknown>) => void = () => undefined;
    const names = on.map(({ name }) => name);
    const booted = power.switchOnCluster(names, new Promise((resolve) => (start = resolve)), origin.isStored);
    booted.catch(() => undefined);
    const warmedUp = this.#warmUp(on, isCurrent, true);
    const found = origin.find(isCurrent).then((snapshot) => {
      demandCurrent();
      if (!snapshot) return undefined;
      this.#memories = new Map(names.map((name) => [name, snapshot.machines[name]?.memory]));
      this.isResuming = snapshot.bootWallMs === undefined;
      this.onResume(snapshot);
      return snapshot;
    });
    found.catch(() => undefined);
    return time.hold(async () => {
      start(Promise.all([found, warmedUp]));
      const [snapshot] = await Promise.all([found, ignoreFailure(booted, 'each machine reports its own failed boot')]);
      demandCurrent();
      this.#memories.clear();
      this.sinceWallMs = snapshot ? snapshot.bootWallMs : time.nowMs;
      const { running } = power;
      // A machine that has lost its power meanwhile has no fault to apply.
      await Promise.allSettled([
        ...(snapshot?.frozen ?? []).map((name) => power.signal(name, undefined, 'STOP')),
        ...(snapshot?.skews ?? []).map(([name, skewMs]) => skews.set(name, skewMs)),
        // Even a paused lab resumes far enough to answer.
        time.fastForward(time.open.rate > 0 || this.isResuming),
        time.begin(),
      ]);
      await Promise.allSettled([...running.values()].map((machine) => machine.release()));
      terminals.reopen();
      await booted;
      return snapshot;
    });
  }

  async #awaitAnswer(on: readonly PlannedMachine[]): Promise<void> {
    const { power, certificates, roster } = this.parts;
    if (roster.machines.get('workstation')?.state !== 'running' || this.#whyUnready(on)) return;
    const [hasAnswered] = await Promise.allSettled([power.workstation().awaitAnswer(ANSWER_WITHIN_MS)]);
    // The workstation may have been switched off. The cluster has resumed all the same.
    if (hasAnswered.status === 'rejected') return;
    const restartedWallMs = hasAnswered.value ? await certificates.renewObjects() : undefined;
    if (restartedWallMs !== undefined) await power.workstation().awaitReady(expectedOf(on, restartedWallMs));
    await Promise.allSettled([...roster.machines.values()].map((machine) => machine.refresh()));
  }

  async #awaitReady(on: readonly PlannedMachine[], sinceWallMs: number, demandCurrent: () => void): Promise<void> {
    const { power, certificates, state, events } = this.parts;
    const renewal = certificates.renewObjects();
    const problem = this.#whyUnready(on) ?? (certificates.areExpiredOn(on) ? new LabError({ what: 'certificates-expired' }) : undefined);
    if (problem) throw problem;
    const cluster = expectedOf(on, sinceWallMs);
    const [, restartedWallMs] = await Promise.all([power.workstation().awaitReady(cluster), renewal]);
    if (restartedWallMs !== undefined) await power.workstation().awaitReady(expectedOf(on, restartedWallMs));
    // Scripts hand in anything, and it is stored as it came.
    const addons = [state.stored.spec.addons ?? []].flat();
    if (addons.length === 0) return;
    demandCurrent();
    const report = await power.workstation().startAddons(addons, cluster);
    for (const fact of remarksOnAddons(addons, report)) events.emit('notice', factEvent(fact));
  }

  /** Without a quorum or a control plane the cluster can't answer, and nobody needs to wait for it. */
  #whyUnready(on: readonly PlannedMachine[]): LabError | undefined {
    const { plan, state } = this.parts;
    const isMember = ({ role }: PlannedMachine): boolean => role === (state.stored.spec.topology === 'stacked' ? 'control-plane' : 'etcd');
    const [members, present] = [plan().filter(isMember).length, on.filter(isMember).length];
    const quorum = quorumOf(members);
    if (present < quorum) return new LabError({ what: 'no-quorum', present, members, quorum });
    return on.some(({ role }) => role === 'control-plane') ? undefined : new LabError({ what: 'no-control-plane' });
  }
}

const expectedOf = (on: readonly PlannedMachine[], sinceWallMs: number) => ({
  nodes: on.filter(({ role }) => role === 'control-plane' || role === 'worker').map(({ name }) => name),
  sinceWallMs,
  hasControlPlane: true,
});
