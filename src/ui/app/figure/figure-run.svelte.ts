/** One cluster of a figure, from its start until it's closed. The lesson engine plays the button and judges the result. */
import { FIGURE_CHECKS_WITHIN_MS } from '#course';
import type { Lab } from '#lab';
import { figureOf, LessonSession, MISSING_VALUE, Waits, type Lesson, type SessionState, type Template } from '#lessons';
import { balancerName } from '#diagnoses';
import { figureTexts } from '#texts/en/figure.ts';
import { stepSpots } from '../../features/course/lesson/step-spots.ts';
import type { MapPicture } from '../../model/map-picture.ts';
import { LabView } from '../../state/lab/lab-view.svelte.ts';
import { RequestTrace } from '../../state/lab/request-trace.svelte.ts';
import { replayOf, type Replay } from './figure-replay.ts';
import { markupOf, type ShownFigure } from './shown-figure.ts';
import { stateSentence, troubleSentence } from './state-sentence.ts';

/** In lab time, how long the record of a replay may take once the checks have passed. */
const RECORDED_WITHIN_MS = 3_000;

/** A lab, and what a lesson session needs besides. */
export interface FigureLab {
  readonly lab: Lab;
  readonly schedule: (callback: () => void) => void;
  close(): void;
}

export class FigureRun {
  /** The replay's frame on screen. The answer follows the last one. */
  position = $state(0);
  /** The figure in the current language. */
  lesson: Lesson;
  readonly lab: Lab;
  readonly #view = new LabView();
  readonly #trace = new RequestTrace(this.#view.batched);
  readonly #session: LessonSession;
  readonly #waits: Waits;
  readonly #begun: Promise<void>;
  readonly #ends: readonly (() => void)[];
  #stage = $state<'starting' | 'experiment' | 'result' | 'unexpected' | 'free'>('starting');
  #now: SessionState;
  #isClosed = false;

  /** `still` stays on screen until the cluster has caught up with it. */
  constructor({ lab, schedule, close }: FigureLab, lesson: Lesson, still: MapPicture) {
    const view = this.#view;
    this.lab = lab;
    this.lesson = $state.raw(lesson);
    this.#session = new LessonSession({ lab, lesson, schedule, isOneWay: true, onChange: () => this.#update() });
    this.#now = $state.raw(this.#session.state);
    this.#waits = new Waits(lab.time);
    view.picture.show(still);
    view.attach(lab);
    this.#ends = [
      $effect.root(() => {
        $effect(() => view.picture.compare());
      }),
      this.#trace.attach(lab, () => balancerName(view.machines.values())),
      lab.on('time', () => this.#waits.test()),
      () => this.#waits.close(),
      () => view.detach(),
      () => this.#session.close(),
      close,
    ];
    this.#begun = this.#session.begin().then(() => void (this.#trace.setupEndMs = lab.time.now));
  }

  get replay(): Replay {
    const { replay, command } = figureOf(this.lesson).step.scene ?? {};
    // The spans aren't reactive, so look again as time passes.
    void this.#view.nowMs;
    return replayOf(replay, { view: this.#view, trace: this.#trace }, command && this.#textOf(command));
  }

  get shown(): ShownFigure {
    const cluster = this.#view.drawn;
    const texts = figureTexts();
    switch (this.#stage) {
      case 'starting':
        return { stage: 'starting', cluster, sentence: texts.starting };
      case 'experiment':
        return { stage: 'experiment', cluster, sentence: `${troubleSentence(cluster)} ${this.#openCheck}`.trim() };
      case 'result':
        return this.replay.frames[this.position] ?? this.#answer;
      case 'unexpected':
        return { stage: 'free', cluster, sentence: `${texts.unexpected} ${stateSentence(cluster)}` };
      case 'free':
        return { stage: 'free', cluster, sentence: stateSentence(cluster) };
    }
  }

  get #openCheck(): string {
    const { checks, act } = figureOf(this.lesson).step;
    const open = checks.find(({ id }) => this.#now.checks.some((check) => check.id === id && !check.passed)) ?? checks.at(-1) ?? act!;
    return figureTexts().working(markupOf(open.says, (text) => this.#textOf(text) ?? MISSING_VALUE));
  }

  get #answer(): ShownFigure {
    const { answer, step } = figureOf(this.lesson);
    const textOf = (text: Template): string | undefined => this.#textOf(text);
    return {
      stage: 'answer',
      cluster: this.#view.drawn,
      sentence: markupOf(answer, (text) => textOf(text) ?? MISSING_VALUE),
      spots: stepSpots(step, { isAsking: false, hasResult: true, kept: this.#now.passed[0]?.shown, textOf }),
    };
  }

  /** Presses the figure's button. Rejects if the cluster doesn't start or an action fails, unless the reader has moved on. */
  async experiment(): Promise<void> {
    const isWanted = (): boolean => !this.#isClosed && this.#stage !== 'free';
    try {
      await this.#begun;
      if (!isWanted()) return;
      this.#stage = 'experiment';
      await this.#session.act();
      if (this.#session.lesson.steps[0]!.checks.length === 0) await this.#session.next();
      const hasPassed = (): boolean => this.#session.state.passed.length > 0;
      await this.#waits.until(hasPassed, FIGURE_CHECKS_WITHIN_MS);
      if (hasPassed()) await this.#waits.until(() => this.replay.isComplete, RECORDED_WITHIN_MS);
      if (isWanted()) this.#stage = hasPassed() ? 'result' : 'unexpected';
    } catch (error) {
      if (isWanted()) throw error;
    }
  }

  /** Ends the experiment too, because its answer wouldn't describe this cluster. */
  async setPower(machine: string, isOn: boolean): Promise<void> {
    await this.#begun;
    if (this.#isClosed) return;
    this.#stage = 'free';
    this.#session.close();
    await (isOn ? this.lab.machines.powerOn(machine) : this.lab.machines.powerOff(machine));
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends) end();
  }

  #update(): void {
    if (!this.#isClosed) this.#now = this.#session.state;
  }

  #textOf(text: Template): string | undefined {
    return this.#session.textOf(text, 0);
  }
}
