/**
 * The workstation's part of `lab.visitors`. It sends rounds of visits (rounds.ts), tries a write every second (api.ts), and reports the
 * results to the lab. It runs in init, so it's neither listed nor counted as a user's process.
 */
import type { EndpointSlice, Node } from '#api';
import type { RestConfig } from '#client';
import type { visits } from '#contracts';
import type { Process, Stop } from '#host';
import { followObjects, tryWrite, type FollowedObjects } from './api.ts';
import { askNodes, Rounds } from './rounds.ts';

export { readPlan } from './api.ts';

const TICK_MS = 500;
const TICKS_PER_SECOND = 2;
/** The visits per second that one target, and all targets together, should get. Rounds become rarer to meet that. */
const RATE = { ofTarget: 4, ofAll: 16 } as const;
const ROUND_TICKS_MAX = 4;
/** A drill can have more targets than a learner. Then rounds are rarer, except for a while after the plan or the endpoints have changed. */
const CROWD = { targets: 32, roundTicksMax: 16, alertTicks: 8 } as const;
/** A sparing plan sends one round every `roundTicks` once nothing has failed or changed for `afterTicks`. */
const CALM = { afterTicks: 30, roundTicks: 8 } as const;
const FIRST_READ_TICKS = 4;
/** The least time between two restarts of the watches. */
const REWATCH_MS = 10_000;

const keyOf = (target: visits.Target): string => JSON.stringify(target);

/** Hands on rounds in the order in which they were sent, although a round with a timeout ends after later ones. */
function inOrder(take: (round: visits.Round) => void): (wallMs: number, attempts: Promise<readonly visits.Attempt[]>) => void {
  let last: Promise<unknown> = Promise.resolve();
  return (wallMs, sent) => {
    last = Promise.all([sent, last]).then(([attempts]) => take({ wallMs, attempts }));
  };
}

interface Series {
  readonly rounds: Rounds;
  readonly add: ReturnType<typeof inOrder>;
  lastTick: number;
  alertUntilTick: number;
}

export class Sender {
  #plan: visits.Plan = { visits: [], nodes: [] };
  #onReport: (report: visits.Report) => void = () => undefined;
  #series = new Map<string, Series>();
  #objects: FollowedObjects | undefined;
  #followedSinceMs = -Infinity;
  #mayWatchesHang = false;
  #haveObjectsChanged = false;
  #reportedPlan: visits.Plan | undefined;
  readonly #workingNodes = new Set<string>();
  #ticks = 0;
  /** The tick of the latest failure or change. */
  #eventTick = 0;
  #isStopped = false;
  readonly #cordoned = new Map<string, boolean>();
  readonly #visits: visits.Report['visits'][number][] = [];
  readonly #changes: visits.Round[] = [];
  readonly #cordons: visits.Report['cordons'][number][] = [];
  readonly #addWrite = this.#inOrder((round) => this.#changes.push(round));
  readonly #stopTimer: Stop;

  constructor(
    private readonly process: Process,
    private readonly config: () => RestConfig,
  ) {
    this.#stopTimer = process.clock.every(TICK_MS, () => this.#tick());
  }

  use(plan: visits.Plan, onReport: (report: visits.Report) => void): void {
    this.#plan = plan;
    this.#onReport = onReport;
    this.#reportedPlan = undefined;
    this.#noteChange();
    const seriesOf = (target: visits.Target): Series =>
      this.#series.get(keyOf(target)) ?? {
        rounds: new Rounds(this.process),
        add: this.#inOrder((round) => this.#series.has(keyOf(target)) && this.#visits.push({ target, round })),
        lastTick: -Infinity,
        alertUntilTick: 0,
      };
    this.#series = new Map(plan.visits.map(({ target }) => [keyOf(target), seriesOf(target)]));
    this.#alert(() => true);
  }

  stop(): void {
    this.#isStopped = true;
    this.#stopTimer();
    this.#objects?.stop();
  }

  get #wallMs(): number {
    return Math.round(this.process.kernel!.labWallMs());
  }

  get #hasObjects(): boolean {
    return this.#objects?.isListed() ?? false;
  }

  #inOrder(take: (round: visits.Round) => void): Series['add'] {
    return inOrder((round) => {
      if (round.attempts.some(({ error }) => error !== undefined)) this.#eventTick = this.#ticks;
      take(round);
    });
  }

  #noteChange(): void {
    this.#haveObjectsChanged = true;
    this.#eventTick = this.#ticks;
  }

  #updatePlan(): void {
    if (this.#haveObjectsChanged) this.#plan = { ...this.#plan, ...this.#objects?.planFor(this.#plan.visits.map(({ target }) => target)) };
    this.#haveObjectsChanged = false;
  }

  #alert(isChosen: (target: visits.Target) => boolean): void {
    for (const { target } of this.#plan.visits)
      if (isChosen(target)) this.#series.get(keyOf(target))!.alertUntilTick = this.#ticks + CROWD.alertTicks;
  }

  #noteSlice({ metadata }: EndpointSlice, isEmptied: boolean): void {
    const service = metadata.labels?.['kubernetes.io/service-name'];
    const usesIt = ({ kind, namespace, name }: visits.Target): boolean =>
      namespace === metadata.namespace && (kind === 'Ingress' || name === service);
    this.#alert(usesIt);
    if (!isEmptied) return;
    // Send an extra round, because a replacement pod can be ready before the next tick, and the outage would go unnoticed.
    this.#updatePlan();
    this.#sendVisits(this.#ticks - 1, usesIt);
  }

  #tick(): void {
    const tick = this.#ticks++;
    const isCalm = this.#plan.isSparing && this.#hasObjects && tick > this.#eventTick + CALM.afterTicks;
    if (isCalm && tick % CALM.roundTicks !== 0) return void (tick % CALM.roundTicks === 1 && this.#report());
    this.#updatePlan();
    // The stored routes may be out of date, as after a restore, so give the API a moment to correct them.
    if (tick >= FIRST_READ_TICKS || this.#mayWatchesHang || this.#hasObjects) this.#sendVisits(tick);
    if (tick % TICKS_PER_SECOND === 0) this.#addWrite(this.#wallMs, this.#write());
    else this.#report();
  }

  #sendVisits(tick: number, isChosen?: (target: visits.Target) => boolean): void {
    const { visits: planned, nodes } = this.#plan;
    const rate = Math.min(RATE.ofTarget, RATE.ofAll / planned.length);
    const due = planned.flatMap(({ target, route }) => {
      const series = this.#series.get(keyOf(target))!;
      const isQuiet = planned.length > CROWD.targets && tick > series.alertUntilTick;
      const ticks = Math.min(Math.ceil((series.rounds.size * TICKS_PER_SECOND) / rate), isQuiet ? CROWD.roundTicksMax : ROUND_TICKS_MAX);
      const isDue = isChosen ? isChosen(target) : tick >= series.lastTick + ticks;
      return isDue ? { target, route, series } : [];
    });
    if (due.length === 0) return;
    const services = due.map(({ route }) => ('problem' in route ? '' : route.service));
    const asked = askNodes(this.process, nodes, this.#workingNodes, services);
    for (const [index, { target, route, series }] of due.entries()) {
      series.lastTick = tick;
      const sent = asked.then((rules) =>
        'problem' in route ? [{ error: route.problem }] : series.rounds.send(target, route, rules, index),
      );
      series.add(this.#wallMs, sent);
    }
  }

  async #write(): Promise<visits.Attempt[]> {
    let used: RestConfig | undefined;
    const attempt = await tryWrite(this.process, () => (used = this.config()));
    if (attempt.error !== undefined) this.#mayWatchesHang = true;
    if (used && (attempt.error === undefined || !this.#objects)) this.#follow(used);
    return [attempt];
  }

  /** Starts the watches. After an outage they restart, because they may be backing off or connected to a dead server. */
  #follow(config: RestConfig): void {
    const nowMs = this.process.clock.monotonicMs();
    const isCurrent = this.#objects?.config === config && !this.#mayWatchesHang;
    if (this.#isStopped || isCurrent || nowMs < this.#followedSinceMs + REWATCH_MS) return;
    this.#followedSinceMs = nowMs;
    this.#mayWatchesHang = false;
    this.#objects?.stop();
    this.#objects = followObjects(
      this.process,
      config,
      () => this.#noteChange(),
      (node) => this.#noteNode(node),
      (slice, isEmptied) => this.#noteSlice(slice, isEmptied),
    );
  }

  #noteNode({ metadata, spec }: Node): void {
    const node = metadata.name!;
    const isCordoned = spec?.unschedulable === true;
    if (this.#cordoned.get(node) === !isCordoned) this.#cordons.push({ wallMs: this.#wallMs, node, isCordoned });
    this.#cordoned.set(node, isCordoned);
  }

  #report(): void {
    const isReplaced = this.#plan !== this.#reportedPlan && this.#hasObjects && !this.#haveObjectsChanged;
    const isNew = isReplaced && JSON.stringify(this.#plan) !== JSON.stringify(this.#reportedPlan);
    if (isReplaced) this.#reportedPlan = this.#plan;
    const results = { visits: this.#visits.splice(0), changes: this.#changes.splice(0), cordons: this.#cordons.splice(0) };
    this.#onReport(isNew ? { ...results, plan: this.#plan } : results);
  }
}
