/** Whether the lab saves memory, by what the browser reports. */
import { afterEach, expect, test, vi } from 'vitest';
import { hasLittleMemory } from '../../../../src/lab/browser/device-memory.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [8, true, false],
  [undefined, true, false],
  [undefined, false, true],
])('%s GiB (secure context: %s) counts as little: %s', (deviceMemory, isSecure, isLittle) => {
  vi.stubGlobal('navigator', { deviceMemory }).stubGlobal('isSecureContext', isSecure);
  expect(hasLittleMemory()).toBe(isLittle);
});
