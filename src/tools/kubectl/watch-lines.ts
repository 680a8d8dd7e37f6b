/** Reads a watch response, which has one JSON event per line. */
import { jsonLines } from '#apimachinery';
import { NetworkError, type HttpResponse } from '#host';

/** Yields a watch's events. As in client-go, a connection that is reset or times out ends the watch without an error. */
export async function* watchLines(response: Pick<HttpResponse, 'chunks'>): AsyncGenerator {
  try {
    yield* jsonLines(response.chunks());
  } catch (error) {
    if (!(error instanceof NetworkError) || error.code === 'ECANCELED') throw error;
  }
}
