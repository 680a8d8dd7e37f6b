/** Converts etcd errors to API errors. As in the real server, an unknown error becomes a 500 with etcd's message. */
import { failure, internalError, StatusError } from '#apimachinery';
import { errorMessage } from '#stdlib';

/** etcd has returned a value that the server can't decrypt. */
export class UnreadableValueError extends Error {}

export function storageError(error: unknown): StatusError {
  if (error instanceof StatusError) return error;
  if (error instanceof UnreadableValueError) return internalError(error.message);
  return failure(500, '', errorMessage(error));
}
