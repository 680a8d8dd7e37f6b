/** An admission webhook that allows an object after as many milliseconds as its label `hold` says. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createProxy } from 'node:http';
import { createServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { CERTIFICATE, EGRESS_SOCKET, KEY, type RealServer } from './real-server.ts';

const HOST = '127.0.0.1';

export async function allowSlowly(review: string, wait: (ms: number) => Promise<unknown>): Promise<string> {
  const { request } = JSON.parse(review) as { request: { uid: string; object: { metadata: { labels: { hold: string } } } } };
  await wait(Number(request.object.metadata.labels.hold));
  return JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response: { uid: request.uid, allowed: true } });
}

/** Serves it on loopback with the API server's own certificate, and gives that server an egress proxy that leads nowhere else. */
export async function withSlowWebhook<T>({ sandbox }: RealServer, task: (clientConfig: object) => Promise<T>): Promise<T> {
  const cert = readFileSync(join(sandbox.folder, CERTIFICATE));
  const webhook = createServer({ cert, key: readFileSync(join(sandbox.folder, KEY)) }, (request, response) => {
    text(request)
      .then((review) => allowSlowly(review, sleep))
      .then(
        (answer) => response.setHeader('content-type', 'application/json').end(answer),
        (error: Error) => response.destroy(error),
      );
  });
  await once(webhook.listen(0, HOST), 'listening');
  const { port } = webhook.address() as AddressInfo;
  const proxy = createProxy().on('connect', ({ url }, socket) => {
    if (url !== `${HOST}:${port}`) return void socket.destroy();
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(port, HOST), socket, () => socket.destroy());
  });
  await once(proxy.listen(join(sandbox.folder, EGRESS_SOCKET)), 'listening');
  try {
    return await task({ url: `https://${HOST}:${port}/`, caBundle: cert.toString('base64') });
  } finally {
    proxy.close();
    webhook.close().closeAllConnections();
  }
}
