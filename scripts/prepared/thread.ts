/** The entry of a worker thread that prepares clusters. It answers one request at a time, and a failure ends it with that error. */
import { parentPort } from 'node:worker_threads';
import { clusterFiles } from './clusters.ts';

export type Request = Parameters<typeof clusterFiles>;

async function answer(request: Request): Promise<void> {
  parentPort!.postMessage(await clusterFiles(...request));
}

parentPort!.on('message', (request: Request) => void answer(request));
