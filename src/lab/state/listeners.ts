/** Lets one part of the lab notify the parts that are built after it, without knowing them. Unlike the lab's events, it isn't public. */
export class Listeners<Args extends unknown[] = [], Result = void> {
  readonly #listeners: ((...args: Args) => Result)[] = [];

  add(listener: (...args: Args) => Result): void {
    this.#listeners.push(listener);
  }

  /** Calls the listeners in the order in which they were added, and returns their results. */
  notify(...args: Args): Result[] {
    return this.#listeners.map((listener) => listener(...args));
  }

  /** Like `notify`, but waits for each listener before it calls the next. */
  async notifyInTurn(...args: Args): Promise<void> {
    for (const listener of this.#listeners) await listener(...args);
  }
}
