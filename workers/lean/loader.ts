/**
 * How a machine's worker begins on a site: it imports what a boot needs, and the rest when that is asked for. Chromium keeps compiled
 * code for what a worker takes by `import()`, and for nothing else that it loads.
 */

/** Written in by scripts/worker-entries.mjs: files of workers/shared. */
declare const FILES: { readonly early: readonly string[]; readonly lazy: readonly string[] };
/** `import()`, out of the bundler's sight. */
declare const importFile: (address: string) => Promise<unknown>;

/** How built modules name each other. */
const IMPORTED = /(?<=\b(?:from|import) ?")\.\/[\w.-]+\.js(?=")/g;

const addressOf = (name: string): string => new URL(`../shared/${name}`, location.href).href;

/** The page recognizes this message (src/ui/components/missing-files.ts). */
const missing = (address: string): Error => new Error(`the file ${address} could not be loaded`);

/** The text of a script. Some hosts answer for a missing file with their start page. */
async function download(address: string): Promise<string> {
  const [answer] = await Promise.allSettled([fetch(address)]);
  if (answer.status === 'rejected' || !answer.value.ok || answer.value.headers.get('content-type')?.includes('html'))
    throw missing(address);
  return answer.value.text();
}

/** A failed import names the importing module or none at all, so this looks for the file that is missing. */
async function importEarly(): Promise<void> {
  const addresses = FILES.early.map(addressOf);
  try {
    await Promise.all(addresses.map(importFile));
  } catch (error) {
    await Promise.all(addresses.map(download));
    throw error;
  }
}

/** The import of lazy code. On `port` come the page's copies of the files, by address (src/lab/browser/spare-copies.ts). */
function lazyImport(port: MessagePort): (name: string) => Promise<unknown> {
  const spares = new Promise<ReadonlyMap<string, Blob>>((resolve) => (port.onmessage = ({ data }) => resolve(data)));
  const blobs = new Map<string, string>();

  async function textOf(address: string): Promise<string> {
    try {
      return await ((await spares).get(address)?.text() ?? download(address));
    } catch (error) {
      // Only the program that needs the file gets the error, and the reader may never see its output.
      postMessage({ failure: missing(address).message });
      throw error;
    }
  }

  /** Where a module is to be imported from: its site, or a blob of its copy where the network or the file is gone by now. */
  function reachable(name: string): Promise<string> | string {
    const address = addressOf(name);
    const fromCopy = async (): Promise<string> => {
      const text = await textOf(address);
      const imported = await Promise.all((text.match(IMPORTED) ?? []).map(reachable));
      const linked = new Blob([text.replace(IMPORTED, () => imported.shift()!)], { type: 'text/javascript' });
      if (!blobs.has(address)) blobs.set(address, URL.createObjectURL(linked));
      return blobs.get(address)!;
    };
    return blobs.get(address) ?? importFile(address).then(() => address, fromCopy);
  }

  return async (name) => importFile(await reachable(name));
}

async function begin(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  Object.assign(self, { importLazy: lazyImport(port1) });
  // What the page sends meanwhile waits, and is heard by nobody else.
  const waiting: MessageEvent[] = [];
  self.onmessage = (event) => {
    event.stopImmediatePropagation();
    waiting.push(new MessageEvent('message', { data: event.data, ports: [...event.ports] }));
  };
  await importEarly();
  self.onmessage = null;
  for (const event of waiting.splice(0)) dispatchEvent(event);
  postMessage({ lazyFiles: FILES.lazy.map(addressOf) }, [port2]);
}

begin().catch(reportError);

export {};
