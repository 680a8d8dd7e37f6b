/** The repository on a web server, as two sites: the lab is on 127.0.0.1, and pages that a test writes are on localhost. */
import { resolve } from 'node:path';
import { serveFolder } from '../../src/command/serve/static-server.mjs';
import type { BridgeServer } from '../../src/lab/bridge/server.ts';
import { collectErrors, createProfile } from './chromium.ts';

/** Starts server and browser. */
export async function openCourseSite() {
  /** Served in place of files, by path. */
  const texts = new Map([['/favicon.ico', '']]);
  /** Sent with every file of the lab. */
  const labHeaders = new Map<string, string>();
  const handle: BridgeServer['handle'] = ({ url = '' }, response) => {
    if (url.startsWith('/dist/')) for (const [name, value] of labHeaders) response.setHeader(name, value);
    if (texts.has(url)) response.setHeader('content-type', 'text/html; charset=utf-8').end(texts.get(url));
    return texts.has(url);
  };
  /** The compressed size of each file that was sent, by path. */
  const sentBytes = new Map<string, number>();
  const server = await serveFolder({
    folder: resolve('.'),
    bridge: { handle } as BridgeServer,
    onServed: ({ path, bytes }) => sentBytes.set(path.split('?')[0]!, bytes),
  });
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  const origin = `http://localhost:${server.port}`;
  return {
    page,
    origin,
    texts,
    labHeaders,
    sentBytes,
    errors: collectErrors(page),
    /** Opens a page with this in its body, and the test's lab in place of the manual's. */
    async paste(html: string): Promise<void> {
      texts.set(
        '/course',
        `<!doctype html><title>Course</title><body>${html.replaceAll('https://lab.example.org/', `${server.url}dist/`)}`,
      );
      await page.goto(`${origin}/course`);
    },
    async close(): Promise<void> {
      await context.close();
      await server.close();
      await profile.remove();
    },
  };
}

export type CourseSite = Awaited<ReturnType<typeof openCourseSite>>;
