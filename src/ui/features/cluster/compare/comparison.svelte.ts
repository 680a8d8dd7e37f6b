/**
 * Runs two clusters on one clock: two topologies with the same faults, or two copies of a snapshot. The user's own cluster is paused while
 * they run.
 */
import { releaseNamed } from '#releases';
import { compareTexts } from '#texts/en/compare.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { OpenExtraLabs } from '../../../state/context.ts';
import type { LabView } from '../../../state/lab/lab-view.svelte.ts';
import { stuckStatus, type ClusterStatus } from '../../../model/cluster-status.ts';
import type { Fork } from '../../../state/comparing.svelte.ts';
import { pairLabels, PAIRS, type Pair } from './shapes.ts';
import { Side, type Verdict } from './side.svelte.ts';

/** An event on the timeline. `text` is a function so that it follows language changes. */
interface Mark {
  readonly wallMs: number;
  readonly text: () => string;
}

const MARKS_MAX = 12;
/** Returns the test command. Each run uses a new Deployment name, to avoid an AlreadyExists error. */
const testCommand = (count: number): string => `kubectl create deployment shop-${count} --image=nginx`;

/** The compare view's state. It can be started again after `end`. */
export class Comparison {
  shapes = $state.raw<Pair>(PAIRS.topology);
  /** Set if both clusters are copies of a snapshot. */
  fork = $state.raw<Fork>();
  readonly labels = $derived(this.fork ? compareTexts().fork : pairLabels(this.shapes));
  phase = $state<'choosing' | 'starting' | 'running'>('choosing');
  sides = $state.raw<readonly Side[]>([]);
  /** The power switches that are off. Each applies to every cluster that has that machine. */
  off = $state.raw<readonly string[]>([]);
  /** Oldest first. */
  marks = $state.raw<readonly Mark[]>([]);
  failure = $state.raw<unknown>();
  #runCount = $state(0);
  readonly #own: LabView;
  /** The clock rate of the user's own cluster before it was paused. */
  #ownRate = 0;
  /** Incremented by `end`, so that pending operations can detect that they're stale. */
  #generation = 0;
  /** Serializes power changes, so that a machine isn't powered off while it's still powering on. */
  #switching = Promise.resolve();

  constructor(own: LabView) {
    this.#own = own;
  }

  /** The command whose result is shown, or else the next one to run. */
  get line(): string {
    const isNext = this.sides.every(({ answer }) => answer === 'unasked');
    return testCommand(this.#runCount + (isNext ? 1 : 0));
  }

  /** A short status for each cluster. */
  get briefs(): readonly string[] {
    return this.sides.map(({ verdict }, at) => this.#brief(at, verdict));
  }

  /** The combined status of both clusters, for the page header. */
  get status(): ClusterStatus {
    const stuck = stuckStatus(this.sides.flatMap(({ view }) => [...view.machines.values()]));
    if (stuck) return stuck;
    const { status, off } = compareTexts();
    const faults = this.off.length > 0 ? [off(this.off.join(', '))] : [];
    const more = [...this.briefs, ...faults, status.kept];
    if (faults.length > 0) return { light: 'limited', label: status.faults, more, faults };
    if (this.fork && this.sides.some(({ verdict }) => verdict !== 'works')) return { light: 'limited', label: status.whole, more, faults };
    return { light: this.sides.every(({ verdict }) => verdict === 'works') ? 'ok' : 'waits', label: status.whole, more, faults };
  }

  async start(open: OpenExtraLabs, fork?: Fork): Promise<void> {
    const generation = this.#generation;
    this.fork = fork;
    this.phase = 'starting';
    await this.attempt(async () => {
      this.#ownRate = this.#own.lab?.time.rate ?? 0;
      await this.#own.lab?.time.setRate(0);
      const from = fork && (await this.#own.lab?.snapshots.read(fork.snapshot.id));
      const { spec, versions } = this.#own;
      const kubernetesVersion = releaseNamed(versions.cluster.at(-1) ?? spec?.kubernetesVersion).minor;
      const specs = this.shapes.map((shape) => ({ ...shape, kubernetesVersion }));
      const labs = await open(fork ? [{}, {}] : specs, from);
      if (generation !== this.#generation) return labs.forEach((lab) => lab.close());
      this.sides = labs.map((lab) => new Side(lab));
      await Promise.all(this.sides.map((side) => (fork ? side.lab.ready : side.settle())));
      if (generation !== this.#generation) return;
      this.phase = 'running';
      const targets = this.#own.visitors.record?.visits.map(({ target }) => target) ?? [];
      if (fork) for (const side of this.sides) void side.measure(targets);
    });
    if (generation === this.#generation && this.phase === 'starting') this.end();
  }

  /** Powers machines on or off in both clusters at the same lab time. */
  power(switches: readonly string[], isOn: boolean): void {
    const changed = switches.filter((name) => this.off.includes(name) === isOn);
    if (changed.length === 0) return;
    this.off = isOn ? this.off.filter((name) => !changed.includes(name)) : [...this.off, ...changed].sort();
    this.#mark(() => compareTexts()[isOn ? 'on' : 'off'](changed.join(', ')));
    this.#switch(() => Promise.all(this.sides.map((side) => side.power(changed, isOn))));
  }

  /** Powers a machine on or off in only one of the clusters. */
  powerOne(at: number, machine: string, isOn: boolean): void {
    const { machines } = this.sides[at]!.lab;
    this.#mark(() => `${this.labels.names[at]}: ${compareTexts()[isOn ? 'on' : 'off'](machine)}`);
    this.#switch(() => (isOn ? machines.powerOn(machine) : machines.powerOff(machine)));
  }

  /** Runs the same command in both clusters concurrently. */
  async runOnBoth(): Promise<void> {
    await this.#switching;
    const line = testCommand(++this.#runCount);
    await this.attempt(() => Promise.all(this.sides.map((side) => side.run(line))));
  }

  /** Records a change in one cluster's health on the timeline. */
  markVerdict(at: number, verdict: Verdict): void {
    this.#mark(() => this.#brief(at, verdict));
  }

  /** Closes both clusters, and resumes the user's own at its previous rate. */
  end(): void {
    this.#generation++;
    for (const side of this.sides) side.close();
    if (this.#ownRate > 0)
      this.#own.lab?.time.setRate(this.#ownRate).catch((error: unknown) => this.#own.notify(() => reasonOf(error), 'bad'));
    this.#ownRate = 0;
    this.#runCount = 0;
    this.#switching = Promise.resolve();
    this.phase = 'choosing';
    this.sides = [];
    this.off = [];
    this.marks = [];
  }

  /** Runs `action` and stores any error in `failure`, unless the comparison has ended meanwhile. */
  async attempt(action: () => Promise<unknown>): Promise<void> {
    const generation = this.#generation;
    this.failure = undefined;
    try {
      await action();
    } catch (error) {
      if (generation === this.#generation) this.failure = error;
    }
  }

  #switch(action: () => Promise<unknown>): void {
    const { sides } = this;
    this.#switching = this.#switching.then(async () => {
      if (sides === this.sides) await this.attempt(action);
    });
  }

  #brief(at: number, verdict: Verdict): string {
    return `${this.labels.names[at]}: ${compareTexts().brief[verdict]}`;
  }

  #mark(text: Mark['text']): void {
    this.marks = [...this.marks, { wallMs: this.sides[0]?.lab.time.now ?? 0, text }].slice(-MARKS_MAX);
  }
}
