/** A Vite plugin that mounts the bridge in the dev server and the preview server. */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Connect, Plugin } from 'vite';
import { loadBridge } from './load.mjs';

interface Host {
  readonly middlewares: Connect.Server;
  readonly httpServer: unknown;
}

async function mount({ middlewares, httpServer }: Host): Promise<void> {
  // An import would make every build and test run bundle the bridge's 200 modules with Vite's configuration.
  const bridge = await loadBridge();
  middlewares.use((request, response, next) => {
    if (!bridge.handle(request, response)) next();
  });
  const server = httpServer as Server | null;
  // The bridge ignores upgrades on other paths, such as the WebSocket that Vite uses for hot reloading.
  server?.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => void bridge.upgrade(request, socket, head));
  server?.on('close', () => bridge.close());
}

export function bridgePlugin(): Plugin {
  return {
    name: 'tabernetes-bridge',
    apply: (_config, { command, mode }) => command === 'serve' && mode !== 'test',
    configureServer: mount,
    configurePreviewServer: mount,
  };
}
