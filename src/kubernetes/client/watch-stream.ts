/** Decodes a watch response, which is a stream of newline-separated JSON events. */
import { jsonLines, parseWithoutManagedFields, type KubeObject, type WatchEvent } from '#apimachinery';
import { NetworkError, type HttpResponse } from '#host';

/** The events of one watch. Iterating ends when the server ends it or `stop` was called, and throws RequestError when the connection broke. */
export interface WatchStream<T extends KubeObject = KubeObject> extends AsyncIterable<WatchEvent<T>> {
  stop(): void;
}

/** Decodes a watch response into events. `explain` converts a NetworkError into the error to throw. */
export function decodeWatch<T extends KubeObject>(
  response: HttpResponse,
  explain: (error: NetworkError) => unknown,
  isTrimmed = false,
): WatchStream<T> {
  let stopped = false;
  async function* events(): AsyncGenerator<WatchEvent<T>> {
    try {
      for await (const event of jsonLines(response.chunks(), isTrimmed ? parseWithoutManagedFields : undefined)) {
        if (stopped) return;
        yield event as WatchEvent<T>;
      }
    } catch (error) {
      if (stopped) return;
      throw error instanceof NetworkError ? explain(error) : error;
    } finally {
      response.cancel();
    }
  }
  return {
    [Symbol.asyncIterator]: events,
    stop() {
      stopped = true;
      response.cancel();
    },
  };
}
