/** A figure's state: the illustration, the cluster that runs after a click, or the last picture of one that has been closed. */
import type { Lab } from '#lab';
import type { FigureHead, Lesson } from '#lessons';
import type { ClusterSpec } from '#spec';
import { figureTexts } from '#texts/en/figure.ts';
import { escapeMarkup } from '#texts/markup.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { MapPicture } from '../../model/map-picture.ts';
import { clusterOf, pictureOf } from '../../state/lab/shown-picture.svelte.ts';
import type { FigureLab, FigureRun } from './figure-run.svelte.ts';
import { markupOf, type ShownFigure } from './shown-figure.ts';

interface FigureSource {
  readonly spec: Partial<ClusterSpec>;
  /** The cluster before a click. */
  readonly still: MapPicture;
  /** Loads the figure in the active language. */
  loadLesson(): Promise<Lesson>;
  openLab(): Promise<FigureLab>;
}

export class FigureState {
  head: FigureHead;
  readonly source: FigureSource;
  #run = $state.raw<FigureRun>();
  /** Resolves to the run, or to undefined if it was closed before it began. */
  #opening = $state.raw<Promise<FigureRun | undefined>>();
  #kept = $state.raw<ShownFigure>();
  readonly shown: ShownFigure;

  constructor(head: FigureHead, source: FigureSource) {
    this.head = $state.raw(head);
    this.source = source;
    const cluster = clusterOf(source.still);
    this.shown = $derived.by((): ShownFigure => {
      if (this.#run) return this.#run.shown;
      if (this.#opening) return { stage: 'starting', cluster, sentence: figureTexts().starting };
      return this.#kept ?? { stage: 'question', cluster, sentence: markupOf(this.head.question) };
    });
  }

  get lab(): Lab | undefined {
    return this.#run?.lab;
  }

  /** Whether a cluster runs or is starting. */
  get isInUse(): boolean {
    return this.#opening !== undefined;
  }

  /** The running replay's position, and its number of frames. */
  get replay(): { readonly position: number; readonly length: number } {
    const hasResult = this.shown.stage === 'replay' || this.shown.stage === 'answer';
    return { position: this.#run?.position ?? 0, length: hasResult && this.#run ? this.#run.replay.frames.length : 0 };
  }

  step(by: 1 | -1): void {
    const { position, length } = this.replay;
    if (this.#run) this.#run.position = Math.min(Math.max(position + by, 0), length);
  }

  experiment(): Promise<void> {
    return this.isInUse ? Promise.resolve() : this.#use((run) => run.experiment());
  }

  setPower(machine: string, isOn: boolean): Promise<void> {
    // A cluster that starts over has all machines on.
    if (isOn && !this.isInUse) return Promise.resolve(this.reset());
    return this.#use((run) => run.setPower(machine, isOn));
  }

  reset(): void {
    this.#run?.close();
    this.#run = undefined;
    this.#opening = undefined;
    this.#kept = undefined;
  }

  /** Closes the cluster, and keeps its picture and sentence. An unfinished experiment has nothing to keep. */
  rest(): void {
    const { shown } = this;
    this.reset();
    if (shown.stage === 'starting' || shown.stage === 'experiment') return;
    if (shown.stage !== 'question') this.#kept = { ...shown, cluster: clusterOf(pictureOf(shown.cluster) ?? this.source.still) };
  }

  /** A kept sentence can't be translated, so it gives way to the question. */
  async translate(head: FigureHead): Promise<void> {
    this.head = head;
    this.#kept = undefined;
    const run = await this.#opening;
    if (run) run.lesson = await this.source.loadLesson();
  }

  async #use(action: (run: FigureRun) => Promise<void>): Promise<void> {
    const opening = (this.#opening ??= this.#open());
    try {
      const run = await opening;
      if (run) await action(run);
    } catch (error) {
      if (opening !== this.#opening) return;
      const { cluster } = this.shown;
      const last = clusterOf(pictureOf(cluster) ?? this.source.still);
      this.reset();
      this.#kept = { stage: 'free', cluster: last, sentence: escapeMarkup(figureTexts().failed(reasonOf(error))) };
    }
  }

  #open(): Promise<FigureRun | undefined> {
    const opened = this.source.openLab();
    const parts = Promise.all([opened, this.source.loadLesson(), import('./figure-run.svelte.ts')]);
    const opening: Promise<FigureRun | undefined> = parts.then(
      ([lab, lesson, { FigureRun }]) => {
        if (opening !== this.#opening) return void lab.close();
        this.#run = new FigureRun(lab, lesson, this.source.still);
        return this.#run;
      },
      async (error: unknown) => {
        (await opened).close();
        throw error;
      },
    );
    return opening;
  }
}
