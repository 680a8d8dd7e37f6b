/** Caches the code that machines load lazily (see workers/lean/loader.ts), so that an open lab keeps working without its server. */
import { ignoreFailure } from '#stdlib';
import { download } from '#loader';

/** The limit on parallel prefetches, which leaves connections free for files that a command is waiting for. */
const FETCHES_AT_ONCE = 4;
/** Matches the files to prefetch even if there's an offline copy, because a learner's first commands need them. */
const FIRST = /\/(all-commands|basic|utilities)-[^/]+$/;

/**
 * Creates the cache. `answer` handles two messages from a worker: `lazyFiles` lists files to prefetch, and `copy` requests one file right
 * away. The first files are prefetched once `idle` resolves, and the others once `needsCopies` does.
 */
export function createCodeCache(
  idle: Promise<void>,
  needsCopies: Promise<void>,
): { copyOf(url: string): Promise<Blob>; answer(event: MessageEvent): void } {
  const copies = new Map<string, Promise<Blob>>();
  const waiting: string[] = [];
  let lastDownloads: Promise<unknown> = needsCopies;

  function copyOf(address: string, priority: RequestPriority = 'auto'): Promise<Blob> {
    const copy = copies.get(address) ?? download(address, { priority }).then((response) => response.blob());
    copies.set(address, copy);
    copy.catch(() => copies.delete(address));
    return copy;
  }

  const prefetch = (address: string) => ignoreFailure(copyOf(address, 'low'), 'a machine asks again when it needs the file');

  function downloadAll(): Promise<unknown> {
    const work = async (): Promise<void> => {
      while (waiting.length > 0) await prefetch(waiting.shift()!);
    };
    return Promise.all(Array.from({ length: FETCHES_AT_ONCE }, work));
  }

  function answer({ data: { lazyFiles, copy }, ports: [port] }: MessageEvent<{ lazyFiles?: string[]; copy?: string }>): void {
    for (const address of lazyFiles ?? []) {
      if (FIRST.test(address)) void idle.then(() => prefetch(address));
      else waiting.push(address);
    }
    if (lazyFiles) lastDownloads = lastDownloads.then(downloadAll);
    if (copy) void ignoreFailure(copyOf(copy), 'the worker reports it').then((blob) => port?.postMessage(blob));
  }

  return { copyOf: (url) => copyOf(url), answer };
}
