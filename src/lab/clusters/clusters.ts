/** Operations on a whole cluster: start, save, load, reset, snapshot and restore. They run one at a time. */
import { errorMessage, ignoreFailure, isSameData } from '#stdlib';
import { planMachines, type ClusterSpec } from '#spec';
import { factEvent, LabError } from '#facts';
import { freshCertificates } from '../machines/certificate-checks.ts';
import { ClusterBoot } from './cluster-boot.ts';
import { Drills } from './drills.ts';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import { freshWallMs, type LabOptions } from '../api/lab-options.ts';
import { diskName, type StoredLab } from '../storage/lab-store.ts';
import { beginLoad, copyDisks, finishLoad, savedStateOf, stateAfter } from '../machines/save-and-load.ts';
import { checkSaved, type SavedCluster } from '../storage/saved-cluster.ts';
import { Capture } from '../snapshots/capture.ts';
import type { ClusterSnapshot, SnapshotInfo } from '../storage/cluster-snapshot.ts';
import { wipeDisks, writeDisks } from '../snapshots/disks.ts';
import { awaitingPrepared, usePrepared } from '../snapshots/prepared.ts';
import { RevisionFloor } from '../snapshots/revision-floor.ts';
import { SnapshotStore } from '../snapshots/snapshot-store.ts';
import { homeFilesIn, type HomeFile } from '../storage/home-files.ts';
import { Timeline } from '../visitors/timeline.ts';
import { Measurement } from '../visitors/visitors.ts';
import { copyCourseFiles } from '../workstation/course.ts';
import type { UntilStored } from '../workstation/held-output.ts';

const NAME_LENGTH_MAX = 100;

const namesOf = (plan: readonly { readonly name: string }[]): string[] => plan.map(({ name }) => name);

/** Manages a lab's current cluster, and replaces it on request. */
export class Clusters {
  readonly store: SnapshotStore;
  readonly drills: Drills;
  readonly visitors: Measurement;
  readonly timeline: Timeline;
  readonly revisions = new RevisionFloor();
  /** The real time at which this lab was created. It tells one visit to a stored cluster from the next. */
  readonly openedMs: number;
  onDiscard: LabOptions['onDiscard'];
  /** Each page with Undo takes a missing snapshot here, before a command adds or deletes nodes. False means that the learner canceled. */
  readonly undoGuards = new Set<() => Promise<boolean> | undefined>();
  #queueTail: Promise<unknown> = Promise.resolve();
  /** The snapshot to resume from, set while a lesson is using this cluster's workers. */
  #suspended: ClusterSnapshot | undefined;

  readonly #capture: Capture;
  readonly #boot: ClusterBoot;

  constructor(private readonly parts: ClusterParts) {
    this.openedMs = parts.options.realWallMs();
    this.#capture = new Capture(parts, () => this.timeline.encode());
    this.#boot = new ClusterBoot(parts, this.#capture);
    this.drills = new Drills(parts.options, async () => (await this.copy()).snapshot);
    this.onDiscard = parts.options.onDiscard;
    this.store = new SnapshotStore(parts.options, parts.state, () => parts.events.emit('snapshots', this.store.list()));
    this.visitors = new Measurement(
      parts,
      () => this.ready,
      () => this.timeline.isOutdated || this.#suspended !== undefined,
    );
    this.timeline = new Timeline(parts, this.visitors);
  }

  /** Settles when the latest boot has finished. */
  get ready(): Promise<void> {
    return this.#boot.ready;
  }

  start(): void {
    const { options, state } = this.parts;
    const { from } = options;
    const { isUnprepared, machines } = state.stored;
    if (options.resume && !from && !isUnprepared && Object.keys(machines).length > 0) {
      this.#boot.emitTopologyNotices();
      return this.#boot.begin('stored');
    }
    if (!from) return this.#start();
    this.#boot.begin({ find: () => writeDisks(options, state.stored, from).then(() => from) });
  }

  async save(): Promise<Blob> {
    const { options, state, time, power } = this.parts;
    const copy = async (): Promise<SavedCluster> => {
      const { stored } = state;
      const images = await copyDisks(options, stored, power);
      return [savedStateOf({ ...stored, visitors: undefined }, time.nowMs), ...images];
    };
    return options.file.write(await this.#enqueue(() => time.hold(copy)));
  }

  async load(file: Blob): Promise<void> {
    const { options, time } = this.parts;
    await this.#enqueue(async () => {
      const saved = checkSaved(await options.file.read(file));
      await this.#discardHome();
      // Pause time, so that the old cluster writes nothing while the new disks may be filling the browser's storage.
      await time.hold(() => this.#replaceBy(saved));
      this.#startReplacement();
    });
    if (time.api.rate > 0) await ignoreFailure(this.#boot.ready, 'a cluster without a quorum is loaded all the same');
  }

  /** Replaces the cluster with a new one. If `mayBePrepared` is false, it boots from scratch instead of resuming a prepared snapshot. */
  async reset(spec: ClusterSpec, mayBePrepared: boolean): Promise<void> {
    await this.#enqueue(async () => {
      if (this.onDiscard) await this.#discardHome();
      await this.#replaceWithNew(spec, mayBePrepared);
    });
    await this.#boot.ready;
  }

  async take(name: unknown = ''): Promise<SnapshotInfo> {
    if (typeof name !== 'string' || name.length > NAME_LENGTH_MAX)
      throw new TypeError(`a snapshot's name is a string of at most ${NAME_LENGTH_MAX} characters`);
    return this.#enqueue(async () => {
      await this.#boot.started;
      return this.store.add(await this.#capture.take(), name.trim());
    });
  }

  /** Takes a snapshot without adding it to the list. `isBusy` is true if a user's command was running, which a snapshot can't capture. */
  copy(): Promise<{ snapshot: ClusterSnapshot; isBusy: boolean }> {
    return this.#enqueue(async () => {
      await this.#boot.started;
      return { snapshot: await this.#capture.take(), isBusy: this.#capture.hadCommands };
    });
  }

  /** Adds a snapshot from an earlier visit to the list, so that it can be restored. */
  adopt(snapshot: ClusterSnapshot): Promise<SnapshotInfo> {
    return this.#enqueue(() => this.store.add(snapshot, ''));
  }

  /** Makes the output of commands wait until their changes are stored. */
  holdOutput(untilStored: UntilStored): void {
    this.parts.terminals.holdOutput(untilStored);
  }

  /** Emits `change` for every change so far, without waiting for the machines' telemetry. */
  async collectChanges(): Promise<void> {
    await Promise.all([...this.parts.roster.machines.values()].map((machine) => machine.collectChanges()));
  }

  /** Returns the learner's files on the workstation. If the workstation is off or unresponsive, they're read from its disk. */
  async homeFiles(): Promise<HomeFile[]> {
    const { options, state, roster, power } = this.parts;
    const machine = roster.machines.get(power.workstationName);
    const cached = machine?.state === 'running' && (await ignoreFailure(machine.management?.pageCache(), 'its disk is read instead'));
    const disk = cached || (await options.dataCentre.readDisk(options.cluster, diskName(state.stored, power.workstationName)));
    return homeFilesIn({ state: state.stored, machines: { [power.workstationName]: { disk, files: [] } } });
  }

  /** Runs a hidden script on the workstation, or waits for the one with this name. It continues after a resume. */
  async runScript(name: string, line: string): Promise<{ readonly exitCode: number }> {
    return this.parts.terminals.current().runScript(name, line);
  }

  /** Returns the workstation's folders that hold nothing but the lab's unedited samples. */
  async sampleFolders(): Promise<string[]> {
    return this.parts.terminals.current().sampleFolders();
  }

  /** Updates the course's files on the workstation. Events report the outcome. */
  copyCourse(): Promise<void> {
    const { power, events } = this.parts;
    return copyCourseFiles(() => power.running.get(power.workstationName), events);
  }

  /**
   * Calls `onDiscard` with the learner's files that are about to be lost: those that are missing or different in the `next`
   * snapshot.
   */
  async #discardHome(next?: ClusterSnapshot): Promise<void> {
    if (!this.onDiscard) return;
    const staying = new Map((next ? homeFilesIn(next) : []).map(({ path, data }) => [path, data]));
    const files = await ignoreFailure(this.homeFiles(), "a new cluster is the only remedy for a disk that can't be read");
    await this.onDiscard((files ?? []).filter(({ path, data }) => !isSameData(data, staying.get(path))));
  }

  remove(id: string): Promise<void> {
    return this.#enqueue(() => this.store.remove(id));
  }

  async restore(id: string): Promise<void> {
    await this.#enqueue(async () => {
      const snapshot = await this.parts.terminals.holdInput(async () => {
        const stored = await this.store.read(id);
        await this.#discardHome(stored);
        await this.#switchTo(stored);
        return stored;
      });
      this.timeline.restore(snapshot);
      this.parts.events.emit('restore', this.store.infoOf(id));
      this.#announceNewCluster();
      await this.#resume(snapshot);
      this.#skipRevisions();
    });
  }

  /** Called when a lesson opens or closes, to end the `previous` lab's drill and make its clients relist (snapshots/revision-floor.ts). */
  takeOverClients(previous: Clusters): void {
    previous.drills.cancel();
    this.revisions.raise(previous.revisions);
  }

  /** Pauses lab time until `until` settles, without changing the rate setting. */
  holdTime(until: Promise<void>): Promise<void> {
    return this.parts.time.hold(() => until);
  }

  /** Sets the wall clocks of a paused cluster forward to the device's time. Timers and leases use elapsed time, so they aren't affected. */
  async catchUp(): Promise<void> {
    const { options, time, skews } = this.parts;
    await this.#enqueue(async () => {
      const behindMs = options.realWallMs() - time.nowMs;
      if (behindMs <= 0) return;
      time.setWallClock(time.nowMs + behindMs);
      await skews.stepAll(behindMs);
    });
  }

  /**
   * Snapshots the cluster and stops its machines, so that another lab can use their workers. Does nothing during a boot, or while
   * a command is running, because a snapshot can't capture that.
   */
  async suspend(): Promise<void> {
    await this.#enqueue(async () => {
      if (this.#suspended || this.parts.bootStatus.sinceWallMs !== undefined) return;
      // If the snapshot fails or the cluster is busy, it keeps its workers and simply stays paused.
      const [taken] = await Promise.allSettled([this.#capture.takeIfIdle()]);
      if (taken.status === 'rejected' || !taken.value) return;
      this.#suspended = taken.value;
      this.parts.terminals.detach();
      this.#boot.cancel();
      this.parts.roster.cutPower(true);
    });
  }

  /** Resumes a suspended cluster. Calls `onBegun` as soon as `lab.machines` and `lab.ready` refer to it. */
  async wake(onBegun: () => void): Promise<void> {
    await this.#enqueue(async () => {
      const snapshot = this.#suspended;
      this.#suspended = undefined;
      if (!snapshot) return onBegun();
      try {
        await this.#switchTo(snapshot);
      } catch (error) {
        // The snapshot couldn't be restored. Report that, and boot from the disks as they were at the suspend, as after a power cut.
        if (!(error instanceof LabError)) throw error;
        this.parts.events.emit('error', factEvent(error.fact));
        this.#start();
        return onBegun();
      }
      this.timeline.isOutdated = false;
      const resumed = this.#resume(snapshot);
      onBegun();
      await resumed;
    });
    this.parts.storagePause.announce();
  }

  /** Stops the machines and closes the lab. With `keepsWorkers`, another lab may reuse their workers. */
  close(keepsWorkers: boolean): void {
    const { options, state, roster, terminals } = this.parts;
    state.isClosed = true;
    this.drills.cancel();
    terminals.mute();
    this.#boot.cancel();
    roster.cutPower(keepsWorkers);
    options.dataCentre.close();
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const begin = (): Promise<T> => (this.parts.state.isClosed ? Promise.reject(new Error('the lab was closed')) : work());
    const turn = this.#queueTail.then(begin);
    this.#queueTail = ignoreFailure(turn, 'the caller gets the error').then(() => undefined);
    return turn;
  }

  #start(): void {
    const { parts } = this;
    this.#boot.emitTopologyNotices();
    if (!parts.state.stored.isUnprepared) return this.#boot.begin();
    this.#boot.begin({ find: (isCurrent) => usePrepared(parts, isCurrent) });
    // Make later operations wait until the machines have started, so that none replaces the disks while they're being written.
    this.#queueTail = Promise.all([this.#queueTail, this.#boot.started]);
  }

  #announceNewCluster(): void {
    const { events, state, faults } = this.parts;
    this.drills.cancel();
    this.revisions.raise();
    this.timeline.startOver();
    events.emit('cluster', state.stored.spec);
    faults.publish();
  }

  #startReplacement(): void {
    this.parts.events.emit('change', {});
    this.#announceNewCluster();
    this.#start();
    void ignoreFailure(
      this.#boot.ready.then(() => this.#skipRevisions()),
      'lab.ready reports a failed boot',
    );
  }

  #skipRevisions(): void {
    this.revisions.apply(this.parts.power.running.get(this.parts.power.workstationName) && this.parts.power.workstation());
  }

  /** Stops every machine. None can be switched on until `#usePlan` is called. */
  #endCluster(): void {
    this.#boot.cancel();
    this.#capture.forget();
    this.timeline.isOutdated = true;
    this.parts.state.isReplacing = true;
    this.parts.roster.cutPower(true);
  }

  #usePlan(plan: ClusterSnapshot['state']['plan']): void {
    this.parts.state.isReplacing = false;
    this.parts.roster.replace(plan);
  }

  /** Switches to a snapshot's disks and state, and ends the current cluster. If it rejects, the current cluster keeps running. */
  async #switchTo(snapshot: ClusterSnapshot): Promise<void> {
    const { options, state, time, terminals } = this.parts;
    await time.hold(async () => {
      const [old, oldNames] = [state.stored, namesOf(state.plan)];
      const after = (): StoredLab => ({
        ...stateAfter(state.stored, snapshot.state),
        visitors: state.stored.visitors,
        usesSecondDisks: old.usesSecondDisks ? undefined : true,
        ...(options.resume && snapshot.bootWallMs === undefined && { isResumable: true }),
      });
      try {
        await writeDisks(options, after(), snapshot);
        // Don't commit if the lab has closed, because the page may have reopened the same stored cluster by now.
        if (this.parts.state.isClosed) throw new Error('the lab was closed');
        await state.replace(after());
      } catch (cause) {
        await ignoreFailure(wipeDisks(options, after(), namesOf(snapshot.state.plan)), 'the first error is thrown below');
        throw new LabError({ what: 'not-restored', reason: errorMessage(cause) }, { cause });
      }
      // Stop the old cluster right after the commit, without an await, so that none of its boots continues with the new state.
      terminals.detach();
      this.#endCluster();
      time.setWallClock(snapshot.state.lastWallMs);
      this.#usePlan(snapshot.state.plan);
      // Queue the deletion of the old disks, to run after the current operation.
      void ignoreFailure(
        this.#enqueue(() => this.#wipeUnused(old, oldNames)),
        'the next restore overwrites the old disks',
      );
    });
  }

  async #wipeUnused(old: StoredLab, names: readonly string[]): Promise<void> {
    const { options, state } = this.parts;
    if (old.usesSecondDisks !== state.stored.usesSecondDisks) await wipeDisks(options, old, names);
  }

  /** Resumes the machines from a snapshot. Resolves when the API server responds, or when it's clear that it won't. */
  async #resume(snapshot: ClusterSnapshot): Promise<void> {
    this.#boot.begin({ find: () => Promise.resolve(snapshot), isStored: true });
    const resumed = snapshot.bootWallMs === undefined ? this.#boot.ready : this.#boot.started;
    // Don't wait on full storage, because the next operation in the queue deletes the old disks, which makes room.
    await ignoreFailure(this.parts.storagePause.unlessPaused(resumed), 'the lab reports a failed boot and full storage');
  }

  async #replaceBy(saved: SavedCluster): Promise<void> {
    const { options, state, time } = this.parts;
    const [loaded] = saved;
    await beginLoad(options, saved, async () => {
      const replaces = namesOf(state.plan).map((name) => diskName(state.stored, name));
      await state.replace({ ...stateAfter(state.stored, loaded), replaces });
      // Stop the old cluster right after the commit, so that none of its boots continues with the new state.
      this.#endCluster();
    });
    time.setWallClock(Math.max(loaded.lastWallMs, freshWallMs(options)));
    await time.fastForward(false);
    await finishLoad(options, state.stored.replaces ?? [], () => state.save({ replaces: undefined }));
    this.#usePlan(loaded.plan);
  }

  /** Deletes the current cluster and starts a new one. */
  async #replaceWithNew(spec: ClusterSpec, mayBePrepared: boolean): Promise<void> {
    const { options, state, time, roster } = this.parts;
    const old = state.stored.plan;
    const plan = planMachines(spec);
    this.#endCluster();
    // Carry over the machines' incarnations (boot numbers), so that late messages from the old cluster can't be mistaken for the new one's.
    const machines = Object.fromEntries(
      Object.entries(state.stored.machines).map(([name, { incarnation }]) => [
        name,
        { power: 'on' as const, incarnation: incarnation + 1 },
      ]),
    );
    await ignoreFailure(state.save({ machines, isResumable: undefined }), 'the lab reports it, and deleting the disks may make room');
    try {
      await time.fastForward(false);
      // Wipe the new machines' disks too, because an interrupted restore may have left data under their names.
      await wipeDisks(options, state.stored, [...new Set(namesOf([...old, ...plan]))]);
    } catch (error) {
      state.isReplacing = false;
      for (const machine of roster.machines.values()) machine.publish();
      throw error;
    }
    this.#usePlan(plan);
    // Reset the clock. It can safely go back, because no timestamps from the old cluster remain.
    time.setWallClock(freshWallMs(options));
    const createdWallMs = Math.ceil(time.nowMs);
    const certificates = freshCertificates(createdWallMs);
    const origin = mayBePrepared && options.prepared?.(spec) ? awaitingPrepared(machines, namesOf(plan)) : { isUnprepared: undefined };
    await state.save({
      spec,
      createdWallMs,
      certificates,
      links: {},
      hasNoisyClient: undefined,
      visitors: undefined,
      builtImages: undefined,
      disks: {},
      diskLatencies: undefined,
      plan,
      removed: [],
      replaces: undefined,
      ...origin,
    });
    this.#startReplacement();
  }
}
