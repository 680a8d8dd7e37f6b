/** Machines load some code late (workers/lean/loader.ts). The page keeps a copy of it, so that a lab that is open needs its server no more. */
import { ignoreFailure } from '#stdlib';
import { download } from '#loader';
import type { StartWorker } from './start-worker.ts';

/** This leaves connections free for the files that a command is waiting for. */
const FETCHES_AT_ONCE = 4;
/** A learner's first commands need these files. */
const FIRST = /\/(all-commands|basic|utilities)-[^/]+$/;

/** Returns `start`, whose workers can ask for a copy. The copies are downloaded after `idle`, or when a worker asks. */
export function withSpareCopies(start: StartWorker, idle: Promise<void>): StartWorker {
  const copies = new Map<string, Promise<Blob>>();
  const waiting: string[] = [];
  let lastDownloads: Promise<unknown> = idle;

  function copyOf(address: string): Promise<Blob | undefined> {
    const copy = copies.get(address) ?? download(address, { priority: 'low' }).then((response) => response.blob());
    copies.set(address, copy);
    copy.catch(() => copies.delete(address));
    return ignoreFailure(copy, 'a machine reports the file when it needs it');
  }

  function downloadAll(): Promise<unknown> {
    const work = async (): Promise<void> => {
      while (waiting.length > 0) await copyOf(waiting.shift()!);
    };
    return Promise.all(Array.from({ length: FETCHES_AT_ONCE }, work));
  }

  function answer({ data: { lazyFiles, copy }, ports: [port] }: MessageEvent<{ lazyFiles?: string[]; copy?: string }>): void {
    for (const address of lazyFiles ?? []) waiting[FIRST.test(address) ? 'unshift' : 'push'](address);
    if (lazyFiles) lastDownloads = lastDownloads.then(downloadAll);
    if (copy) void copyOf(copy).then((blob) => port?.postMessage(blob));
  }

  return (entry, name) => {
    const worker = start(entry, name);
    worker.addEventListener('message', answer);
    return worker;
  };
}
