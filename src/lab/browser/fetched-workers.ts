/**
 * The workers of a sandboxed frame. Its origin is `null`, so its own site is a foreign one, from which no worker starts; and Chromium
 * caches nothing for it. So the page fetches each built module once and hands it to all machines as a blob.
 */
import type { WorkerEntry } from '#host/browser';
import { scriptBlob } from './script-blob.ts';
import type { StartWorker } from './start-worker.ts';

/** How built modules name each other. */
const IMPORTED = /(?<=\b(?:from|import) ?")\.\.?\/[\w./-]+\.js(?=")/g;

/** A plain script that becomes the module, for a worker from a blob may not begin as one. What is sent meanwhile waits. */
const loaderOf = (module: string): string => `
const early = [];
onmessage = ({ data, ports }) => early.push({ data, ports });
import(${JSON.stringify(module)}).then(() => {
  onmessage = null;
  for (const message of early.splice(0)) dispatchEvent(new MessageEvent('message', message));
}, reportError);`;

/** The texts of these modules and of all that they import, by address. */
async function fetchModules(entries: readonly URL[]): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>();
  async function take({ href }: URL): Promise<void> {
    if (texts.has(href)) return;
    texts.set(href, '');
    const [answer] = await Promise.allSettled([fetch(href)]);
    if (answer.status === 'rejected' || !answer.value.ok) throw new Error(`the file ${href} could not be loaded`);
    const text = await answer.value.text();
    texts.set(href, text);
    await Promise.all((text.match(IMPORTED) ?? []).map((path) => take(new URL(path, href))));
  }
  await Promise.all(entries.map(take));
  return texts;
}

/** Fetches every worker's code. Rejects where a file cannot be had. */
export async function fetchedWorkers(): Promise<StartWorker> {
  const entries: Record<WorkerEntry, URL> = {
    'control-plane-host': new URL('../../../workers/control-plane-host.ts', import.meta.url),
    'worker-host': new URL('../../../workers/worker-host.ts', import.meta.url),
    'load-balancer': new URL('../../../workers/load-balancer.ts', import.meta.url),
    workstation: new URL('../../../workers/workstation.ts', import.meta.url),
    'memory-disks': new URL('../../../workers/memory-disks.ts', import.meta.url),
    clock: new URL('../../../workers/clock.ts', import.meta.url),
  };
  const texts = await fetchModules(Object.values(entries));
  const blobs = new Map<string, string>();
  function link({ href }: URL, importers: readonly string[]): string {
    if (importers.includes(href)) throw new Error(`${href} imports itself through others, which no blob can`);
    const blob =
      blobs.get(href) ?? scriptBlob(texts.get(href)!.replace(IMPORTED, (path) => link(new URL(path, href), [...importers, href])));
    blobs.set(href, blob);
    return blob;
  }
  const loaders = new Map(Object.entries(entries).map(([entry, url]) => [entry, scriptBlob(loaderOf(link(url, [])))]));
  return (entry, name) => new Worker(loaders.get(entry)!, { name });
}
