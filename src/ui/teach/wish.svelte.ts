/** Something that the reader asked for, which takes a while and may fail. */
import { reasonOf } from '../language/reason-of.ts';

/** One for each place that says why. */
export class Wish {
  isBusy = $state(false);
  /** Of the last one; empty where it came true. */
  problem = $state('');

  async run(work: () => Promise<unknown>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.problem = '';
    try {
      await work();
    } catch (error) {
      this.problem = reasonOf(error);
    }
    this.isBusy = false;
  }
}
