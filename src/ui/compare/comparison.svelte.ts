/** Two clusters with the same faults, on clocks that go equally fast. The reader's own is paused as long as they run. */
import type { ClusterSpec, Lab } from '#lab';
import type { LabView } from '../state/lab-view.svelte.ts';
import type { ComparedShape } from './cases.ts';

/** What kubectl said in one of them. */
export interface Answer {
  readonly text: string;
  readonly isRefused: boolean;
}

type OpenLab = (specs: readonly Partial<ClusterSpec>[]) => Promise<readonly Lab[]>;

/** One comparison. */
export class Comparison {
  labs = $state.raw<readonly Lab[]>([]);
  /** Machines that are off, in whichever cluster has them. */
  off = $state.raw<readonly string[]>([]);
  answers = $state.raw<readonly Answer[]>([]);
  problem = $state('');
  /** What it is busy with. */
  work = $state<'' | 'starting' | 'switching' | 'asking'>('');
  rate = $state(1);
  readonly #own: LabView;
  readonly #openLab: OpenLab | undefined;
  #asked = 0;
  #wasPaused = false;

  constructor(own: LabView, openLab: OpenLab | undefined) {
    this.#own = own;
    this.#openLab = openLab;
  }

  start(shapes: readonly ComparedShape[]): Promise<void> {
    return this.#attempt('starting', async () => {
      const openLab = this.#openLab;
      if (!openLab) throw new Error('This page has no machines to spare.');
      this.#wasPaused = this.#own.time.rate === 0;
      await this.#own.setPaused(true);
      this.labs = await openLab(shapes);
      await Promise.all(this.labs.map(({ ready }) => ready));
    });
  }

  /** In every cluster that has such a machine. */
  toggle(name: string): Promise<void> {
    return this.#attempt('switching', async () => {
      const isOff = this.off.includes(name);
      this.off = isOff ? this.off.filter((each) => each !== name) : [...this.off, name];
      for (const { machines } of this.labs) {
        const has = (await machines.list()).some((machine) => machine.name === name);
        if (has) await (isOff ? machines.powerOn(name) : machines.powerOff(name));
      }
    });
  }

  /** The same command in both. */
  ask(): Promise<void> {
    return this.#attempt('asking', async () => {
      const line = `kubectl create deployment shop-${++this.#asked} --image=nginx`;
      this.answers = await Promise.all(
        this.labs.map(async (lab) => {
          const { stdout, stderr, exitCode } = await lab.run(line);
          return { text: `$ ${line}\n${(stdout + stderr).trim()}`, isRefused: exitCode !== 0 };
        }),
      );
    });
  }

  setRate(rate: number): Promise<void> {
    return this.#attempt(this.work, async () => {
      this.rate = rate;
      await Promise.all(this.labs.map(({ time }) => time.setRate(rate)));
    });
  }

  /** Ends both, and lets the reader's own go on if it went before. */
  end(): void {
    for (const lab of this.labs) lab.close();
    if (this.labs.length > 0 && !this.#wasPaused) void this.#own.setPaused(false);
    this.labs = [];
    this.off = [];
    this.answers = [];
    this.rate = 1;
  }

  async #attempt(work: Comparison['work'], action: () => Promise<void>): Promise<void> {
    const before = this.work;
    this.work = work;
    this.problem = '';
    try {
      await action();
    } catch (error) {
      this.problem = error instanceof Error ? error.message : String(error);
    } finally {
      this.work = before === work ? before : '';
    }
  }
}
