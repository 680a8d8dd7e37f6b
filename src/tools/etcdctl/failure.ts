/** etcdctl's output for a failed call: the client's warning and the final error. */
import { NotSentError } from '#etcd/client';
import { isFromEtcdServer } from '#etcd/errors';
import { RpcError, type Process } from '#host';
import { etcdVersionOf, releaseOf } from '#releases';

/** Returns a log line's `caller` field, a source position in the Go client library. */
export const clientCaller = (process: Process, place: string): string => `v3@v${etcdVersionOf(releaseOf(process)).version}/${place}`;

/** A line of etcd's client logger. */
export function logLine(process: Process, level: 'info' | 'warn' | 'fatal', fields: Readonly<Record<string, string | number>>): string {
  const ts = new Date(process.clock.wallMs()).toISOString().replace('Z', '000Z');
  return `${JSON.stringify({ level, ts, ...fields })}\n`;
}

/** The warning that clientv3 logs for each failed attempt of a call. */
export const failedCallLine = (
  process: Process,
  target: string,
  { code, message }: Pick<RpcError, 'code' | 'message'>,
  attempt: number,
): string =>
  logLine(process, 'warn', {
    logger: 'etcd-client',
    caller: clientCaller(process, 'retry_interceptor.go:63'),
    msg: 'retrying of unary invoker failed',
    target: `etcd-endpoints://0xc000178000/${target.replace(/^https?:\/\//, '')}`,
    attempt,
    error: `rpc error: code = ${code} desc = ${message}`,
  });

/** Returns the error message for a failed call. If there was no response, it also logs clientv3's warning to standard error. */
export async function failureOf(process: Process, failure: unknown, target: string): Promise<string> {
  if (!(failure instanceof RpcError)) throw failure;
  if (failure instanceof NotSentError || failure.code === 'DeadlineExceeded') {
    const cause =
      failure instanceof NotSentError
        ? `latest balancer error: last connection error: ${failure.message.replace('dialing: connect:', `dialing: dial tcp ${target.replace(/^https?:\/\//, '')}: connect:`)}`
        : failure.message;
    await process.stderr.write(failedCallLine(process, target, { code: 'DeadlineExceeded', message: cause }, 0));
    return 'context deadline exceeded';
  }
  if (failure.code === 'Unavailable' && !isFromEtcdServer(failure)) return `rpc error: code = Unavailable desc = ${failure.message}`;
  return failure.message;
}
