/**
 * Collects the output that programs write while earlier output is on its way to the page. Each delivery is a round trip between threads,
 * so a program that prints line by line would otherwise spend most of its time waiting.
 */

/** A writer has to wait once this many characters are collected. It also bounds what still appears after Ctrl+C. */
const COLLECTED_LENGTH_MAX = 65_536;

type Fd = 1 | 2;

export class OutputBuffer {
  readonly #collected: { readonly fd: Fd; text: string }[] = [];
  #length = 0;
  #sending: Promise<void> | undefined;
  #failure: Error | undefined;

  constructor(private readonly send: (fd: Fd, text: string) => Promise<void>) {}

  /** Resolves when more may be written. Once a delivery has failed, every write rejects with its error. */
  write(fd: Fd, text: string): Promise<void> {
    if (this.#failure) return Promise.reject(this.#failure);
    const last = this.#collected.at(-1);
    if (last?.fd === fd) last.text += text;
    else this.#collected.push({ fd, text });
    this.#length += text.length;
    const isFull = this.#length > COLLECTED_LENGTH_MAX;
    this.#sending ??= this.#sendCollected();
    return isFull ? this.flush() : Promise.resolve();
  }

  /** Resolves when everything that was written so far has been delivered, or a delivery has failed. */
  async flush(): Promise<void> {
    await this.#sending;
    // The delivery that has just ended began the next one, with everything that was collected meanwhile.
    await this.#sending;
  }

  #sendCollected(): Promise<void> {
    this.#length = 0;
    const sent = Promise.all(this.#collected.splice(0).map(({ fd, text }) => this.send(fd, text)));
    return sent.then(
      () => void (this.#sending = this.#collected.length > 0 ? this.#sendCollected() : undefined),
      (error: unknown) => {
        this.#failure = error as Error;
      },
    );
  }
}
