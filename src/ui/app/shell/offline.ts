/** Has the service worker keep the build, once the boot is over, and tells of a newer one. Where there can be none, only Help says so. */
import type { Views } from '../../state/context.ts';
import { offlineTexts } from '../../i18n/en/offline.ts';
import { reasonOf } from '../../i18n/reason-of.ts';

/** Whether the worker keeps the build that this page runs. Rejects where it cannot keep its own. */
function greet(worker: ServiceWorker): Promise<boolean> {
  const own = [new URLSearchParams(location.search).get('lesson') ?? '', parent === window ? '' : 'embed.json'];
  const fetched = own.filter((file) => URL.canParse(file, location.href)).map((file) => new URL(file, location.href).href);
  const { port1, port2 } = new MessageChannel();
  // The name of this script changes with any other of the build.
  worker.postMessage({ script: import.meta.url, fetched }, [port2]);
  return new Promise((resolve, reject) => {
    port1.onmessage = ({ data }: MessageEvent<{ isSameBuild: boolean } | { problem: string }>) =>
      'problem' in data ? reject(new Error(data.problem)) : resolve(data.isSameBuild);
  });
}

/** Resolves when the worker is in charge. */
function activation(worker: ServiceWorker): Promise<void> {
  return new Promise((resolve, reject) => {
    const checkState = (): void => {
      if (worker.state === 'activated') resolve();
      else if (worker.state === 'redundant') reject(new Error(offlineTexts().incomplete));
    };
    worker.addEventListener('statechange', checkState);
    checkState();
  });
}

/** Installs what the server has. `isNewest` is false where that failed, and the worker is one from before. */
async function newestWorker(): Promise<{ readonly worker: ServiceWorker; readonly isNewest: boolean }> {
  // Whatever forbids service workers may do so by giving nothing.
  const registration: ServiceWorkerRegistration | undefined = await navigator.serviceWorker.register('service-worker.js');
  if (!registration) throw new Error(offlineTexts().denied);
  try {
    if (!registration.installing) await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    if (!worker) throw new Error(offlineTexts().incomplete);
    await activation(worker);
    return { worker, isNewest: true };
  } catch (error) {
    if (!registration.active) throw error;
    return { worker: registration.active, isNewest: false };
  }
}

/** Looks now, and whenever the reader or the network comes back. Gives what ends it. Throws in a sandbox. */
export function keepOffline({ lab, storage }: Pick<Views, 'lab' | 'storage'>): () => void {
  if (!navigator.serviceWorker) throw new Error(offlineTexts().denied);
  let isTold = false;
  async function checkState(): Promise<void> {
    try {
      const { worker, isNewest } = await newestWorker();
      const isSameBuild = await greet(worker);
      storage.reportOfflineCopy('kept');
      if (isSameBuild || !isNewest || isTold) return;
      isTold = true;
      lab.notify(() => offlineTexts().update);
    } catch (error) {
      storage.reportOfflineCopy({ problem: reasonOf(error) });
    }
  }
  const ended = new AbortController();
  const { signal } = ended;
  addEventListener('online', checkState, { signal });
  document.addEventListener('visibilitychange', () => document.hidden || checkState(), { signal });
  navigator.serviceWorker.addEventListener('controllerchange', checkState, { signal });
  storage.reportOfflineCopy('fetching');
  void checkState();
  return () => ended.abort();
}
