import { setMaxListeners } from 'node:events';
import { afterEach, expect, it, vi } from 'vitest';
import { ForcedGc } from '../../../../../src/os/host/browser/forced-gc.ts';

// Node takes the many listeners of a port for a leak.
setMaxListeners(100);
afterEach(() => void vi.unstubAllGlobals());

it.each([
  ['again and again', Infinity, 3],
  ['once where there is no room for it', 0, 1],
])('asks for a buffer that begins a collection: %s', (_name, room, times) => {
  let asked = 0;
  class Counted {
    constructor(readonly byteLength: number) {
      if (byteLength > 0) asked++;
      if (byteLength > room) throw new RangeError('Array buffer allocation failed');
    }
  }
  const litter = new ForcedGc();
  vi.stubGlobal('ArrayBuffer', Counted);
  for (let message = 0; message < 30_000; message++) litter.add();
  expect(asked).toBe(times);
});
