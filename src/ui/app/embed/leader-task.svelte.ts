/**
 * The default exercise of an embed without a lesson: predict, power off the etcd leader, and power it on again. The current step is derived
 * from the cluster's state.
 */
import { embedTexts } from '#texts/en/embed.ts';
import { storyTexts } from '#texts/en/story.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { etcdLeader, memberMachines } from '#diagnoses';
import type { LabView } from '../../state/lab/lab-view.svelte.ts';
import { electedNoLaterThan, stepText } from '../../model/failover-story.ts';
import { awaitNextWrite, isRight, shownMs, type Guess } from './next-write.ts';

/** The current step, counted from 1, and its button. Without `act`, the button is disabled. */
interface TaskStep {
  readonly number: number;
  readonly label: string;
  readonly verb: string;
  readonly act?: (() => Promise<void> | void) | undefined;
}

/** The exercise's state. Each cluster gets a new instance. */
export class LeaderTask {
  guess = $state<Guess>();
  readonly #view: LabView;
  #isBusy = $state(false);
  #isMeasuring = $state(false);
  #tookMs = $state<number>();

  constructor(view: LabView) {
    this.#view = view;
  }

  get step(): TaskStep {
    const { lab, machines, phase } = this.#view;
    const { story } = this.#view.failover;
    const texts = embedTexts().task;
    const off = memberMachines(machines).find(({ state }) => state === 'off' || state === 'down')?.name;
    if (this.#isMeasuring) return { number: 2, label: texts.writing, verb: off ? storyTexts().switchOn(off) : texts.cut };
    if (off)
      return { number: 2, label: this.#outcome ?? texts.off(off), verb: storyTexts().switchOn(off), act: () => lab?.machines.powerOn(off) };
    if (story?.loss === 'power' && story.phase !== 'over') return { number: 3, label: texts.returning, verb: texts.again };
    if (this.#outcome) return { number: 3, label: texts.done, verb: texts.again, act: () => (this.guess = this.#tookMs = undefined) };
    const leader = phase === 'booting' ? undefined : etcdLeader(machines.values());
    return { number: 1, label: texts.ask, verb: texts.cut, act: leader && (() => this.#cut(leader.machine)) };
  }

  /** The latest failover message. Once there's a new leader, it keeps showing the election's message, which explains the outcome. */
  get statusText(): string {
    const { steps = [], phase } = this.#view.failover.story ?? {};
    const latest = steps.findLast(({ key }) => phase !== 'led' || key.startsWith('led/'));
    const message = latest?.messages.at(-1);
    if (!message) return '';
    // A later election came after the write.
    const isFirstElection = latest === steps.find(({ key }) => key.startsWith('led/'));
    const writtenAfterMs = (isFirstElection ? this.#tookMs : undefined) ?? Infinity;
    return stepText({ messages: [electedNoLaterThan(message, writtenAfterMs)] });
  }

  /** Runs the step's action, and shows any error as a notice. */
  async press(): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      const { verb, act } = this.step;
      if (act) await this.#view.undo.run(verb, act);
    } catch (error) {
      this.#view.notify(() => embedTexts().task.failed(reasonOf(error)), 'bad');
    } finally {
      this.#isBusy = this.#isMeasuring = false;
    }
  }

  get #outcome(): string | undefined {
    const tookMs = this.#tookMs;
    if (tookMs === undefined) return undefined;
    const texts = embedTexts().task;
    const measured = Number.isFinite(tookMs) ? texts.took(storyTexts().seconds(tookMs)) : texts.none;
    if (!this.guess) return measured;
    return `${measured} ${isRight(this.guess, tookMs) ? texts.right : texts.said(texts.choices[this.guess])}`;
  }

  async #cut(machine: string): Promise<void> {
    const { lab } = this.#view;
    if (!lab) return;
    this.#isMeasuring = true;
    const pressedAtMs = lab.time.now;
    const [, writtenAtMs] = await Promise.all([lab.machines.powerOff(machine), awaitNextWrite(lab)]);
    // Count from the same moment as the story, whose time for the election is shown beside this one. Another story doesn't count.
    const { story } = this.#view.failover;
    const lostAtMs = Math.max(pressedAtMs, story?.lost.machine === machine ? story.lostAtMs : 0);
    this.#tookMs = shownMs(writtenAtMs - lostAtMs);
  }
}
