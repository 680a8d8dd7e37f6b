/** A large response body that is built only when it's sent, so it costs nothing if the client discards it. */
import type { BodyChunk } from './http-messages.ts';

export class LazyBody implements AsyncIterable<BodyChunk> {
  constructor(
    /** The estimated size. */
    readonly length: number,
    readonly read: () => BodyChunk,
  ) {}

  async *[Symbol.asyncIterator](): AsyncGenerator<BodyChunk> {
    yield this.read();
  }
}
