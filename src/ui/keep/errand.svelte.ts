/** Something that a button has begun, and the sentence that tells how it goes. */
import { reasonOf } from '../language/reason-of.ts';

type Sentence = () => string;

/** One at a time. Its button stays enabled, or it would lose the focus. */
export class Errand {
  said = $state.raw<Sentence>();
  hasFailed = $state(false);
  #isUnderWay = false;

  async run(meanwhile: Sentence | undefined, work: () => Promise<Sentence | undefined>): Promise<void> {
    if (this.#isUnderWay) return;
    this.#isUnderWay = true;
    this.hasFailed = false;
    this.said = meanwhile;
    try {
      this.said = await work();
    } catch (error) {
      this.hasFailed = true;
      this.said = () => reasonOf(error);
    } finally {
      this.#isUnderWay = false;
    }
  }
}
