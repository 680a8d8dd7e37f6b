/**
 * The program for user-defined images. It's an HTTP server whose startup, response, memory use and failures are set by the image's
 * definition.
 */
import type { HttpHandler, Process, Program } from '#host';
import { parseDuration } from '#stdlib';
import { goLog } from '../base/go-log.ts';
import { listenOn, targetOf, text, untilTerminated } from '../base/http-server.ts';
import { quantityBytes } from '../base/quantity-bytes.ts';
import { problemsOf, settingsOf, type Settings } from './definition.ts';

const LEAK_BYTES_PER_SECOND = 2 * 2 ** 20;
/** How long a hung request lasts before it times out, so that requests don't pile up forever. */
const HANG_MS = 600_000;

function handler(process: Process, settings: Settings, hasFailed: () => boolean): HttpHandler {
  const answer = `${settings.answer.replace(/\$\((\w+)\)/g, (whole, name: string) => process.env[name] ?? whole).trimEnd()}\n`;
  const delayMs = parseDuration(settings.delay);
  // Errors are spread evenly instead of randomly, so ten requests are enough to see the error rate.
  let owedPercent = 0;
  return async ({ method, path }) => {
    if (hasFailed() && settings.failure === 'hang') return process.clock.sleep(HANG_MS).then(() => text('timed out\n', 503));
    if (targetOf(path).path === '/healthz') return text('ok\n');
    if (delayMs > 0) await process.clock.sleep(delayMs);
    if (hasFailed() && settings.failure === 'errors') owedPercent += Number(settings.errorPercent);
    const isError = owedPercent >= 100;
    owedPercent %= 100;
    await goLog(process, `${method} ${path} ${isError ? 500 : 200}`);
    if (isError) return text('internal server error\n', 500);
    return answer.startsWith('<') ? { status: 200, headers: [['content-type', 'text/html; charset=utf-8']], body: answer } : text(answer);
  };
}

/** Runs the application's timeline: startup, then any configured failure. Resolves to an exit code only if it exits on its own. */
async function runTimeline(process: Process, settings: Settings): Promise<number> {
  const { clock } = process;
  const cpuMillis = Number.parseInt(settings.cpu);
  let memoryBytes: number = process.checkpoint.keep('memory', () => memoryBytes) ?? quantityBytes(settings.memory);
  let hasFailed = false;
  process.declareUsage({ cpuMillis, memoryBytes });
  // Save the start time, so that a resumed application continues where it was in its timeline.
  const savedMs = process.checkpoint.keep('started', (): number => startedMs);
  const startedMs = savedMs ?? clock.monotonicMs();
  const listensMs = startedMs + parseDuration(settings.startup);
  const failsMs = listensMs + parseDuration(settings.failAfter);
  const until = (atMs: number): Promise<void> => clock.sleep(Math.max(0, atMs - clock.monotonicMs()));
  const wasListening = savedMs !== undefined && clock.monotonicMs() > listensMs;
  if (savedMs === undefined) await goLog(process, 'starting');
  await until(listensMs);
  const answer = handler(process, settings, () => hasFailed);
  if (!(await listenOn(process, Number(settings.port), answer))) return 1;
  if (!wasListening) await goLog(process, `listening on :${settings.port}`);
  await until(failsMs);
  hasFailed = true;
  if (settings.failure === 'crash') return goLog(process, `exiting with code ${settings.exitCode}`).then(() => Number(settings.exitCode));
  // The leak continues until an OOM kill or an eviction.
  while (settings.failure === 'leak') {
    await clock.sleep(1_000);
    memoryBytes += LEAK_BYTES_PER_SECOND;
    process.declareUsage({ cpuMillis, memoryBytes });
  }
  return new Promise(() => undefined);
}

/** The application. It exits with 2 if the pod gives a setting an invalid value, or with 1 if a required variable or file is missing. */
export const application: Program = async (process) => {
  const settings = settingsOf(process.env);
  const problems = problemsOf(settings);
  if (problems) return goLog(process, `fatal: ${problems}`).then(() => 2);
  const missing = settings.needs
    .split(/[\s,]+/)
    .find((name) => name && !(name.startsWith('/') ? process.files.stat(name) : process.env[name]));
  if (missing) return goLog(process, `fatal: ${missing} is missing`).then(() => 1);
  if (settings.failure !== 'ignore-term') return Promise.race([untilTerminated(process).then(() => 0), runTimeline(process, settings)]);
  process.onSignal('TERM', () => void goLog(process, 'ignoring SIGTERM'));
  return runTimeline(process, settings);
};
