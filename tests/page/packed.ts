/** The zips of the built lab, made by their commands, and opened by another library than the one that wrote them: Python's. */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { promisify } from 'node:util';
import { until } from './lab-page.ts';

const run = promisify(execFile);

export const hasPython = spawnSync('python3', ['--version']).status === 0;

export const pack = (what: 'zip' | 'scorm', out: string, ...options: string[]) =>
  run(process.execPath, [`scripts/build-${what}.mjs`, '--from', process.env['LAB_DIST'] ?? 'dist', '--out', out, ...options]);

export const unpack = (zip: string, folder: string) => run('python3', ['-m', 'zipfile', '-e', zip, folder]);

/** `python3 -m http.server` on 127.0.0.1. */
export async function servedByPython(folder: string, port = '0') {
  const child = spawn('python3', ['-u', '-m', 'http.server', '--bind', '127.0.0.1', '--directory', folder, port]);
  const ended = once(child, 'close');
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (log += chunk));
  const actualPort = await until('python serves', () => / port (\d+) /.exec(log)?.[1]);
  const silent = createServer();
  async function stopPython(): Promise<void> {
    child.kill('SIGKILL');
    await ended;
  }
  return {
    port: actualPort,
    log: () => log,
    /** Replaces Python with a server that accepts connections and never responds. */
    async freeze() {
      await stopPython();
      await once(silent.listen(Number(actualPort), '127.0.0.1'), 'listening');
    },
    async close() {
      silent.close().closeAllConnections();
      await stopPython();
    },
  };
}
