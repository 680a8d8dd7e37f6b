/** The worker's side of `WorkerPool.connect`: each port that arrives gets an instance of its own, until the page closes it. */
import * as Comlink from 'comlink';
import { collectAfterResume } from '#host/browser';

export function exposeService(create: () => { close(): void }): void {
  addEventListener('message', ({ ports: [port] }: MessageEvent) => {
    if (!port) return;
    const service = create();
    port.addEventListener('message', (event) => {
      if (event.data !== 'close') return;
      event.stopImmediatePropagation();
      service.close();
      port.close();
      collectAfterResume();
    });
    Comlink.expose(service, port);
  });
  // The page waits for this (src/lab/browser/site-workers.ts). A service is a single file.
  postMessage({ earlyFiles: [], lazyFiles: [] });
}
