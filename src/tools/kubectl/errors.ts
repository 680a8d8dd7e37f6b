/** kubectl's error types, with their messages and exit codes (cmdutil.CheckErr). */
import { RequestError, RetryTimeoutError } from '#client';
import { FileError, NetworkError, PemError } from '#host';
import { StatusError } from '#apimachinery';
import { errorMessage, quoteGo } from '#stdlib';

/** An error from kubectl itself, printed as `error: message`. */
export class CommandError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'CommandError';
  }
}

/** An error while formatting output. `printed` is the output up to that point. */
export class PrintError extends CommandError {
  constructor(
    readonly printed: string,
    message: string,
  ) {
    super(message);
  }
}

/** An invalid command line. The message is followed by a pointer to the command's help. */
export class UsageError extends CommandError {
  constructor(
    message: string,
    readonly commandPath: string,
  ) {
    super(message);
  }
}

/** Exits with a code and no message, because the failure has already been printed. */
export class SilentExit extends Error {
  constructor(readonly exitCode: number) {
    super(`exit ${exitCode}`);
  }
}

/** Wraps an error so that kubectl prints it as usual, but exits with `exitCode` instead of 1. */
export class CodedError extends Error {
  constructor(
    override readonly cause: unknown,
    readonly exitCode: number,
  ) {
    super(errorMessage(cause));
  }
}

/** A remote command's failure, printed without the `error:` prefix, as in `command terminated with exit code 3`. */
export class RemoteExitError extends CommandError {
  constructor(
    message: string,
    readonly exitCode: number,
  ) {
    super(message);
  }
}

/** Adds context to an error's message, as in `error when creating "f": …`. The cause's type still decides how it's printed. */
export class WrappedError extends Error {
  constructor(
    readonly prefix: string,
    override readonly cause: unknown,
  ) {
    super(`${prefix}: ${errorMessage(cause)}`);
    this.name = 'WrappedError';
  }
}

/** Several errors, each printed on its own line. */
export class ErrorList extends Error {
  constructor(readonly errors: readonly unknown[]) {
    super(errors.map((error) => errorMessage(error)).join('\n'));
  }
}

const innermost = (error: unknown): unknown => (error instanceof WrappedError ? innermost(error.cause) : error);

/** Formats an API error with the reason Invalid. As in kubectl, each cause gets a newline, even if its message ends with one. */
function invalidText({ status }: StatusError): string | undefined {
  if (status.reason !== 'Invalid') return undefined;
  const { details } = status;
  if (!details) return undefined;
  const head = details.kind ? `The ${details.kind} ${quoteGo(details.name ?? '')} is invalid` : 'The request is invalid';
  const causes = (details.causes ?? []).map(({ field, message }) => `${field ? `${field}: ` : ''}${message ?? ''}`);
  if (causes.length === 0) return status.message ? `${head}: ${status.message}` : head;
  return causes.length === 1 ? `${head}: ${causes[0]!}\n` : `${head}: \n${causes.map((cause) => `* ${cause}\n`).join('')}`;
}

/** Returns the text that kubectl prints for an error. It may already end with a newline. */
export function errorText(error: unknown): string {
  if (error instanceof CodedError) return errorText(error.cause);
  if (error instanceof RemoteExitError) return error.message;
  const root = innermost(error);
  if (error instanceof ErrorList) return listText(error);
  if (root instanceof StatusError) {
    const invalid = error === root ? invalidText(root) : undefined;
    if (invalid) return invalid;
    if (error instanceof WrappedError && root.status.reason === 'Invalid') return invalidText(root) ?? error.message;
    const message = errorMessage(error);
    const { reason, status } = root.status;
    if (status && status !== 'Failure') return `error: ${message}`;
    if (reason === 'Unauthorized') return 'error: You must be logged in to the server (Unauthorized)';
    return reason ? `Error from server (${reason}): ${message}` : `Error from server: ${message}`;
  }
  if (root instanceof RequestError) return requestErrorText(root);
  if (error instanceof FileError) return `error: ${error.code === 'ENOSPC' ? 'write' : 'open'} ${error.path}: ${error.message}`;
  if (error instanceof UsageError) return `error: ${error.message}\nSee '${error.commandPath} -h' for help and examples`;
  const message = errorMessage(error);
  return message.startsWith('error: ') ? message : `error: ${message}`;
}

/** Formats a list of errors, one per line. Duplicates are kept, except that an unreachable server is reported only once. */
function listText({ errors }: ErrorList): string {
  const lines = errors.map((error) => errorText(error).replace(/^error: /, ''));
  return lines.filter((line, at) => !(innermost(errors[at]) instanceof RequestError) || lines.indexOf(line) === at).join('\n');
}

function requestErrorText(error: RequestError): string {
  if (error instanceof RetryTimeoutError) return `error: ${error.message}`;
  if (error.code === 'ECONNREFUSED')
    return `The connection to the server ${error.host} was refused - did you specify the right host or port?`;
  return `Unable to connect to the server: ${error.reason}`;
}

/** Whether kubectl prints the error as a normal failure. Anything else is a bug in the lab, and must not be hidden. */
export function isPrintableError(error: unknown): boolean {
  if (error instanceof CodedError) return isPrintableError(error.cause);
  const root = innermost(error);
  if (root instanceof ErrorList) return root.errors.every(isPrintableError);
  return (
    root instanceof StatusError ||
    root instanceof RequestError ||
    root instanceof NetworkError ||
    root instanceof FileError ||
    root instanceof PemError ||
    root instanceof CommandError ||
    (root instanceof Error && root.constructor === Error)
  );
}

export function exitCodeOf(error: unknown): number {
  return error instanceof SilentExit || error instanceof CodedError || error instanceof RemoteExitError ? error.exitCode : 1;
}
