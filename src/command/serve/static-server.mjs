/**
 * A plain file server for the built lab: no rewriting, as any course's web space would do it. It can serve from a sub-path, can
 * compress as most servers do, and lets browsers keep the files whose names hold a hash: workers share them, so they are fetched once.
 */
import { createReadStream, existsSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, sep } from 'node:path';
import { Readable } from 'node:stream';
import { createGzip } from 'node:zlib';

const types = {
  '.htm': 'text/html; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8',
  '.yaml': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
};
const compressed = new Set(['.html', '.js', '.css', '.json', '.svg', '.txt', '.yaml', '.webmanifest']);

/** Names of built files with a hash of their content: under one name there is never another content. */
const hashed = /[\\/](page|workers|assets)[\\/].*-[\w-]{8}\.\w+$/;

async function fileFor(folder, basePath, url, whenWritten) {
  if (!URL.canParse(url, 'http://lab.invalid')) return undefined;
  const path = decodeURIComponent(new URL(url, 'http://lab.invalid').pathname);
  if (!path.startsWith(basePath)) return undefined;
  const inside = path.slice(basePath.length);
  const full = normalize(join(folder, inside === '' || inside.endsWith('/') ? `${inside}index.html` : inside));
  if (!full.startsWith(folder + sep)) return undefined;
  await whenWritten?.(inside);
  // A learner's URL can name a path that is too long or leads through a file, for which `statSync` throws.
  return existsSync(full) && statSync(full, { throwIfNoEntry: false })?.isFile() ? full : undefined;
}

/** The servers of a process share this, because page tests start hundreds of them on one build. */
const gzipCache = new Map();

function contentOf(file, zip, onError) {
  const read = () => createReadStream(file).on('error', onError);
  if (!zip) return read();
  const { ctimeMs, size } = statSync(file, { throwIfNoEntry: false }) ?? {};
  const version = `${ctimeMs} ${size}`;
  const cached = gzipCache.get(file);
  if (cached?.version === version) return Readable.from(cached.chunks);
  const stream = read().pipe(createGzip());
  const chunks = [];
  if (hashed.test(file)) stream.on('data', (chunk) => chunks.push(chunk)).on('end', () => gzipCache.set(file, { version, chunks }));
  return stream;
}

async function answer(request, response, { folder, basePath, onServed, whenWritten, cacheControl }) {
  let file;
  try {
    file = await fileFor(folder, basePath, request.url, whenWritten);
  } catch (error) {
    if (!(error instanceof URIError)) throw error;
  }
  if (response.destroyed) return;
  if (!file) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    return;
  }
  const extension = extname(file);
  const keep = hashed.test(file) ? 'public, max-age=31536000, immutable' : 'no-cache';
  const headers = { 'content-type': types[extension] ?? 'application/octet-stream', 'cache-control': cacheControl ?? keep };
  const zip = compressed.has(extension) && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '');
  response.writeHead(200, zip ? { ...headers, 'content-encoding': 'gzip' } : headers);
  if (request.method === 'HEAD') return response.end();
  let sent = 0;
  const counted = contentOf(file, zip, () => response.destroy());
  counted.on('data', (chunk) => (sent += chunk.length));
  counted.on('end', () => onServed?.({ path: request.url, bytes: sent, atMs: Date.now() }));
  counted.pipe(response);
}

function listen(server, host, port) {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.off('error', reject);
      resolve(server.address().port);
    });
  });
}

/**
 * Serves `folder` on `host`. `port` 0 takes any free one; when `orNext` is true and the port is taken, the next free of twenty is used.
 * Resolves to `{ url, port, close() }`, where `url` ends with the base path. `onServed({ path, bytes, atMs })` is told of each file sent.
 * A `bridge` (src/lab/bridge/server.ts) answers before the files do. A request waits for `whenWritten(path)`, if a build is under way.
 * `cacheControl` replaces that header for all files.
 */
export async function serveFolder({
  folder,
  host = '127.0.0.1',
  port = 0,
  orNext = false,
  basePath = '/',
  onServed,
  bridge,
  whenWritten,
  cacheControl,
}) {
  const server = createServer((request, response) => {
    if (!bridge?.handle(request, response)) void answer(request, response, { folder, basePath, onServed, whenWritten, cacheControl });
  });
  if (bridge)
    server.on('upgrade', (request, socket, head) => {
      if (!bridge.upgrade(request, socket, head)) socket.destroy();
    });
  for (let tried = 0; ; tried += 1) {
    try {
      const taken = await listen(server, host, port === 0 ? 0 : port + tried);
      const close = () =>
        new Promise((resolve) => {
          server.close(resolve);
          server.closeAllConnections();
        });
      return { url: `http://${host}:${taken}${basePath}`, port: taken, close };
    } catch (error) {
      if (error.code !== 'EADDRINUSE' || !orNext || tried === 19) throw error;
    }
  }
}
