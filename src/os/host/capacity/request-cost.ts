/** What a request costs a small web server. */
import type { Process } from '../machine/process.ts';
import type { HttpHandler } from '../network/http-messages.ts';

const REQUEST_CPU_MS = 1;

/** Returns a handler that charges each request to its process, and waits if the process is short of CPU. */
export const costingCpu =
  (process: Process, handler: HttpHandler): HttpHandler =>
  (request) =>
    process.spendCpu(REQUEST_CPU_MS)?.then(() => handler(request)) ?? handler(request);
