/**
 * Runs one task on its cluster: does the setup, plays solutions, and grades the cluster's state on request. Between those calls, it watches
 * the cluster only if the task is an incident, to record its timeline.
 */
import { CelError } from '#apimachinery';
import type { Lab } from '#lab';
import { fingerprintOf } from '../attempts/fingerprint.ts';
import { namesIn } from '../file/expressions.ts';
import type { Play, Template } from '../file/lesson.ts';
import { COLLATERAL, type Task, type TaskCheck } from '../file/task.ts';
import type { IncidentEvent } from '../incident/events.ts';
import type { LoadPoint } from '../incident/load-record.ts';
import { IncidentRecorder, type Sample } from '../incident/recorder.ts';
import { Observer } from '../observer.ts';
import { doPlay, PREPARING_RATE } from '../play.ts';
import { RESOURCES } from '../resources.ts';
import { untilListed } from '../set-up.ts';
import { isTrue, textOf, type Values } from '../values.ts';
import { LISTED_WITHIN_MS, RESUMED_WITHIN_MS, Waits } from '../waits.ts';
import { discoverKinds, listKinds, readState, watchKinds, type ClusterState } from './cluster-state.ts';
import { damageOf, inventoryOf, kindsIn, type Inventory, type Lists } from './damage.ts';
import { drillChecks, SKIPPED, type DrillWatcher } from './drill-checks.ts';
import { gradeOf, withDrillFailures, type Grade } from './grade.ts';
import { isFailedApiCall, NOT_PRINTED, runProbe, type Printed } from '../probe.ts';
import { explainApiFailure, explainCheck, type CheckDetails } from './explain-check.ts';
import { measurablePart } from './measurable.ts';
import { TEMPLATE_OWNERS } from '../findings/template-owner.ts';

/** The cluster as the setup left it. It's plain JSON, so that an exam can store it. */
export interface Baseline {
  /** The cluster's state after the setup, limited to the kinds that the task's expressions use. */
  readonly before: ClusterState;
  readonly inventory: Inventory;
}

/** The failed checks, each with the values that explain its failure. They're missing if the API server didn't return them. */
type Failures = Map<TaskCheck, Values | undefined>;

/** The timeout, in lab time, for listing objects and for each probe command. */
const ANSWER_WITHIN_MS = 20_000;
/** Lab time that the cluster gets to act on the learner's last command. */
const SETTLE_MS = 30_000;
/** The extra lab time in which components that a valid solution has restarted can recover, so that they don't count as damage. */
const RECOVER_MS = 90_000;
/** The lab time between samples of a check that must stay true for a while. */
const HOLD_STEP_MS = 5_000;
const REPORTED_WITHIN_MS = 2_000;
/**
 * How many times an incident's grader retries a failed list request, and the delay in between. An overloaded API server rejects some
 * requests.
 */
const LIST_RETRIES = { count: 5, afterMs: 1_000 };
/** The extra kinds that are read to explain a failed check, besides those in its expression. */
const EXPLAINING: readonly string[] = ['pods', ...TEMPLATE_OWNERS];

/** Runs probes in the default namespace, whatever the learner's context is. A later `-n` overrides it. */
const IN_DEFAULT_NAMESPACE = 'kubectl() { command kubectl -n default "$@"; }';

const programsIn = (piece: unknown): string[] => {
  if (typeof piece !== 'object' || piece === null) return [];
  return 'evaluate' in piece && 'text' in piece ? [String(piece.text)] : Object.values(piece).flatMap(programsIn);
};

const flattened = ({ objects, ...facts }: ClusterState): Record<string, unknown> => ({ ...objects, ...facts });

const sampleOf = (checks: readonly TaskCheck[], state: ClusterState, failed: Failures): Sample => ({
  state,
  goals: new Map(checks.filter(({ points }) => points > 0).map((check) => [check.id, !failed.has(check)])),
});

export class TaskSession {
  readonly #waits: Waits;
  readonly #recorder: IncidentRecorder | undefined;
  #baseline: Baseline | undefined;
  #isClosed = false;
  #isTestDue = false;

  /** Creates a session. Pass a `baseline` if the cluster is resumed from a snapshot, and so has already been set up. */
  constructor(
    readonly lab: Lab,
    readonly task: Task,
    readonly seed = 0,
    baseline?: Baseline,
    events: readonly IncidentEvent[] = [],
  ) {
    this.#baseline = baseline;
    this.#waits = new Waits(lab.time);
    this.#recorder = task.incident && new IncidentRecorder(lab, (previous) => this.#sample(previous), events);
  }

  /** The events so far, if the task is an incident. */
  get events(): readonly IncidentEvent[] | undefined {
    return this.#recorder?.events.slice();
  }

  /** The control plane's load during an incident, since this session began. */
  get load(): readonly LoadPoint[] {
    return this.#recorder?.load.points ?? [];
  }

  /** The cluster's state after the setup. It's available once `setUp` has resolved. */
  get baseline(): Baseline | undefined {
    return this.#baseline;
  }

  /** Fills in a text's `{{ }}` values from the cluster's state when the task began. */
  readonly textOf = (template: Template): string | undefined => this.#baseline && textOf(template, this.#valuesIn(this.#baseline.before));

  #pluralsIn(piece: unknown): string[] {
    const names = namesIn(typeof piece === 'string' ? piece : programsIn(piece).join('\n'), true);
    return [...RESOURCES.keys(), ...this.task.resources].filter((plural) => names.has(plural));
  }

  /** Resolves when the learner can begin. */
  async setUp(): Promise<void> {
    await this.lab.ready;
    if (this.#baseline) this.#recorder?.watchCluster(await this.lab.machines.list());
    else await this.#prepare();
    this.#recorder?.watchLearner();
  }

  async #prepare(): Promise<void> {
    const { setup, incident, text, hints, why, checks, solutions, tricks } = this.task;
    const remembered = this.#pluralsIn([text, hints, why, checks, solutions, tricks]);
    await this.#observing([...remembered, ...this.#pluralsIn([setup, incident])], async (observer) => {
      const values: Values = (name) => (name === 'seed' ? this.seed : observer.value(name));
      // A resumed cluster is ready before all etcd members and API servers are.
      await this.#waits.until(() => observer.isControlPlaneUp, RESUMED_WITHIN_MS);
      const kinds = await this.#withTimeout((signal) => discoverKinds(this.lab, signal));
      const watched = await watchKinds(this.lab, kinds, async (lists) => {
        await this.#waits.until(() => lists.isListed, LISTED_WITHIN_MS);
        await observer.begin();
        await this.#playAll(setup, 'lesson', values);
      });
      const [state, listed] = await this.#read(remembered);
      // If the setup has broken the API server, fall back to the objects that the watches last saw.
      const objects = Object.fromEntries(remembered.map((plural) => [plural, state.objects[plural] ?? observer.value(plural)])) as Lists;
      this.#baseline = { before: { ...state, objects }, inventory: inventoryOf({ ...watched, ...listed }, state.machines) };
      if (!incident) return;
      this.#recorder?.watchCluster(state.machines);
      await this.#playAll(incident.cause, 'lesson', values);
      // Wait for the machines' batched reports, so that the cause's last change isn't recorded as the learner's first.
      await this.#fastForward(REPORTED_WITHIN_MS);
    });
  }

  /** Runs a solution, or a wrong solution (a "trick") that a test expects to fail. Rejects if a command fails. */
  play(plays: readonly Play[]): Promise<void> {
    const atStart = this.#valuesIn(this.#requireBaseline().before);
    return this.#observing(this.#pluralsIn(plays), async (observer) => {
      await observer.begin();
      await this.#playAll(plays, 'solution', (name) => (name === 'before' || name === 'seed' ? atStart(name) : observer.value(name)));
    });
  }

  async #playAll(plays: readonly Play[], session: string, values: Values): Promise<void> {
    for (const play of plays) {
      this.#throwIfClosed();
      if (play.do === 'guess' || play.do === 'act' || play.do === 'cluster' || play.do === 'drill')
        throw new Error(`a task can't use the action "${play.do}"`);
      await doPlay(play, { lab: this.lab, values, session, until: (isMet) => this.#waits.until(isMet) });
    }
  }

  #observing(plurals: readonly string[], work: (observer: Observer) => Promise<void>): Promise<void> {
    return this.#atHighRate(async () => {
      const observer = new Observer(this.lab, this.#testWaits);
      try {
        observer.follow(plurals, this.task.resources);
        await observer.listMachines();
        await untilListed(observer, this.#waits);
        await work(observer);
      } finally {
        observer.close();
      }
    });
  }

  /** Reevaluates the conditions in `#waits` in a microtask, so that a batch of events causes only one evaluation. */
  readonly #testWaits = (): void => {
    if (this.#isTestDue) return;
    this.#isTestDue = true;
    void Promise.resolve().then(() => {
      this.#isTestDue = false;
      this.#waits.test();
    });
  };

  /** Lets time pass quickly during `work`, even in a paused lab. */
  async #atHighRate<T>(work: () => Promise<T>): Promise<T> {
    const { time } = this.lab;
    const { rate } = time;
    try {
      await time.setRate(Math.max(rate, PREPARING_RATE));
      return await this.#testingWaits(work);
    } finally {
      if (!this.#isClosed) await time.setRate(rate);
    }
  }

  async #testingWaits<T>(work: () => Promise<T>): Promise<T> {
    const stops = (['time', 'span', 'machine', 'log'] as const).map((type) => this.lab.on(type, () => this.#testWaits()));
    try {
      return await work();
    } finally {
      for (const stop of stops) stop();
    }
  }

  /** Evaluates an incident's goals for its timeline, without speeding up lab time. */
  #sample(previous: ClusterState | undefined): Promise<Sample> {
    const goals = this.#measurable(this.task.checks).filter(({ points }) => points > 0);
    return this.#testingWaits(async () => {
      const state = await this.#readState([...new Set(['pods', 'nodes', ...this.#pluralsIn(goals)])]);
      return sampleOf(goals, state, await this.#failuresOf(goals, state, previous));
    });
  }

  /**
   * Grades the cluster's state, and then runs the drill for the checks that can still pass. Pass the `task` as translated into `language`.
   */
  async grade(task = this.task, language = 'en', watcher?: DrillWatcher): Promise<Grade> {
    return { ...(await this.#gradeWithDrill(task, language, watcher)), fingerprint: fingerprintOf(task) };
  }

  async #gradeWithDrill(task: Task, language: string, watcher: DrillWatcher | undefined): Promise<Grade> {
    const best = await this.#gradeState(task, language);
    const open = task.checks.filter(({ id, drill }) => drill && best.checks.some((check) => check.id === id && check.passed));
    if (!task.drill || open.length === 0) return best;
    if (best.points === 0) return withDrillFailures(task, best, new Map(open.map(({ id }) => [id, SKIPPED])), this.textOf);
    const values = await this.valuesFor(programsIn(open).join('\n'));
    watcher?.onProgress({ planned: [], trials: [], workloads: [], labSeconds: 0 });
    return withDrillFailures(task, best, await drillChecks(this.lab, task.drill, open, values, watcher), this.textOf);
  }

  /** Grades as if every trial passed. If a check fails, it waits for the cluster to settle and grades again. */
  #gradeState(task: Task, language: string): Promise<Grade> {
    return this.#atHighRate(async () => {
      const first = await this.#gradeWithoutSampling(task, language);
      if (first.points === first.of) return first;
      await this.#fastForward(SETTLE_MS);
      const second = await this.#gradeWithoutSampling(task, language);
      if (second.damage.every(({ what }) => what === 'deleted')) return second;
      await this.#fastForward(RECOVER_MS);
      return this.#gradeWithoutSampling(task, language);
    });
  }

  /** Returns the current values of the variables that a check with this expression would see. */
  async valuesFor(expression: string): Promise<Values> {
    const state = await this.#atHighRate(() => this.#readState(this.#pluralsIn(expression)));
    return this.#valuesIn(state);
  }

  #fastForward(ms: number): Promise<void> {
    return this.#playAll([{ do: 'wait', ms }], 'solution', () => undefined);
  }

  /** Grades once, pausing an incident's background sampling in the meantime, because both run the same probe commands. */
  async #gradeWithoutSampling(task: Task, language: string): Promise<Grade> {
    const recorder = this.#recorder;
    if (!recorder) return this.#gradeOnce(task, language);
    recorder.isGrading = true;
    await this.#waits.until(() => !recorder.isSampling, ANSWER_WITHIN_MS * (task.checks.length + 1));
    return this.#gradeOnce(task, language).finally(() => (recorder.isGrading = false));
  }

  async #gradeOnce(task: Task, language: string): Promise<Grade> {
    const { inventory } = this.#requireBaseline();
    const checks = this.#measurable(task.checks);
    const [state, listed] = await this.#read([...new Set([...EXPLAINING, ...this.#pluralsIn(checks)])], kindsIn(inventory));
    const isApiDown = EXPLAINING.every((plural) => !state.objects[plural]);
    const [failed, cutOff]: [Failures, TaskCheck[]] = isApiDown
      ? await this.#failuresWithoutApi(checks, state)
      : [await this.#failuresOf(checks, state), []];
    this.#recorder?.note(sampleOf(checks, state, failed));
    const met = checks.filter((check) => !failed.has(check));
    for (const [check, values] of await this.#hold(met, state)) failed.set(check, values);
    this.#throwIfClosed();
    const details: Record<string, CheckDetails> = {};
    for (const check of checks) {
      const [values, isCutOff] = [failed.get(check), cutOff.includes(check)];
      if (failed.has(check))
        details[check.id] = values && !isCutOff ? explainCheck(check, task, values, language) : explainApiFailure(language);
      else if (isCutOff && check.penalty > 0) details[check.id] = { isWrongSetting: false, unchecked: 'no-api' };
      else if (!task.checks.includes(check)) details[check.id] = { isWrongSetting: false, unchecked: 'no-baseline' };
    }
    const passed = new Set(checks.filter((check) => !failed.has(check)).map(({ id }) => id));
    // Outages during an unresolved incident aren't the learner's fault, so only deletions count as damage.
    const isOngoing = task.incident && [...failed.keys()].some(({ points }) => points > 0);
    const damage = damageOf(inventory, listed, state.machines, task.expendable).filter(({ what }) => !isOngoing || what === 'deleted');
    const hadObjects = [...kindsIn(inventory)].some((kind) => kind !== 'machines');
    if (isApiDown && hadObjects && damage.length === 0) details[COLLATERAL] = { isWrongSetting: false, unchecked: 'no-api' };
    return gradeOf(task, passed, damage, this.textOf, details);
  }

  #measurable(checks: readonly TaskCheck[]): TaskCheck[] {
    const { objects } = this.#requireBaseline().before;
    const missing = this.#pluralsIn(checks).filter((plural) => !objects[plural]);
    return checks.map((check) => measurablePart(check, missing));
  }

  /** Like `#failuresOf`, and also returns the checks whose probes were cut off, because they called the API server. */
  async #failuresWithoutApi(checks: readonly TaskCheck[], state: ClusterState): Promise<[Failures, TaskCheck[]]> {
    const failed: Failures = new Map();
    const cutOff: TaskCheck[] = [];
    for (const check of checks) {
      const stop = this.lab.on('span', (span) => {
        if (check.probe && isFailedApiCall(span)) cutOff.push(check);
      });
      try {
        for (const [each, values] of await this.#failuresOf([check], state)) failed.set(each, values);
        // Spans are reported in batches, so the probe's may arrive after its result.
        if (check.probe) await this.#fastForward(REPORTED_WITHIN_MS);
      } finally {
        stop();
      }
    }
    return [failed, cutOff];
  }

  /** Evaluates the checks, and returns those that fail. A check with a hold time gets `heldFrom` as its `before` variable. */
  async #failuresOf(checks: readonly TaskCheck[], state: ClusterState, heldFrom = state): Promise<Failures> {
    const failed: Failures = new Map();
    // Run the probes one at a time, because they may share a file or a port.
    for (const check of checks) {
      const values = this.#valuesIn(state, check.holdsMs ? heldFrom : undefined);
      const printed = await this.#probe(check, values);
      const known: Values = (name) => (name === 'printed' ? printed : name === 'requests' ? [] : values(name));
      // Don't explain from the objects if a list is missing, because with the API server down every object would seem to be gone.
      const isListed = this.#pluralsIn(check).every((plural) => state.objects[plural]);
      const explaining: Values = (name) => (EXPLAINING.includes(name) ? (state.objects[name] ?? []) : known(name));
      if (!isTrue(check.when, known)) failed.set(check, isListed ? explaining : undefined);
    }
    return failed;
  }

  /** Retests the checks that passed in the state `from`, until each has either failed or stayed true for its hold time. */
  async #hold(checks: readonly TaskCheck[], from: ClusterState): Promise<Failures> {
    const failed: Failures = new Map();
    const startMs = this.lab.time.now;
    const isOpen = (check: TaskCheck): boolean => !failed.has(check) && this.lab.time.now - startMs < (check.holdsMs ?? 0);
    for (let open = checks.filter(isOpen); open.length > 0; open = open.filter(isOpen)) {
      await this.#fastForward(HOLD_STEP_MS);
      const state = await this.#readState(this.#pluralsIn(open));
      for (const [check, values] of await this.#failuresOf(open, state, from)) failed.set(check, values);
      this.#recorder?.note(sampleOf(open, state, failed));
    }
    return failed;
  }

  #valuesIn(state: ClusterState, earlier = this.#requireBaseline().before): Values {
    const before = flattened(earlier);
    const known: Record<string, unknown> = { ...flattened(state), before, seed: this.seed, faults: this.lab.faults.list() };
    return (name) => {
      if (known[name] === undefined) throw new CelError(`the API server didn't return the ${name}`);
      return known[name];
    };
  }

  /** Reads `plurals` for the task's expressions, and `kinds` for the inventory. */
  #read(plurals: readonly string[], kinds?: ReadonlySet<string>): Promise<[ClusterState, Lists]> {
    return Promise.all([this.#readState(plurals), this.#withTimeout((signal) => listKinds(this.lab, signal, kinds))]);
  }

  #readState(plurals: readonly string[]): Promise<ClusterState> {
    return this.#withTimeout(async (signal) => {
      let state = await readState(this.lab, plurals, signal);
      for (let left = this.task.incident ? LIST_RETRIES.count : 0; left > 0 && !signal.aborted; left--) {
        const missing = plurals.filter((plural) => !state.objects[plural]);
        if (missing.length === 0) break;
        await this.#waits.until(() => signal.aborted, LIST_RETRIES.afterMs);
        const later = await readState(this.lab, missing, signal);
        state = { ...later, objects: { ...state.objects, ...later.objects } };
      }
      return state;
    });
  }

  async #probe({ id, probe }: TaskCheck, values: Values): Promise<Printed> {
    const line = probe && textOf(probe, values);
    return line === undefined
      ? NOT_PRINTED
      : this.#withTimeout((signal) => runProbe(this.lab, id, `${IN_DEFAULT_NAMESPACE}; ${line}`, signal));
  }

  async #withTimeout<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const aborter = new AbortController();
    let isDone = false;
    void this.#waits.until(() => isDone, ANSWER_WITHIN_MS).then(() => isDone || aborter.abort());
    try {
      return await work(aborter.signal);
    } finally {
      isDone = true;
    }
  }

  #requireBaseline(): Baseline {
    if (!this.#baseline) throw new Error("the task's cluster isn't ready");
    return this.#baseline;
  }

  #throwIfClosed(): void {
    if (this.#isClosed) throw new Error('the task was closed');
  }

  /** Detaches from the cluster without closing it. */
  close(): void {
    this.#isClosed = true;
    this.#recorder?.close();
    this.#waits.close();
  }
}
