/**
 * The page's reactive view of a lab. It routes the lab's events to the stores that hold the state, and decides when they are redrawn: at
 * most a few times a second, but at once for an event that the timeline marks. Detaching it leaves the lab running.
 */
import type { Lab, LabFault, MachineInfo, SnapshotInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { ignoreFailure } from '#stdlib';
import { labTexts } from '#texts/en/lab.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Translatable } from '#texts/text-of.ts';
import { differsOnlyInCounters, healthyBackends, isServing, kubeconfigServer, memberMachines, readyNodeNames } from '#diagnoses';
import { apiPath } from '../../model/api-path.ts';
import { leadershipOf } from '../../model/failover-story.ts';
import { isTraffic } from '../../model/trace/span-fields.ts';
import { happenings, isMarked, type Fact } from '../../model/happenings.ts';
import { errorText, needsNotice } from '../../model/lab-errors.ts';
import { clusterVersions } from '../../model/versions.ts';
import { steady } from '../updates/steady.ts';
import type { ShownPage } from '../undo/undo.svelte.ts';
import { ActivityLog } from './activity-log.svelte.ts';
import { BootStatus } from './boot-status.svelte.ts';
import { ClusterLists } from './cluster-lists.ts';
import { FailoverTracker } from './failover-tracker.svelte.ts';
import { FaultList } from './fault-list.svelte.ts';
import { createPacedBatch, createSharedBatches, type Batched, type FrameBatch } from '../updates/frame-batch.ts';
import { LabClock } from './lab-clock.svelte.ts';
import { LatestWork } from './latest-work.svelte.ts';
import { LazyTraffic } from './lazy-traffic.svelte.ts';
import { LazyUndo } from '../undo/lazy-undo.svelte.ts';
import { LogCounts } from './log-counts.ts';
import { MachineList } from './machine-list.svelte.ts';
import { captureMoment, restoreLists } from './moments.ts';
import { Notices, type Notice } from './notices.svelte.ts';
import { CLOCK_PERIOD_MS, Pace } from '../updates/pace.ts';
import { Recording, type Moment } from '../undo/recording.svelte.ts';
import { ShownPicture, type DrawnCluster } from './shown-picture.svelte.ts';
import { startTicker } from '../updates/ticker.ts';
import { TimelineNotes } from './timeline-notes.ts';
import type { Awaitable } from './until-next.svelte.ts';
import { VisitorsView } from './visitors-view.svelte.ts';
import { UPDATE_INTERVAL_MS, UpdateScheduler } from '../updates/update-scheduler.ts';

/** The state behind every component of the page. */
export class LabView {
  lab = $state.raw<Lab>();
  /** The cluster's spec. It's a new object after each reset, load and restore, so effects that read it run again for the new cluster. */
  spec = $state.raw<ClusterSpec>();
  /** Whether a snapshot is being restored. The view keeps the old cluster's state until the restored one responds. */
  isRestoring = $state(false);
  /** The snapshot that is being restored. The next `cluster` event belongs to that restore. */
  #restored: SnapshotInfo | undefined;
  /** Whether this view shows a recorded moment. It then has no lab, and its clock is stopped at that moment. */
  isPast = false;
  /** Spans from before this time on the lab's wall clock are dropped. */
  sinceMs = 0;
  readonly pace = new Pace();
  readonly #scheduler = new UpdateScheduler();
  /**
   * The batches that are flushed once a second, together with the clock. They're for values that change constantly, such as counters and
   * Lease renewals.
   */
  readonly #everySecond = createSharedBatches();
  readonly everySecond: Batched = this.#everySecond.batch;
  readonly batched: Batched = (flush) => this.#pacedBatch(flush, UPDATE_INTERVAL_MS);
  readonly #machineBatch = this.#pacedBatch(() => this.#flush(), 2 * UPDATE_INTERVAL_MS);
  readonly #slowBatch = this.everySecond(() => this.#flush());

  readonly notices = new Notices();
  readonly clock = new LabClock(this.notices);
  readonly visitors = new VisitorsView(this.clock);
  readonly boot = new BootStatus();
  readonly machineList = new MachineList();
  readonly faultList = new FaultList();
  readonly activity = new ActivityLog();
  readonly failover = new FailoverTracker();
  readonly work = new LatestWork();
  readonly logs = new LogCounts(this.batched);
  readonly recording = new Recording();
  readonly notes = new TimelineNotes(this.recording, this.machineList);
  readonly undo = new LazyUndo();
  readonly picture: ShownPicture = new ShownPicture(this);
  readonly #lists = new ClusterLists(this.batched, this.everySecond);
  readonly #traffic: LazyTraffic = new LazyTraffic(this);
  readonly #subscriptions: (() => void)[] = [];

  readonly machines = this.machineList.items;
  readonly versions = $derived.by(steady(() => clusterVersions(this.machines.values())));
  readonly etcdMemberNames = $derived(memberMachines(this.machines).map(({ name }) => name));
  readonly apiPath = $derived(apiPath(this.machines.values()));
  readonly lists = this.#lists.all;
  readonly pods = this.#lists.pods;
  readonly nodes = this.#lists.nodes;
  readonly leases = this.#lists.leases;
  readonly deployments = this.#lists.deployments;

  /**
   * The cluster that the map draws: the saved drawing while a cluster resumes, and otherwise this live view. Code that acts on the cluster
   * should read the view itself.
   */
  get drawn(): DrawnCluster {
    return this.picture.drawn;
  }

  get isResuming(): boolean {
    return this.picture.cluster !== undefined;
  }

  get phase(): BootStatus['phase'] {
    return this.boot.phase;
  }

  /** Whether the cluster has neither become ready nor failed yet. */
  get isStarting(): boolean {
    return this.phase === 'starting' || this.phase === 'booting';
  }

  /** Why the cluster is missing or not ready. It is '' if nothing is wrong. */
  get problem(): string {
    return this.boot.error === undefined ? '' : reasonOf(this.boot.error);
  }

  get nowMs(): number {
    return this.clock.nowMs;
  }

  get faults(): readonly LabFault[] {
    return this.faultList.all;
  }

  get traffic(): LazyTraffic['loaded'] {
    return this.#traffic.loaded;
  }

  notify(message: Translatable, tone?: Notice['tone'], retry?: () => unknown): void {
    this.notices.add(message, tone, undefined, retry);
  }

  attach(lab: Lab): void {
    this.lab = lab;
    this.#subscriptions.push(
      lab.on('machine', (machine) => this.#onMachine(machine)),
      lab.on('span', (span) => {
        if (span.wallMs < this.sinceMs) return;
        if (isTraffic(span)) return this.#traffic.note(span);
        this.work.note(span);
        this.clock.until.onSpan(span);
        this.#slowBatch.request();
      }),
      lab.on('log', ({ machine, component }) => this.logs.add(`${machine}/${component}`)),
      lab.on('time', (status) => this.clock.onStatus(status)),
      lab.on('faults', (faults) => this.#report(this.faultList.update(faults, [...this.machines.keys()]))),
      lab.on('visitors', (record) => this.visitors.update(lab, record)),
      lab.on('raft', ({ term }) => this.clock.until.onTerm(term)),
      lab.on('notice', ({ message, fact }) => {
        if (fact?.what === 'storage-has-room') return;
        if (fact?.what === 'not-resumed') this.machineList.times.forgetEarlier();
        // A cloud-controller-manager deletes a worker's Node object, so nothing is left to warn about.
        const isCleanedUp = fact?.what === 'taken-away' && fact.role === 'worker' && this.spec?.cloudProvider === 'lab';
        if (!isCleanedUp) this.notify(() => (fact ? labTexts().describeFact(fact, message) : message));
        if (fact?.what !== 'taken-away') return;
        this.#flush();
        this.machineList.remove(fact.machine);
      }),
      lab.on('error', (error) => {
        if (error.fact?.what === 'course-not-copied')
          this.notices.addFailure(
            () => errorText(error),
            () => import('#lab').then(({ internalsOf }) => internalsOf(lab).copyCourse()),
          );
        else if (needsNotice(error, this.notices.all)) this.notify(() => errorText(error), 'bad');
      }),
      lab.on('restore', (snapshot) => (this.#restored = snapshot)),
      lab.on('cluster', () => this.#onCluster(lab)),
      startTicker(this.#scheduler, () => this.#tick(), CLOCK_PERIOD_MS),
    );
    this.#onCluster(lab);
  }

  /** Stops following the lab, which keeps running. */
  detach(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe();
    for (const batch of [this.#machineBatch, this.#slowBatch, this.logs.batch]) batch.cancel();
    for (const list of this.#lists.all) list.stop();
    this.#traffic.stop();
    this.notes.stop();
  }

  /** Clears the view's history, but keeps the cluster's current state, and the marks from before a reload. */
  forgetPast(): void {
    // Flush only the lists that have loaded. Any other would look empty, and its objects would later be reported as new.
    for (const list of this.#lists.all) if (list.state === 'watching') list.catchUp();
    this.#flush();
    this.#clearPast(this.lab?.time.now ?? 0);
    this.notes.write();
  }

  #clearPast(sinceMs: number): void {
    this.sinceMs = sinceMs;
    for (const part of [this.activity, this.work, this.recording, this.failover]) part.clear();
    this.#traffic.stop();
  }

  /** Lets time run until the next election, fault or event, and then pauses it. */
  async runUntil(awaited: Awaitable): Promise<void> {
    this.#flush();
    const terms = [...this.machines.values()].flatMap(({ components }) => components.map(({ raft }) => raft?.term ?? 0));
    this.clock.until.wait(awaited, Math.max(0, ...terms));
    if (this.clock.status.rate === 0) await this.clock.setPaused(false);
  }

  #pacedBatch(flush: () => void, intervalMs: number): FrameBatch {
    return createPacedBatch(
      this.#scheduler,
      flush,
      () => this.pace.every(intervalMs, this.phase === 'booting'),
      () => this.pace.isYielding,
    );
  }

  #onCluster(lab: Lab): void {
    const restored = this.#restored;
    const page = restored && this.undo.loaded?.pageAt(restored);
    this.#restored = undefined;
    this.notes.stop();
    this.isRestoring = restored !== undefined && !page?.isBooting;
    if (this.isRestoring) return void this.#followRestore(lab, page);
    this.#startOver(lab);
    void this.#listMachines(lab);
    this.boot.phase = 'booting';
    // Read `lab.ready` a microtask later. The lab announces a new cluster just before booting it, so right now `ready` still belongs to the
    // old one.
    void Promise.resolve().then(() => this.#waitForBoot(lab.ready));
  }

  /** Updates the view once, when the restore ends, so that the machines' restarts don't appear as cluster activity. */
  async #followRestore(lab: Lab, page: ShownPage | undefined): Promise<void> {
    for (const list of this.#lists.all) list.stop();
    await this.boot.waitFor(Promise.resolve(), () => undefined);
    const { ready } = lab;
    await ignoreFailure(ready, 'the page reports a failed boot');
    const machines = await lab.machines.list();
    if (ready !== lab.ready) return;
    this.isRestoring = false;
    this.#startOver(lab);
    this.recording.hasBoot = true;
    if (page) {
      this.recording.moments = page.marks;
      this.recording.earlier = page.earlierMarks;
      this.machineList.times.continueFrom(page.moment.since);
      this.activity.entries = page.moment.happened;
      // Fill the lists from the recorded moment, because a cluster that is paused or has no quorum can't list its objects.
      restoreLists(this, page.moment);
    }
    for (const machine of machines) this.machineList.buffer(machine);
    this.#flush();
    this.notes.save();
    this.#waitForBoot(ready);
  }

  #startOver(lab: Lab): void {
    this.spec = { ...lab.spec };
    this.clock.reset(lab.time);
    this.machineList.clear();
    this.#clearPast(0);
    this.notes.follow(lab);
    this.recording.hasBoot = this.recording.earlier.length > 0;
    this.faultList.all = lab.faults.list();
    this.visitors.update(lab);
    this.#lists.start(lab, (facts) => this.#report(facts));
  }

  async #listMachines(lab: Lab): Promise<void> {
    try {
      const { spec } = this;
      const machines = await lab.machines.list();
      if (spec !== this.spec) return;
      for (const machine of machines) if (!this.machineList.pending.has(machine.name)) this.#onMachine(machine);
    } catch (error) {
      this.notify(() => labTexts().machinesUnknown(reasonOf(error)), 'bad');
    }
  }

  #waitForBoot(ready: Promise<void>): void {
    const onReady = (): void => {
      this.#markBoot();
      for (const list of this.#lists.all) list.nudge(true);
    };
    // Apply the boot's buffered reports first. etcd elects its leader just before the cluster is ready, so the view may have an old term.
    void this.boot.waitFor(ready, onReady, () => this.#flush());
  }

  #onMachine(machine: MachineInfo): void {
    // Ignore reports during a restore, except from a stuck machine, which blocks the restore until the user restarts it.
    if (this.isRestoring && machine.state !== 'stuck') return;
    const previous = this.machineList.buffer(machine);
    const hasNewServer = isServing(machine, 'kube-apiserver') && !(previous && isServing(previous, 'kube-apiserver'));
    // The load balancer uses a new API server only a few seconds later.
    const hasNewBackend =
      previous?.roles.includes('load-balancer') && healthyBackends([machine]).healthy > healthyBackends([previous]).healthy;
    if (
      this.phase === 'ready' &&
      (hasNewServer || hasNewBackend || kubeconfigServer([machine]) !== kubeconfigServer(previous ? [previous] : []))
    )
      for (const list of this.#lists.all) list.nudge(true);
    if (differsOnlyInCounters(previous, machine)) this.#slowBatch.request();
    // Flush at once if the change gets a mark on the timeline, or if a stuck machine restarts, which a terminal must see. The next regular
    // update can be half a lab minute away at 60×, and never comes on a hidden page.
    else if (previous?.state === 'stuck' || (this.phase !== 'booting' && happenings(previous, machine).some(isMarked))) this.#flush();
    else this.#machineBatch.request();
  }

  /** Marks the end of the boot on the timeline, once every list of the ready cluster has arrived. */
  #markBoot(): void {
    if (this.recording.hasBoot || this.phase !== 'ready') return;
    if (this.spec?.controlPlanes !== 0 && this.#lists.all.some(({ state }) => state !== 'watching')) return;
    this.recording.hasBoot = true;
    this.#record([{ lane: 'cluster', message: ['ready'] }]);
  }

  /** Declares a failed boot ready once the user has fixed its cause. */
  #recoverBoot(): void {
    if (!this.boot.isRecoverable || this.faults.some(({ kind }) => kind === 'certificates')) return;
    if (!leadershipOf(this.machines) || healthyBackends(this.machines.values()).healthy === 0) return;
    this.notices.dismiss(this.problem);
    this.#waitForBoot(Promise.resolve());
  }

  #tick(): void {
    this.pace.sample(this.pods.knownCount, this.pods.changes);
    this.picture.tick();
    this.#recoverBoot();
    this.#markBoot();
    // Check on each tick only during a failover or a fault. Otherwise, only a machine's report can begin a failover.
    if (this.failover.story || this.faults.length > 0) this.#updateFailover();
    if (!this.clock.tick(this.pace.isInView)) return;
    // Don't retry the lists while the map shows its saved drawing during a boot. They would only compete with the first command.
    if (this.phase !== 'booting' || !this.picture.cluster) for (const list of this.#lists.all) list.nudge();
    if (!this.pace.passSecond()) return;
    this.clock.flush();
    if (!this.pace.isYielding) this.#everySecond.show();
    this.#report(this.traffic?.show(this.nowMs) ?? []);
  }

  #updateFailover(): void {
    const readyNodes = readyNodeNames(this.nodes.items.values());
    this.failover.update({ machines: this.machines, faults: this.faults, readyNodes, nowMs: this.clock.exactMs }, this.phase === 'ready');
  }

  #flush(): void {
    this.#report(this.machineList.flush(this.clock.exactMs, this.phase === 'booting'));
    this.notes.write();
    this.#updateFailover();
    this.work.show();
  }

  #report(facts: readonly Fact[]): void {
    if (facts.length === 0 || this.isRestoring) return;
    this.activity.add(facts, this.clock.exactMs, this.phase !== 'ready');
    this.clock.until.onFacts(facts);
    this.#record(facts.filter(isMarked));
  }

  captureMoment(phase: Moment['phase']): ShownPage['moment'] {
    // Flush first, so that the moment includes the buffered changes.
    this.#flush();
    return captureMoment(this, phase);
  }

  #record(facts: readonly Fact[]): void {
    const { phase } = this;
    if (facts.length === 0 || phase === 'starting' || phase === 'booting') return;
    const moment = this.captureMoment(phase);
    for (const fact of facts) this.recording.add({ ...moment, fact });
  }
}
