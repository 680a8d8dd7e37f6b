import { expect, onTestFinished, test, vi } from 'vitest';
import { fetchFromHost } from '../../../../../src/ui/state/downloads/fetch-file.ts';

test.each([
  [60_000, 'timeout', false],
  [5_000, 'silent', true],
])('a host that never responds fails after %i ms', async (limitMs, failure, hasCopy) => {
  const timer = new AbortController();
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => (ms === limitMs ? timer : new AbortController()).signal);
  vi.spyOn(globalThis, 'fetch').mockImplementation(
    (_, init) => new Promise((_, reject) => init!.signal!.addEventListener('abort', reject)),
  );
  const result = fetchFromHost('https://silent.invalid/a.yaml', new AbortController().signal, hasCopy);
  timer.abort();
  expect(await result).toBe(failure);
});
