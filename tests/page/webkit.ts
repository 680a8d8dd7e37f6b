/** A real WebKitGTK on an X server of its own, driven over classic WebDriver. Playwright drives only its own patched WebKit. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findWebKit } from '../../scripts/chromium.mjs';
import { PATIENCE_MS, until, within } from './lab-page.ts';

/** Undefined where there is no WebKit, in which case its tests skip themselves with `describe.skipIf(!webKitPaths)`. */
export const webKitPaths = findWebKit();

if (!webKitPaths) console.warn('No WebKitGTK was found (Debian: apt-get install webkit2gtk-driver xvfb): its tests are skipped.');

/** WebDriver's code for the Enter key. */
export const ENTER = '\uE007';

const ELEMENT_KEY = 'element-6066-11e4-a52e-4f735466cecf';

/** No graphics card, and none of the desktop's daemons, which would outlive the browser. */
const HEADLESS = {
  GDK_BACKEND: 'x11',
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  WEBKIT_DISABLE_DMABUF_RENDERER: '1',
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
  GSETTINGS_BACKEND: 'memory',
  GIO_USE_VFS: 'local',
  NO_AT_BRIDGE: '1',
};

/** WebKitGTK takes `prefers-reduced-motion` from the settings of the GTK that it was built with. */
async function turnOffAnimations(home: string): Promise<void> {
  for (const version of ['gtk-3.0', 'gtk-4.0']) {
    const folder = join(home, '.config', version);
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, 'settings.ini'), '[Settings]\ngtk-enable-animations=0\n');
  }
}

/** Runs a program in a process group that ends with its standard input, so nothing is left even if this process is killed. */
function startGroup(command: readonly string[], env: NodeJS.ProcessEnv): ChildProcess {
  return spawn('sh', ['-c', `"$@" & read -r _; trap '' TERM; kill 0; wait`, 'sh', ...command], {
    env,
    detached: true,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
}

/** Resolves when every process that inherited the group's output has exited. */
async function endGroup(group: ChildProcess): Promise<void> {
  const closed = once(group, 'close');
  group.stdout!.resume();
  group.stdin!.end();
  await within(closed, 'WebKit and its X server exit');
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function request<Value>(method: string, url: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, body: JSON.stringify(body), signal: AbortSignal.timeout(2 * PATIENCE_MS) });
  const { value } = (await response.json()) as { value: Value };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

/** One window. Commands act on the frame that was entered last; those that take a CSS selector wait for its element. */
export class WebKit {
  readonly #session: string;
  readonly close: () => Promise<void>;

  constructor(session: string, close: () => Promise<void>) {
    this.#session = session;
    this.close = close;
  }

  send<Value>(method: 'GET' | 'POST', path: string, body?: object): Promise<Value> {
    return request(method, `${this.#session}/${path}`, body);
  }

  async goto(url: string): Promise<void> {
    await this.send('POST', 'url', { url });
  }

  async reload(): Promise<void> {
    await this.send('POST', 'refresh', {});
  }

  /** The value of an expression, awaited. */
  evaluate(expression: string): Promise<unknown> {
    return this.send('POST', 'execute/sync', { script: `return (${expression})`, args: [] });
  }

  async click(selector: string): Promise<void> {
    await this.send('POST', `element/${await this.#find(selector)}/click`, {});
  }

  async type(selector: string, text: string): Promise<void> {
    await this.send('POST', `element/${await this.#find(selector)}/value`, { text });
  }

  async enterFrame(selector: string): Promise<void> {
    await this.send('POST', 'frame', { id: { [ELEMENT_KEY]: await this.#find(selector) } });
  }

  async #find(selector: string): Promise<string> {
    return (await this.send<Record<string, string>>('POST', 'element', { using: 'css selector', value: selector }))[ELEMENT_KEY]!;
  }
}

/** Starts a browser with a fresh profile. The caller closes it. */
export async function launchWebKit(): Promise<WebKit> {
  if (!webKitPaths) throw new Error('There is no WebKitGTK on this machine.');
  const home = await mkdtemp(join(tmpdir(), 'tabernetes-webkit-'));
  await turnOffAnimations(home);
  const env = { PATH: process.env['PATH'], HOME: home, XDG_RUNTIME_DIR: home, LANG: 'C.UTF-8', ...HEADLESS };
  // Xvfb picks a free display and prints its number.
  const groups = [startGroup([webKitPaths.xvfb, '-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1400x1000x24'], env)];
  async function close(): Promise<void> {
    for (const group of groups.splice(0).reverse()) await endGroup(group);
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  }
  try {
    const [display] = await within(once(groups[0]!.stdout!, 'data'), 'Xvfb starts');
    const port = await freePort();
    groups.push(startGroup([webKitPaths.driver, '--host=127.0.0.1', `--port=${port}`], { ...env, DISPLAY: `:${String(display).trim()}` }));
    groups[1]!.stdout!.resume();
    const driver = `http://127.0.0.1:${port}`;
    await until(
      'WebKitWebDriver listens',
      async () => (await Promise.allSettled([request('GET', `${driver}/status`)]))[0].status === 'fulfilled',
    );
    const timeouts = { script: PATIENCE_MS, pageLoad: PATIENCE_MS, implicit: PATIENCE_MS };
    const { sessionId } = await request<{ sessionId: string }>('POST', `${driver}/session`, {
      capabilities: { alwaysMatch: { timeouts } },
    });
    return new WebKit(`${driver}/session/${sessionId}`, close);
  } catch (error) {
    await close();
    throw error;
  }
}
