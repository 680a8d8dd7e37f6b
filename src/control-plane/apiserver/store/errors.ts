/** Converts etcd errors to API errors. As in the real server, an unknown error becomes a 500 with etcd's message. */
import { failure, StatusError } from '#apimachinery';
import { errorMessage } from '#stdlib';

export function storageError(error: unknown): StatusError {
  if (error instanceof StatusError) return error;
  return failure(500, '', errorMessage(error));
}
