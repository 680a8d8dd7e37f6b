/** Two clusters on one clock: two shapes with the same faults, or two copies of a snapshot. The reader's own is paused while they run. */
import { releaseNamed } from '#releases';
import type { OpenAside } from '../../../state/context.ts';
import { compareTexts } from '../../../i18n/en/compare.ts';
import { reasonOf } from '../../../i18n/reason-of.ts';
import type { LabView } from '../../../state/lab/lab-view.svelte.ts';
import { stuckStatus, type ClusterStatus } from '../../../model/cluster-status.ts';
import type { Fork } from '../../../state/comparing.svelte.ts';
import { pairLabels, PAIRS, type Pair } from './shapes.ts';
import { Side, type Verdict } from './side.svelte.ts';

/** Something that happened, in the language of the moment. */
interface Mark {
  readonly wallMs: number;
  readonly text: () => string;
}

const MARKS_MAX = 12;
/** Each question makes another Deployment, so that none fails for its name. */
const lineOf = (count: number): string => `kubectl create deployment shop-${count} --image=nginx`;

/** One comparison after the other. */
export class Comparison {
  shapes = $state.raw<Pair>(PAIRS.topology);
  /** Set if both clusters are copies of a snapshot. */
  fork = $state.raw<Fork>();
  readonly labels = $derived(this.fork ? compareTexts().fork : pairLabels(this.shapes));
  phase = $state<'choosing' | 'starting' | 'running'>('choosing');
  sides = $state.raw<readonly Side[]>([]);
  /** Switches that are off, in whichever cluster has them. */
  off = $state.raw<readonly string[]>([]);
  /** Oldest first. */
  marks = $state.raw<readonly Mark[]>([]);
  failure = $state.raw<unknown>();
  #runCount = $state(0);
  readonly #own: LabView;
  /** Of the reader's own cluster, before it was paused. */
  #ownRate = 0;
  /** Raised by each end: what is still under way then belongs to nobody. */
  #generation = 0;
  /** A machine is switched off only when it has finished coming on. */
  #switching = Promise.resolve();

  constructor(own: LabView) {
    this.#own = own;
  }

  /** What kubectl was asked, or will be. */
  get line(): string {
    const isNext = this.sides.every(({ answer }) => answer === 'unasked');
    return lineOf(this.#runCount + (isNext ? 1 : 0));
  }

  /** How each does, in a word or two. */
  get briefs(): readonly string[] {
    return this.sides.map(({ verdict }, at) => this.#brief(at, verdict));
  }

  /** Both in the one line at the head of the page. */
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

  async start(open: OpenAside, fork?: Fork): Promise<void> {
    const generation = this.#generation;
    this.fork = fork;
    this.phase = 'starting';
    await this.attempt(async () => {
      this.#ownRate = this.#own.lab?.time.rate ?? 0;
      await this.#own.lab?.time.setRate(0);
      const from = fork && (await this.#own.lab?.snapshots.read(fork.snapshot.id));
      const { spec, versions } = this.#own;
      const kubernetesVersion = releaseNamed(versions.cluster.at(-1) ?? spec?.kubernetesVersion).minor;
      const specs = this.shapes.map((shape) => ({ ...shape, kubernetesVersion, keepsRemoved: spec?.keepsRemoved ?? false }));
      const labs = await open(fork ? [{}, {}] : specs, from);
      if (generation !== this.#generation) return labs.forEach((lab) => lab.close());
      this.sides = labs.map((lab) => new Side(lab));
      await Promise.all(this.sides.map((side) => (fork ? side.lab.ready : side.settle())));
      if (generation === this.#generation) this.phase = 'running';
    });
    if (generation === this.#generation && this.phase === 'starting') this.end();
  }

  /** In both clusters in one turn, so at one moment of their clock. */
  power(switches: readonly string[], isOn: boolean): void {
    const changed = switches.filter((name) => this.off.includes(name) === isOn);
    if (changed.length === 0) return;
    this.off = isOn ? this.off.filter((name) => !changed.includes(name)) : [...this.off, ...changed].sort();
    this.#mark(() => compareTexts()[isOn ? 'on' : 'off'](changed.join(', ')));
    this.#switch(() => Promise.all(this.sides.map((side) => side.power(changed, isOn))));
  }

  /** Switches a machine in one of the clusters only. */
  powerOne(at: number, machine: string, isOn: boolean): void {
    const { machines } = this.sides[at]!.lab;
    this.#mark(() => `${this.labels.names[at]}: ${compareTexts()[isOn ? 'on' : 'off'](machine)}`);
    this.#switch(() => (isOn ? machines.powerOn(machine) : machines.powerOff(machine)));
  }

  /** The same command in both; each answers when it can. */
  async runOnBoth(): Promise<void> {
    await this.#switching;
    const line = lineOf(++this.#runCount);
    await this.attempt(() => Promise.all(this.sides.map((side) => side.run(line))));
  }

  /** One side does better or worse from now on. */
  markVerdict(at: number, verdict: Verdict): void {
    this.#mark(() => this.#brief(at, verdict));
  }

  /** Ends both, and lets the reader's own go on as fast as it went. */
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

  /** Keeps what goes wrong to be shown, unless the end of both was the cause. */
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
