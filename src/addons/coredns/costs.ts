/**
 * CoreDNS's simulated CPU and memory costs. The figures for CPU time, objects and cache entries come from the project's scaling guide. A
 * query's memory is chosen so that about 20,000 queries a second fill 170 MiB, as in coredns/coredns#2593.
 */
import type { Process } from '#host';

const QUERY_CPU_MS = 0.056;
const IN_FLIGHT_BYTES = 8_192;
/** The memory that an answered query holds until Go's garbage collector frees it. */
const GARBAGE_BYTES = 2_048;
const GARBAGE_MS = 4_000;
/** Garbage counts as used memory only once this much has built up, so a server with little traffic rarely needs a timer to free it. */
const GARBAGE_STEP_BYTES = 1024 ** 2;
/** With this many queries or messages waiting for CPU time, the server no longer reads its socket in time and loses new ones. */
const WAITING_QUERIES_MAX = 90_000;
const WAITING_MESSAGES_MAX = 2_000;

/** The memory for each Service, namespace and endpoint. */
export const OBJECT_BYTES = 858;
export const CACHE_ENTRY_BYTES = 3_000;

/** Returns a function that grows or shrinks one block of the process's memory. */
export function resizableMemory(process: Pick<Process, 'holdMemory'>): (changeBytes: number) => void {
  let bytes = 0;
  let release: (() => void) | undefined;
  return (changeBytes) => {
    if (changeBytes === 0) return;
    bytes += changeBytes;
    release?.();
    release = process.holdMemory(bytes);
  };
}

export interface QueryCosts {
  inFlight(): number;
  /** Charges `count` queries, and calls `respond` when they've had their CPU time. An overloaded server drops them instead. */
  charge(count: number, respond: () => Promise<void>): Promise<void>;
}

export function createQueryCosts(process: Process): QueryCosts {
  let [inFlight, waitingQueries, waitingMessages, garbageBytes] = [0, 0, 0, 0];
  const leaveGarbage = (count: number): void => {
    garbageBytes += count * GARBAGE_BYTES;
    if (garbageBytes < GARBAGE_STEP_BYTES) return;
    process.clock.after(GARBAGE_MS, process.holdMemory(garbageBytes));
    garbageBytes = 0;
  };
  return {
    inFlight: () => inFlight,
    async charge(count, respond) {
      if (waitingQueries >= WAITING_QUERIES_MAX || waitingMessages >= WAITING_MESSAGES_MAX) return;
      inFlight += count;
      const release = process.holdMemory(count * IN_FLIGHT_BYTES);
      const work = process.spendCpu(count * QUERY_CPU_MS);
      if (work) {
        waitingQueries += count;
        waitingMessages++;
        await work;
        waitingQueries -= count;
        waitingMessages--;
      }
      try {
        await respond();
      } finally {
        inFlight -= count;
        release();
        leaveGarbage(count);
      }
    },
  };
}
