/** Puts a classroom's Wi-Fi in front of a local server. The browser's own throttling would give each worker a link of its own. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const BYTES_PER_MS = 5_000_000 / 8 / 1_000;
const ROUND_TRIP_MS = 100;

/** Each request waits for one round trip, and all responses share the bandwidth. The link doesn't keep the process alive. */
export async function behindSlowLink(address: string): Promise<string> {
  const url = new URL(address);
  const port = Number(url.port);
  let freeAtMs = 0;

  async function* delayed(requests: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
    for await (const chunk of requests) yield await sleep(ROUND_TRIP_MS, chunk);
  }

  async function* throttled(responses: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
    for await (const chunk of responses) {
      freeAtMs = Math.max(freeAtMs, performance.now()) + chunk.length / BYTES_PER_MS;
      yield await sleep(freeAtMs - performance.now(), chunk);
    }
  }

  function relay(browser: Socket): void {
    const server = connect({ port, host: url.hostname, noDelay: true });
    // Either side may reset its connection, and the other then sees that too.
    void Promise.allSettled([pipeline(browser, delayed, server), pipeline(server, throttled, browser)]);
  }

  const link = createServer({ noDelay: true }, relay).listen(0, url.hostname).unref();
  await once(link, 'listening');
  url.port = String((link.address() as AddressInfo).port);
  return url.href;
}
