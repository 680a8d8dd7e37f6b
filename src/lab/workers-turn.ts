/** In a first boot the control planes have the processor to themselves: workers could only wait for them, and the terminal answers sooner. */
import type { Events } from './events.ts';

/** Lab time after which workers are switched on whatever the control planes do. */
const WAIT_MAX_MS = 3_000;

/** Resolves when an API server is healthy, or has had its time. Rejects when `closed` aborts. */
export function workersTurn(events: Events, labMs: number, closed: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const settle = (): void => {
      for (const end of ends) end();
      closed.removeEventListener('abort', settle);
      if (closed.aborted) reject(new Error('the lab was closed'));
      else resolve();
    };
    const ends = [
      events.on('machine', ({ components }) => {
        if (components.some(({ name, facts }) => name === 'load-balancer' && facts?.['healthy'])) settle();
      }),
      events.on('time', (status) => {
        if (status.mode === 'paused' || status.labMs > labMs + WAIT_MAX_MS) settle();
      }),
      events.on('cluster', settle),
    ];
    closed.addEventListener('abort', settle);
  });
}
