/** The entry of a worker thread that plans or prepares clusters. It answers one request at a time, and a failure ends it with that error. */
import { parentPort } from 'node:worker_threads';
import { clusterFile, planClusters } from './clusters.ts';

export type Request = { readonly plan: Parameters<typeof planClusters> } | { readonly file: Parameters<typeof clusterFile> };

async function answer(request: Request): Promise<void> {
  parentPort!.postMessage(await ('plan' in request ? planClusters(...request.plan) : clusterFile(...request.file)));
}

parentPort!.on('message', (request: Request) => void answer(request));
