/** What a process is taken to use: what it declares for good, and the processor time of its last second's work. */
import type { HttpHandler } from '../network/http-messages.ts';
import type { ResourceUsage } from './usage-ledger.ts';
import type { Process } from './process.ts';

/** Processor time of one request to a small web server. */
const REQUEST_CPU_MS = 1;

/** Tells the sum of both whenever it changes. A process without work has no timer. */
export function processUsage(
  clock: Process['clock'],
  report: (usage: ResourceUsage) => void,
): Pick<Process, 'declareUsage' | 'spendCpu' | 'holdMemory'> {
  let declared: ResourceUsage = { cpuMillis: 0, memoryBytes: 0 };
  let [lastMs, spentMs] = [0, 0];
  const declareUsage = (usage: ResourceUsage): void => {
    declared = usage;
    report({ ...usage, cpuMillis: usage.cpuMillis + lastMs });
  };
  const turn = (): void => {
    [lastMs, spentMs] = [spentMs, 0];
    declareUsage(declared);
    if (lastMs > 0) clock.after(1_000, turn);
  };
  return {
    declareUsage,
    spendCpu(ms) {
      if (ms > 0 && lastMs + spentMs === 0) clock.after(1_000, turn);
      spentMs += ms;
      return undefined;
    },
    holdMemory(bytes) {
      const add = (more: number): void => declareUsage({ ...declared, memoryBytes: declared.memoryBytes + more });
      add(bytes);
      return () => add(-bytes);
    },
  };
}

/** A handler whose requests cost its process processor time, so that usage follows traffic. */
export const costingCpu =
  (process: Process, handler: HttpHandler): HttpHandler =>
  (request) => {
    process.spendCpu(REQUEST_CPU_MS);
    return handler(request);
  };
