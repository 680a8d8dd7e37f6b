/**
 * Chromium keeps what a message came in until the worker's next full collection, and counts little of it towards one; at 60× that grows
 * to hundreds of MiB. A page cannot ask for a collection, but V8 begins one after 64 MiB of new buffers, and a buffer that nobody touches
 * takes no memory.
 */
const MESSAGES_PER_COLLECTION = 10_000;
const BUFFER_BYTES = 128 * 2 ** 20;
const RESUME_MS = 1_500;

/** What the messages of one worker leave behind. */
export class ForcedGc {
  private messages = 0;
  /** Read from each buffer, or the build would drop what nobody uses. */
  private bytes = BUFFER_BYTES;

  add(): void {
    if (++this.messages % MESSAGES_PER_COLLECTION === 0) this.collect();
  }

  collect(): void {
    try {
      this.bytes = new ArrayBuffer(this.bytes).byteLength;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      // A device that has no such room collects often enough.
      this.bytes = 0;
    }
  }
}

/** Collects the previous cluster's garbage in this thread, once the next one has had time to resume. */
export function collectAfterResume(): void {
  setTimeout(() => new ForcedGc().collect(), RESUME_MS);
}
