/**
 * Implements `lab.visitors`. The workstation sends the visits (src/tools/workstation/visitors). The lab stores their plan, hands it to the
 * workstation after each of its boots, and keeps the record.
 */
import type { visits } from '#contracts';
import { errorMessage, ignoreFailure } from '#stdlib';
import { LabError } from '#facts';
import type { AvailabilityRecord, VisitedTarget, Visitors, VisitTarget } from '../api/visitors.ts';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import { Listeners } from '../state/listeners.ts';
import { brokenNow } from './marks.ts';
import { Recording, type SavedRecording } from './recording.ts';
import { completeTarget, isNamedBy, keyOf } from './targets.ts';

const TARGETS_MAX = 32;
const SIGNAL_MARKS = {
  KILL: { what: 'kill', isEnd: false },
  TERM: { what: 'stop', isEnd: false },
  START: { what: 'stop', isEnd: true },
  STOP: { what: 'freeze', isEnd: false },
  CONT: { what: 'freeze', isEnd: true },
} as const;

const isMissing = (route: visits.Route | visits.Problem): boolean => 'problem' in route && route.problem === 'not found';

const refusalOf = ({ target, route }: visits.Plan['visits'][number]): LabError | undefined =>
  'problem' in route ? new LabError({ what: 'not-visitable', ...route, target }) : undefined;

export class Measurement {
  /** Notified when the record is worth storing again. */
  readonly onNews = new Listeners();
  #recording = new Recording();
  /** Increases whenever the workstation gets a new plan or loses power, so that late reports can be ignored. */
  #calls = 0;
  /** Increases when the cluster is replaced or the visitors are stopped, so that a `start` in progress can tell that it's outdated. */
  #generation = 0;
  /** Set from a restore until the targets have been looked up in the restored cluster. */
  #isRestored = false;
  /** Whether the workstation has had the plan since it last lost power. */
  #isSending = false;
  #stopWatchingMachines: (() => void) | undefined;

  /** `ready` returns the promise of the cluster's latest boot, and `isSwitching` whether it's being suspended or replaced. */
  constructor(
    private readonly parts: ClusterParts,
    private readonly ready: () => Promise<void>,
    private readonly isSwitching: () => boolean,
  ) {
    const { events, roster, power } = parts;
    roster.onMachineBooted.add((name) => void (name === parts.power.workstationName && this.plan && this.#sendWhenReady()));
    roster.onPowerCut.add((name) => {
      if (name !== parts.power.workstationName) return;
      this.#calls++;
      // Lab time stands still while the whole cluster is suspended or restored, so only the workstation's own power cut leaves a gap.
      if (this.#isSending && !this.isSwitching()) this.#recording.interrupt(this.#targets);
      this.#isSending = false;
    });
    power.onSignal.add((machine, component, signal) => {
      const { marks } = this.#recording;
      if (!this.plan || (signal === 'CONT' && !marks.showsFrozen(machine, component))) return;
      marks.add({ wallMs: parts.time.nowMs, ...SIGNAL_MARKS[signal], machine, component });
    });
    power.onRestart.add((machine) => {
      if (!this.plan) return;
      for (const isEnd of [false, true]) this.#recording.marks.add({ wallMs: parts.time.nowMs, what: 'power-off', isEnd, machine });
    });
    events.on('faults', () => this.#noteFaults());
    events.on('restore', () => void (this.#isRestored = this.plan !== undefined));
    events.on('cluster', () => {
      this.#generation++;
      const wasOn = this.#stopWatchingMachines !== undefined;
      this.#stopMarking();
      if (!this.plan) this.#recording = new Recording();
      if (wasOn) this.#publish();
    });
  }

  get plan(): visits.Plan | undefined {
    return this.parts.state.stored.visitors;
  }

  get #targets(): VisitedTarget[] {
    return this.plan?.visits.map(({ target }) => target) ?? [];
  }

  record(): AvailabilityRecord {
    return this.#recording.read(this.#targets);
  }

  saved(): SavedRecording | undefined {
    return this.plan && this.#recording.save();
  }

  /** Replaces the record with an earlier one. `isInterrupted` means that the time since then wasn't measured. */
  continueFrom(saved: SavedRecording | undefined, isInterrupted: boolean): void {
    if (!this.plan) return;
    this.#recording = new Recording(saved);
    this.#recording.keepOnly(this.#targets);
    if (isInterrupted) this.#recording.interrupt(this.#targets);
  }

  async #read(targets: readonly VisitedTarget[]): Promise<visits.Plan> {
    const generation = this.#generation;
    const refuse = (cause: unknown): never => {
      throw new LabError({ what: 'target-unread', reason: errorMessage(cause) }, { cause });
    };
    const found = await this.parts.power.workstation().planVisits(targets).catch(refuse);
    if (generation !== this.#generation) throw new Error('the visitors were stopped or the cluster was replaced meanwhile');
    return found;
  }

  async start(given?: VisitTarget): Promise<void> {
    const target = given === undefined ? undefined : completeTarget(given);
    // This throws if the workstation is off.
    this.parts.power.workstation();
    const found = target && (await this.#read([target]));
    const { visits: earlier = [], nodes = [] } = this.plan ?? {};
    const refusal = found && refusalOf(found.visits[0]!);
    if (refusal) throw refusal;
    // A target that is started again keeps its place.
    const planned = new Map([...earlier, ...(found?.visits ?? [])].map((each) => [keyOf(each.target), each]));
    if (target && planned.size > TARGETS_MAX) throw new LabError({ what: 'too-many-targets', max: TARGETS_MAX });
    await this.#use({ ...this.plan, visits: [...planned.values()], nodes: found?.nodes ?? nodes });
  }

  /** Replaces the targets with any number of others, for a drill's copy. Returns the reason for each one that can't be visited. */
  async visitOnly(given: readonly VisitTarget[]): Promise<(string | undefined)[]> {
    const { visits: found, nodes } = await this.#read(given.map(completeTarget));
    const planned = new Map(found.filter((each) => !refusalOf(each)).map((each) => [keyOf(each.target), each]));
    await this.#use({ visits: [...planned.values()], nodes, isSparing: true });
    return found.map((each) => refusalOf(each)?.message);
  }

  async stop(given?: VisitTarget): Promise<void> {
    const wanted = given === undefined ? undefined : completeTarget(given);
    if (!wanted) this.#generation++;
    const { plan } = this;
    if (!plan) return;
    const rest = wanted ? plan.visits.filter(({ target }) => !isNamedBy(wanted, target)) : [];
    if (wanted && rest.length === plan.visits.length) return;
    await this.#use(rest.length > 0 ? { ...plan, visits: rest } : undefined);
  }

  async #use(plan: visits.Plan | undefined): Promise<void> {
    const { state, power } = this.parts;
    const saved = state.save({ visitors: plan });
    this.#recording.keepOnly(this.#targets);
    if (plan) this.#send();
    else {
      this.#calls++;
      this.#isSending = false;
      this.#isRestored = false;
      this.#stopMarking();
      this.#recording = new Recording();
      void ignoreFailure(power.running.get(power.workstationName)?.stopVisits?.(), 'a workstation without power sends nothing');
    }
    this.#publish();
    await saved;
  }

  /** Waits until the cluster has booted or resumed, which isn't an outage. */
  async #sendWhenReady(): Promise<void> {
    const call = this.#calls;
    await ignoreFailure(this.ready(), 'a broken cluster is measured too');
    if (call === this.#calls) this.#send();
  }

  #send(): void {
    const { plan } = this;
    const { power, events } = this.parts;
    if (!plan) return;
    this.#startMarking();
    const call = ++this.#calls;
    const sending = power.running
      .get(power.workstationName)
      ?.sendVisits?.(plan, (report) => void (call === this.#calls && this.#take(report)));
    this.#isSending = sending !== undefined;
    sending?.catch((error: unknown) => {
      if (call === this.#calls) events.emit('error', { message: `the visitors have stopped: ${errorMessage(error)}` });
    });
  }

  #take(report: visits.Report): void {
    const { outline } = this.#recording;
    this.#recording.add(report);
    if (this.#recording.outline !== outline) this.onNews.notify();
    if (report.plan) void ignoreFailure(this.#updatePlan(report.plan), 'the lab reports a failed save');
    this.#publish();
  }

  /** Stores the plan that the workstation has read from the API. After a restore, it drops the targets that don't exist. */
  async #updatePlan(plan: visits.Plan): Promise<void> {
    const existing = this.#isRestored ? plan.visits.filter(({ route }) => !isMissing(route)) : plan.visits;
    this.#isRestored = false;
    if (existing.length < plan.visits.length) await this.#use(existing.length > 0 ? { ...plan, visits: existing } : undefined);
    else if (JSON.stringify(plan) !== JSON.stringify(this.plan)) await this.parts.state.save({ visitors: plan });
  }

  #publish(): void {
    const { events } = this.parts;
    if (events.hasListeners('visitors')) events.emit('visitors', this.record());
  }

  #broken(): ReturnType<typeof brokenNow> {
    const { roster, faults } = this.parts;
    const machines = [...roster.machines].map(([name, { power, state }]) => ({ name, power, state }));
    return brokenNow(machines, faults.list());
  }

  #startMarking(): void {
    if (this.#stopWatchingMachines) return;
    this.#recording.marks.startFrom(this.#broken());
    this.#stopWatchingMachines = this.parts.events.on('machine', () => this.#noteFaults());
  }

  #stopMarking(): void {
    this.#stopWatchingMachines?.();
    this.#stopWatchingMachines = undefined;
  }

  #noteFaults(): void {
    const { time, bootStatus } = this.parts;
    if (this.#stopWatchingMachines && !bootStatus.isResuming) this.#recording.marks.update(time.nowMs, this.#broken());
  }
}

export function createVisitors(measurement: Measurement): Visitors {
  return {
    get isOn() {
      return measurement.plan !== undefined;
    },
    start: (target) => measurement.start(target),
    stop: (target) => measurement.stop(target),
    record: () => measurement.record(),
  };
}
