/**
 * How a machine's worker begins on a site: it imports what a boot needs, and the rest when that is asked for. Chromium keeps compiled
 * code for what a worker takes by `import()`, and for nothing else that it loads.
 */

/** Written in by scripts/worker-entries.mjs: files of workers/shared. Each lazy one comes with the indexes of those that it imports. */
declare const FILES: { readonly early: readonly string[]; readonly lazy: readonly (readonly [name: string, ...imports: number[]])[] };
/** `import()`, out of the bundler's sight. */
declare const importFile: (address: string) => Promise<unknown>;

/** How built modules name each other. */
const IMPORTED = /(?<=\b(?:from|import) ?")\.\/[\w.-]+\.js(?=")/g;

const addressOf = (name: string): string => new URL(`../shared/${name}`, location.href).href;

/** The page recognizes this message (src/ui/components/missing-files.ts). */
const missing = (address: string): Error => new Error(`the file ${address} could not be loaded`);

/** Some hosts answer for a missing file with their start page. */
async function throwIfMissing(address: string): Promise<void> {
  const [answer] = await Promise.allSettled([fetch(address)]);
  if (answer.status === 'rejected' || !answer.value.ok || answer.value.headers.get('content-type')?.includes('html'))
    throw missing(address);
}

/** A failed import names the importing module or none at all, so this looks for the file that is missing. */
async function importEarly(): Promise<void> {
  const addresses = FILES.early.map(addressOf);
  try {
    await Promise.all(addresses.map(importFile));
  } catch (error) {
    await Promise.all(addresses.map(throwIfMissing));
    throw error;
  }
}

/** Returns the page's copy of a file (src/lab/browser/spare-copies.ts). */
async function textOf(address: string): Promise<string> {
  const { port1, port2 } = new MessageChannel();
  postMessage({ copy: address }, [port2]);
  const { data } = await new Promise<MessageEvent<Blob | undefined>>((resolve) => (port1.onmessage = resolve));
  port1.close();
  if (data) return data.text();
  // Only the program that needs the file gets the error, and the reader may never see its output.
  postMessage({ failure: missing(address).message });
  throw missing(address);
}

/** Returns the function that imports lazy code. */
function lazyImport(): (name: string) => Promise<unknown> {
  const blobs = new Map<string, string>();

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

  return async (name) => {
    // The browser would find the file's imports one level at a time.
    const [, ...imports] = FILES.lazy.find(([each]) => `./${each}` === name) ?? [name];
    const [address] = await Promise.all([reachable(name), ...imports.map((at) => reachable(FILES.lazy[at]![0]))]);
    return importFile(address);
  };
}

async function begin(): Promise<void> {
  Object.assign(self, { importLazy: lazyImport() });
  // What the page sends meanwhile waits, and is heard by nobody else.
  const waiting: MessageEvent[] = [];
  self.onmessage = (event) => {
    event.stopImmediatePropagation();
    waiting.push(new MessageEvent('message', { data: event.data, ports: [...event.ports] }));
  };
  await importEarly();
  self.onmessage = null;
  for (const event of waiting.splice(0)) dispatchEvent(event);
  postMessage({ lazyFiles: FILES.lazy.map(([name]) => addressOf(name)) });
}

begin().catch(reportError);

export {};
