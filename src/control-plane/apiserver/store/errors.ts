/** Converts etcd errors to API errors. As in the real server, an unknown error becomes a 500 with etcd's message. */
import { failure, StatusError } from '#apimachinery';
import { errorMessage } from '#stdlib';

/** Whether an etcd error means that the requested revision has been compacted. */
export function isCompacted(error: unknown): boolean {
  return error instanceof Error && error.message.includes('required revision has been compacted');
}

export function storageError(error: unknown): StatusError {
  if (error instanceof StatusError) return error;
  return failure(500, '', errorMessage(error));
}
