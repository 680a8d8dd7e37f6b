/** Charges a small web server CPU time for each request. */
import type { Process } from '../machine/process.ts';
import type { HttpHandler } from '../network/http-messages.ts';

const REQUEST_CPU_MS = 1;
const CLIENT_CLOSED_REQUEST = 499;

/**
 * Returns a handler that charges each request to its process, and waits if the process is short of CPU. A request whose client leaves
 * during that wait is dropped, so clients that time out and retry can't build an endless backlog.
 */
export const withCpuCost =
  (process: Process, handler: HttpHandler): HttpHandler =>
  (request) => {
    const work = process.spendCpu(REQUEST_CPU_MS);
    if (!work) return handler(request);
    request.signal.addEventListener('abort', work.cancel);
    return work.then(() => (request.signal.aborted ? { status: CLIENT_CLOSED_REQUEST, headers: [] } : handler(request)));
  };
