/**
 * The worker's side of `WorkerPool.connect`. It creates one instance of the service for each port that the page sends, until the page
 * closes that port.
 */
import * as Comlink from 'comlink';
import { allowRelayedProxies, collectAfterResume } from '#host/browser';

export function exposeService(create: () => { close(): void }): void {
  allowRelayedProxies();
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
  // Tell the page that this worker has loaded (see src/lab/browser/site-workers.ts). The lists are empty, because a service is a single
  // file, or has a loader that sends its own.
  postMessage({ earlyFiles: [], lazyFiles: [] });
}
