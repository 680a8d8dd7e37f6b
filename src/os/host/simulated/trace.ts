/**
 * The trace of a simulation, for tests that compare runs. Simulated machines pass frames by reference, as processes on one machine do, so
 * neither side may change a frame. A trace enforces that.
 */
import { hashText } from '../machine/random.ts';

/** A running hash (32-bit FNV-1a) of a simulation's frames, disk writes and time steps. Identical runs give the same value. */
export interface TraceHash {
  addText(text: string): void;
  addNumber(value: number): void;
  readonly value: string;
}

export function createTraceHash(): TraceHash {
  let hash = 0x811c9dc5;
  const add = (unit: number): void => {
    hash = Math.imul(hash ^ (unit & 0xffff), 0x01000193);
  };
  return {
    addText(text) {
      hash = hashText(text, hash) | 0;
      add(0xffff);
    },
    addNumber(value) {
      const scaled = Math.round(value * 1000);
      add(scaled);
      add(scaled >>> 16);
      add(Math.floor(scaled / 0x1_0000_0000));
    },
    get value() {
      return (hash >>> 0).toString(16).padStart(8, '0');
    },
  };
}

/**
 * Adds plain data (JSON values and byte arrays) to the trace, and freezes its objects and arrays, so that a later change throws. Throws a
 * TypeError for a function, symbol or bigint, which a browser couldn't send to another worker.
 */
export function traceAndFreeze(value: unknown, trace: TraceHash): void {
  if (typeof value === 'string') trace.addText(value);
  else if (typeof value === 'number') trace.addNumber(value);
  else if (typeof value === 'boolean' || value === undefined || value === null) trace.addText(String(value));
  else if (typeof value !== 'object') throw new TypeError(`a ${typeof value} cannot cross a wire`);
  else if (value instanceof Uint8Array) for (const byte of value) trace.addNumber(byte);
  else
    for (const [key, item] of Object.entries(Object.freeze(value))) {
      trace.addText(key);
      traceAndFreeze(item, trace);
    }
}
