/** Runs an authorized request within its deadline, charges its work to the machine, and logs it if it was slow. */
import { LazyBody, type HttpAnswer } from '#host';
import { errorMessage } from '#stdlib';
import type { Core, Exchange } from './core.ts';
import { RequestWork } from './costs/request-work.ts';
import { dispatch } from './dispatch.ts';
import { isLongRunning, isReadOnly, LIMITED_WRITES, requestTimedOut, withTimeout, WRITE_TIMEOUT_MS, writeTimedOut } from './limits.ts';
import { requestTimeoutMs } from './request-timeout.ts';
import { loadEndpoints } from './subresources/index.ts';

/**
 * Extra time before the server enforces `?timeout=`, so that the client times out first and reports its own error. On a real network,
 * latency has that effect.
 */
const CLIENT_TIMEOUT_GRACE_MS = 50;

/** The lowest verbosity at which slow requests (see SLOW_MS) are logged. */
const TRACE_VERBOSITY = 2;
const SLOW_MS = 500;

/**
 * Runs the handler and spends the request's CPU time. The fixed cost is spent first, so that a busy server also delays the write itself.
 * The rest depends on what the handler did, and is spent afterward.
 */
async function dispatchAndPay(core: Core, exchange: Exchange, work: RequestWork): Promise<HttpAnswer> {
  const before = work.pay();
  if (before) await before;
  if (work.aborted) throw requestTimedOut();
  try {
    const answer = await dispatch(core, exchange);
    const { body } = answer;
    if (typeof body === 'string' || body instanceof Uint8Array || body instanceof LazyBody) work.sent(body.length);
    return answer;
  } finally {
    const after = work.pay();
    if (after)
      await work.step(
        'SerializeObject',
        () => `method:${exchange.info.method},url:${exchange.info.path}`,
        () => after,
      );
  }
}

/** Runs an authorized request. `receivedMs` is the wall time at which it arrived. */
export function execute(core: Core, exchange: Exchange, receivedMs: number): Promise<HttpAnswer> {
  const { clock } = core;
  const { info, trace, signal } = exchange;
  const steps = info.isResource && core.logging.verbosity >= TRACE_VERBOSITY ? [] : undefined;
  const work = new RequestWork(core.capacity, clock, !isReadOnly(info), steps);
  exchange.work = work;
  const abort = (): void => work.abort();
  signal.addEventListener('abort', abort, { once: true });
  if (isLongRunning(info)) return dispatchAndPay({ ...core, work }, exchange, work);
  // The time in a queue counts toward the deadline.
  const [startMs, wallMs] = [clock.monotonicMs(), clock.wallMs()];
  const graceMs = info.query.has('timeout') ? CLIENT_TIMEOUT_GRACE_MS : 0;
  const leftMs = Math.max(0, requestTimeoutMs(core.config, info) - Math.max(0, wallMs - receivedMs));
  const own: Core = { ...core, work, store: core.store.forRequest(work, trace), trace };
  const endsAsWrite =
    leftMs > WRITE_TIMEOUT_MS &&
    LIMITED_WRITES.includes(info.verb) &&
    core.served.at(info.group, info.version, info.resource) !== undefined;
  const onTimeout = (): Error => {
    abort();
    if (!endsAsWrite) return requestTimedOut();
    core.failures.writeTimedOut();
    return writeTimedOut();
  };
  const answer = withTimeout(clock, endsAsWrite ? WRITE_TIMEOUT_MS : leftMs + graceMs, dispatchAndPay(own, exchange, work), onTimeout);
  if (!steps) return answer;
  return answer.finally(() => {
    const endMs = clock.monotonicMs();
    if (endMs - startMs < SLOW_MS) return;
    core.load(loadEndpoints).then(
      ({ slowRequestText }) => core.log('info', slowRequestText(exchange, { wallMs, startMs, endMs, steps }), 'trace.go:236'),
      (error: unknown) => core.log('error', `Couldn't log a slow request: ${errorMessage(error)}`),
    );
  });
}
