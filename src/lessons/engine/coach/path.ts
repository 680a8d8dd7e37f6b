/**
 * Tracks whether the cluster is still in a state that the open step expects (its "path"). It uses request spans and machine states, so it
 * needs no API watch.
 */
import { quorumOf, type Lab, type LabEvents, type MachineInfo } from '#lab';
import { stepAt, type Lesson, type Step } from '../file/lesson.ts';
import { endWallMsOf } from '../history.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import { requestOf } from '../requests.ts';
import type { Values } from '../values.ts';
import type { Departure, Effect } from './advice.ts';
import { cleanupLines, linesOf, namedByChecks, setupLines, tokensFrom, tokensOf, type TextOf } from './footprint.ts';
import { intends, intentOf, isDown, isOn, machineDeparture, mayBeShuttingDown, outagesOf, type Intent, type Outage } from './machines.ts';
import { objectDeparture, objectKey, straysAfter, type StrayObject } from './objects.ts';
import { failingLines } from './plan.ts';

/** If the learner takes down a different machine than the solution does, the coach waits this much lab time for a check to pass anyway. */
const GRACE_MS = 3_000;
/** How much lab time etcd gets to elect a leader before it counts as having no quorum. */
const ELECTION_MS = 15_000;

/** The immutable state that is saved and restored with a snapshot. */
export interface PathMark {
  readonly step: number;
  readonly intent: Intent;
  readonly lines: readonly string[];
  readonly naming: readonly string[];
  readonly needed: ReadonlySet<string>;
  readonly names: readonly string[];
  /** The outages that the lesson itself had caused before this step began. */
  readonly baseline: readonly Outage[];
  /** The machines whose outage or recovery in this step is fine, because the lesson caused it or a check passed after it. */
  readonly accepted: readonly string[];
  /** The machines in `accepted` that the learner, not the lesson, took down. */
  readonly chosen: readonly string[];
  readonly strays: readonly StrayObject[];
  readonly created: ReadonlySet<string>;
  /**
   * The objects that the learner may delete, by `objectKey`, each with the step that created it (Infinity if it was created by mistake).
   * Missing in state saved by earlier releases.
   */
  readonly deletable?: ReadonlyMap<string, number> | undefined;
}

const NO_INTENT: Intent = { down: [], downMax: 0, bringsBack: false, components: [], hasOtherFaults: false };
const START: PathMark = {
  step: -1,
  intent: NO_INTENT,
  lines: [],
  naming: [],
  needed: new Set(),
  names: [],
  baseline: [],
  accepted: [],
  chosen: [],
  strays: [],
  created: new Set(),
};

export class Path {
  mark = START;
  readonly #known: ReadonlySet<string>;
  /** When each outage was first seen, on the lab's clock. */
  #downSince = new Map<string, number>();
  #leaderlessSince = Infinity;
  /** When the setup ended and when the open step began. Requests are assigned to steps by time, because their spans can arrive late. */
  #fromMs = Infinity;
  #stepFromMs = -Infinity;

  constructor(
    private readonly lab: Lab,
    private readonly lesson: Lesson,
    private readonly values: Values,
    private readonly textOf: TextOf,
  ) {
    this.#known = new Set([...tokensFrom(lesson, 0), ...tokensOf(setupLines(lesson))]);
  }

  get #machines(): readonly MachineInfo[] {
    return this.values('machines') as readonly MachineInfo[];
  }

  /** The outages that weren't there when the step began, and that the step doesn't ask for. */
  #unplanned(): Outage[] {
    const { names, baseline, intent, accepted } = this.mark;
    const outages = outagesOf(this.#machines, this.lab.faults.list(), names);
    const isShutdown = ({ state, machine }: Outage): boolean =>
      state === 'stopped' && intent.downMax > 0 && this.#machines.some((each) => each.name === machine && mayBeShuttingDown(each));
    return outages.filter(
      (each) =>
        !baseline.some(({ key }) => key === each.key) && !intends(intent, each) && !isShutdown(each) && !accepted.includes(each.key),
    );
  }

  /** Whether an outage has begun or ended in this step. */
  get hasOtherOutages(): boolean {
    return outagesOf(this.#machines, this.lab.faults.list(), this.mark.names).length !== this.mark.baseline.length;
  }

  /** Opens a step. Unexpected outages and objects carry over from the previous step, unless `isFresh` says that the cluster is new. */
  begin(index: number, step: Step, isFresh = this.mark === START): void {
    const carried = isFresh ? [] : this.#strayOutages(true).map(({ key }) => key);
    const before = stepAt(this.lesson, index - 1);
    const recent = before ? [step, before] : [step];
    const needed = new Set([...tokensFrom(this.lesson, index), ...tokensOf(linesOf(step, this.textOf))]);
    const checked = tokensOf(namedByChecks(step));
    const intent = intentOf(step, this.textOf);
    // Also allow outages of the components that the previous step's button affects, because that action may still be running.
    const earlier = this.mark.step === index - 1 && before?.act ? intentOf(before, this.textOf).components : [];
    const refused = recent.flatMap((each) => failingLines(each, this.textOf)).filter((line) => / --(?:as|context|token|user)\b/.test(line));
    // Allow deleting a namespace that the setup has already started to delete, which does no harm.
    const pending = linesOf(step, this.textOf).flatMap((line) => /delete (?:namespace|ns) \S+ --wait=false/.exec(line)?.[0] ?? []);
    this.mark = {
      step: index,
      intent: { ...intent, components: [...intent.components, ...earlier] },
      // The commands whose deletions are expected. That excludes the "Your turn" setup, commands that the lesson shows being forbidden,
      // and the previous button's cleanup, because that step has created those objects again.
      lines: recent
        .flatMap((each) => {
          const cleanup = each === before ? cleanupLines(each, this.textOf) : [];
          return linesOf({ ...each, setup: [] }, this.textOf).filter((line) => !cleanup.includes(line));
        })
        .filter((line) => !refused.includes(line))
        .concat(pending),
      naming: recent.flatMap((each) => linesOf({ ...each, solutions: each.solutions.slice(0, 1) }, this.textOf)),
      needed: new Set([...needed].filter((word) => index < this.lesson.steps.length || checked.has(word))),
      names: this.#machines.map(({ name }) => name),
      baseline: outagesOf(this.#machines, this.lab.faults.list()).filter(({ key }) => !carried.includes(key)),
      accepted: [],
      chosen: [],
      strays: isFresh ? [] : this.mark.strays.filter(({ request, wanted }) => needed.has(wanted ?? request.name)),
      created: this.mark.created,
      deletable: this.mark.deletable,
    };
    this.#stepFromMs = this.lab.time.now;
    if (isFresh) this.#fromMs = this.#stepFromMs;
  }

  restore(mark: PathMark): void {
    this.mark = mark;
    this.#leaderlessSince = Infinity;
    this.#downSince.clear();
    this.#fromMs = this.#stepFromMs = -Infinity;
  }

  noteSpan(span: LabEvents['span']): void {
    const verb = span.attributes['k8s.verb'];
    if (verb !== 'create' && verb !== 'delete' && verb !== 'patch') return;
    const seen = requestOf(span, 0);
    // Treat a patch that returns 201 as a create, because that's how server-side apply creates an object.
    const request = seen?.verb === 'patch' ? seen.code === 201 && { ...seen, verb: 'create' } : seen;
    if (!request || request.code >= 300 || request.name === '' || request.resource === 'events' || request.resource.includes('/')) return;
    const { mark } = this;
    const key = `${request.resource}/${request.name}`;
    const created = request.verb === 'create' && this.#known.has(request.name) ? new Set(mark.created).add(key) : mark.created;
    // A check can see a write, and open the next step, before the request has ended.
    const isBefore = (ms: number): boolean => span.wallMs < ms || endWallMsOf(span) <= ms;
    const step = mark.step - (isBefore(this.#stepFromMs) ? 1 : 0);
    const isSetup = isBefore(this.#fromMs);
    const own = objectKey(request);
    const isOwn =
      request.verb === 'create' &&
      !isSetup &&
      (request.resource === 'nodes' || (this.#known.has(request.name) && !COMPONENT_USERS.test(request.user)));
    const isCleanup = request.verb === 'delete' && (mark.deletable?.get(own) ?? -1) >= step;
    this.mark = {
      ...mark,
      created,
      deletable: isOwn ? new Map(mark.deletable).set(own, step) : mark.deletable,
      strays: isSetup ? mark.strays : straysAfter(mark.strays, request, { ...mark, step, isCleanup, known: this.#known }),
    };
  }

  /** Marks objects that were created by mistake as safe to delete. */
  markDeletable(objects: readonly Effect[]): void {
    const spare = objects.map((each) => [objectKey(each), Infinity] as const);
    this.mark = { ...this.mark, deletable: new Map([...(this.mark.deletable ?? []), ...spare]) };
  }

  /**
   * Accepts that the lesson itself took `machine` down or brought it back. If that exceeds the step's limit of machines down, the outages
   * that the learner chose are no longer accepted.
   */
  accept(machine: string): void {
    const { accepted, chosen, intent } = this.mark;
    const kept = accepted.filter((each) => each !== machine);
    const isTooMany = intent.down.includes(machine) && kept.length >= intent.downMax;
    this.mark = { ...this.mark, accepted: [...kept.filter((each) => !isTooMany || !chosen.includes(each)), machine] };
  }

  /**
   * Called when a check passes. It accepts the outages that the learner just caused, because they evidently work, up to the number of
   * machines that the step takes down.
   */
  noteProgress(): void {
    const { components, downMax } = this.mark.intent;
    // Accept a stopped unit such as the kubelet in place of a powered-off machine.
    const stopped = this.#unplanned().flatMap(({ state, component }) => (state === 'stopped' && downMax > 0 ? component! : []));
    this.mark = { ...this.mark, intent: { ...this.mark.intent, faulty: undefined, components: [...components, ...stopped] } };
    const down = this.#unplanned().filter(isDown);
    const isRecent = ({ key }: Outage): boolean => this.lab.time.now - (this.#downSince.get(key) ?? Infinity) <= GRACE_MS;
    const { accepted, chosen, intent } = this.mark;
    if (down.length + accepted.length > intent.downMax) return;
    const valid = down.filter(isRecent).map(({ key }) => key);
    this.mark = { ...this.mark, accepted: [...accepted, ...valid], chosen: [...chosen, ...valid] };
  }

  /** The number of voting etcd members. It prefers a running member's own list, because members may have been added or removed. */
  get #voterCount(): number {
    const serving = this.#machines
      .flatMap(({ components }) => components)
      .find(({ membership, state }) => membership && state.startsWith('serving'));
    return serving?.membership?.members.filter(({ isLearner }) => !isLearner).length ?? this.lab.topology.etcdMembers;
  }

  get hasMajority(): boolean {
    return this.#voterCount === 0 || (this.values('etcd') as { running: number }).running >= quorumOf(this.#voterCount);
  }

  /** Whether a majority of etcd members is running and has had a leader recently. Running isn't enough, because they may be partitioned. */
  #hasQuorum(): boolean {
    const { leader } = this.values('etcd') as { leader: string };
    const { now } = this.lab.time;
    this.#leaderlessSince = leader ? Infinity : Math.min(this.#leaderlessSince, now);
    return this.hasMajority && now - this.#leaderlessSince < ELECTION_MS;
  }

  #strayOutages(isOver = false): Outage[] {
    const { intent, accepted } = this.mark;
    const { now } = this.lab.time;
    const outages = this.#unplanned();
    const down = outages.filter(isDown);
    this.#downSince = new Map(outages.map(({ key }) => [key, this.#downSince.get(key) ?? now]));
    const isTooMany = new Set([...down.map(({ key }) => key), ...accepted]).size > intent.downMax;
    const isStray = ({ key }: Outage): boolean =>
      !intent.down.includes(key) && (isOver || isTooMany || now - this.#downSince.get(key)! > GRACE_MS);
    const hasQuorum = intent.free === 'all' && this.#hasQuorum();
    const isFree = (outage: Outage): boolean => (intent.free === 'all' ? hasQuorum : isOn(intent.free ?? [], outage));
    const mayBeAccepted = (outage: Outage): boolean =>
      isDown(outage) || (outage.state === 'stopped' && intent.downMax > 0) || (intent.hasOtherFaults && !outage.component);
    return outages.filter((outage) => !isFree(outage) && (!mayBeAccepted(outage) || isStray(outage)));
  }

  /** Lists the ways in which the cluster differs from what the step expects, most serious first. */
  departures(): Departure[] {
    const { step, intent, baseline, accepted, strays } = this.mark;
    const { running } = this.values('etcd') as { running: number };
    const etcd = { running, members: this.#voterCount };
    const role = this.#machines.some(({ roles }) => roles.includes('etcd')) ? 'etcd' : 'control-plane';
    const isMember = ({ machine }: Outage): boolean =>
      this.#machines.some(
        ({ name, roles, ranBefore, components }) =>
          name === machine && (roles.includes(role) || ranBefore?.includes('etcd') || components.some((each) => each.name === 'etcd')),
      );
    const outages = this.#strayOutages().sort((a, b) => Number(isMember(b)) - Number(isMember(a)));
    const isRunning = ({ machine }: Outage): boolean => this.#machines.some(({ name, state }) => name === machine && state === 'running');
    const back = intent.bringsBack ? [] : baseline.filter((each) => isDown(each) && isRunning(each) && !accepted.includes(each.key));
    return [
      ...outages.map((outage) => machineDeparture(outage, intent, isMember(outage) ? etcd : undefined, step)),
      ...back.map(({ machine }): Departure => ({ kind: 'machine-back', machine, fix: { do: 'reset', step } })),
      ...strays.map((stray) => objectDeparture(stray, step)),
    ];
  }
}
