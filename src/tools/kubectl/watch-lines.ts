/** Reads a watch response, which has one JSON event per line. */
import { jsonLines } from '#apimachinery';
import { statusErrorOf } from '#client';
import { NetworkError, type HttpResponse } from '#host';

/** Builds the event with which client-go reports that it couldn't read a watch. */
function errorEvent({ message: reason }: NetworkError): object {
  const message = `unable to decode an event from the watch stream: ${reason}`;
  const { status } = statusErrorOf(500, message, 'GET', '');
  const causes = [...(status.details?.causes ?? []), { reason: 'ClientWatchDecoding', message }];
  return { type: 'ERROR', object: { ...status, details: { causes } } };
}

/** Yields a watch's events. As in client-go, an unanswered ping ends it with an ERROR event, and a reset without one. */
export async function* watchLines(response: Pick<HttpResponse, 'chunks'>): AsyncGenerator {
  try {
    yield* jsonLines(response.chunks());
  } catch (error) {
    if (!(error instanceof NetworkError) || error.code === 'ECANCELED') throw error;
    if (error.kind === 'unanswered-ping') yield errorEvent(error);
  }
}
