/** Retries an assertion in real time. Vitest's default limit of one second is too short for a busy computer. */
import { vi } from 'vitest';

export const eventually = (assertion: () => void | Promise<void>): Promise<void> =>
  vi.waitFor(assertion, { timeout: 120_000, interval: 10 });
