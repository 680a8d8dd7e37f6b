/** The task of a lab without a lesson: guess, cut the leader's power, switch it on again. Its step follows the cluster, whoever acts on it. */
import { embedTexts } from '../../i18n/en/embed.ts';
import { storyTexts } from '../../i18n/en/story.ts';
import { reasonOf } from '../../i18n/reason-of.ts';
import type { LabView } from '../../state/lab/lab-view.svelte.ts';
import { stepText } from '../../features/cluster/failover/step-text.ts';
import { etcdLeader } from '../../model/cluster-summary.ts';
import { memberMachines } from '../../model/etcd-reach.ts';
import { isRight, timeNextWrite, type Guess } from './next-write.ts';

/** The step that is open, from 1, and its one button; without `act` that has to wait. */
interface TaskStep {
  readonly number: number;
  readonly label: string;
  readonly verb: string;
  readonly act?: (() => Promise<void> | void) | undefined;
}

/** Made anew for each cluster. */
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

  /** What the cluster does meanwhile. The election stays for as long as it explains the outcome. */
  get statusText(): string {
    const { steps = [], phase } = this.#view.failover.story ?? {};
    const latest = steps.findLast(({ key }) => phase !== 'led' || key.startsWith('led/'));
    return latest ? stepText({ messages: latest.messages.slice(-1) }) : '';
  }

  /** Presses the button; what goes wrong is said at the top. */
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
    [, this.#tookMs] = await Promise.all([lab.machines.powerOff(machine), timeNextWrite(lab)]);
  }
}
