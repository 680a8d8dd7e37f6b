/**
 * Cooperative scheduling for CPU-bound programs. They yield regularly, and one that stays busy also sleeps in simulated time.
 * Without this, an endless loop would block its machine. It could also stop the lab's clock, which waits for machines to be idle.
 */
import type { ByteReader, Process } from '#host';

export interface Pace {
  /** Records work, such as a command or a block of data. Returns a promise to await if the program has to yield. */
  spend(units?: number): Promise<void> | undefined;
}

/** The units of work that a program can do before it yields. */
const UNITS_PER_TURN = 256;
/** The number of yields in a row, without waiting for anything else, after which a program counts as busy. */
const BUSY_AFTER_TURNS = 64;
/** The same for a filter such as sed, whose units are small, and for which a file of 100,000 lines is ordinary work. */
export const FILTER_BUSY_AFTER_TURNS = 2_048;
/** A busy program's sleep gets 1 ms longer after each so many yields. */
const TURNS_PER_MS = 64;
/** The longest that a busy program sleeps each time it yields. */
const WAIT_MAX_MS = 20;
/** If more time than this passes between two yields, the program was waiting for something, so it no longer counts as busy. */
const REST_MS = 30;

/** Creates a Pace, which makes a busy program yield. All concurrent work in a process should share one. */
export function createPace(process: Process, busyAfterTurns = BUSY_AFTER_TURNS): Pace {
  let units = 0;
  let turns = 0;
  let lastMs = process.clock.monotonicMs();
  const wait = async (): Promise<void> => {
    if (process.clock.monotonicMs() - lastMs > REST_MS) turns = 0;
    if (++turns < busyAfterTurns) await process.yield();
    else {
      const turnMs = Math.min(WAIT_MAX_MS, Math.ceil((turns - busyAfterTurns) / TURNS_PER_MS) || 1);
      // Charge the time to the CPU too, so that the program slows down under a CPU limit or on a busy machine.
      const work = process.spendCpu(turnMs);
      await process.clock.sleep(turnMs);
      if (work) await work;
    }
    lastMs = process.clock.monotonicMs();
  };
  /** The pending yield. All work in the process awaits the same one, so that many subshells are no faster than one. */
  let turn: Promise<void> | undefined;
  return {
    spend(more = 1) {
      units += more;
      if (turn || units < UNITS_PER_TURN) return turn;
      units = 0;
      return (turn = wait().then(() => (turn = undefined)));
    },
  };
}

/** The units of work for handling a text or a list of this length. */
export const unitsOf = (length: number): number => length >> 10;

export const UNITS_PER_PROCESS = 64;

const UNITS_PER_CHUNK_MAX = 64;

/** The units of work for reading a chunk. They depend on its size, because many programs write one line at a time. */
const unitsOfChunk = (bytes: number): number => Math.min(UNITS_PER_CHUNK_MAX, (1 + bytes) / 128);

/** Charges each read to `pace`, so that an endless source such as /dev/zero or `yes` can't block the machine. */
export function pacedReader(reader: ByteReader, pace: Pace): ByteReader & { readonly source: ByteReader } {
  let owedUnits = 0;
  return {
    source: reader,
    terminal: reader.terminal,
    fileBytes: reader.fileBytes,
    async read() {
      // A chunk is charged at the next read, so that a program that ends while it's waiting has taken nothing from its input.
      await pace.spend(owedUnits);
      const chunk = await reader.read();
      owedUnits = unitsOfChunk(chunk?.length ?? 0);
      return chunk;
    },
    cancel: () => reader.cancel(),
  };
}

/** Unwraps a paced reader. A program that reads up to a fixed limit needs no pacing, and fails sooner without it. */
export const unpaced = (reader: ByteReader & { readonly source?: ByteReader }): ByteReader =>
  reader.source ? unpaced(reader.source) : reader;
