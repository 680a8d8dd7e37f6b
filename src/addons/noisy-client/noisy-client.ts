/**
 * A badly behaved API client. It polls with unpaginated lists where it should watch, or rewrites its ConfigMaps, at a fixed rate that
 * doesn't depend on the responses. It uses plain HTTP requests, because the REST client would back off.
 */
import { inClusterConfig, type RestConfig } from '#client';
import { createHttpClient, header, type HttpResponse, type Process, type Program } from '#host';
import { errorMessage, type Flags } from '#stdlib';
import { log, runDaemon } from '../base/daemon.ts';
import { FLAGS, readSettings, type Settings } from './settings.ts';

/** The shortest timer interval. Requests that are due within one tick are sent together, which saves timers and messages. */
const TICK_MS_MIN = 100;
const SUMMARY_MS = 5_000;
const CREATE_RETRY_MS = 5_000;

type Send = (method: string, path: string, body?: string) => Promise<HttpResponse>;

/** The requests that have ended since the last summary. */
interface Tally {
  ok: number;
  rejected: number;
  failed: number;
  okMs: number;
  lastError: string;
}

const emptyTally = (): Tally => ({ ok: 0, rejected: 0, failed: 0, okMs: 0, lastError: '' });
const objectName = (index: number): string => `records-${index}`;
const objectJson = (index: number, sizeBytes: number, stamp: string): string =>
  `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"${objectName(index)}"},"data":{"records":"${'x'.repeat(sizeBytes)}","stamp":"${stamp}"}}`;
const refusalOf = async (response: HttpResponse): Promise<Error> => new Error(`HTTP ${response.status}: ${(await response.text()).trim()}`);

function sender({ network, clock }: Process, { server, rootCas = [], token }: RestConfig, timeoutMs: number): Send {
  const { hostname, port } = new URL(server);
  const client = createHttpClient(network, clock, { address: hostname, port: Number(port || 443), rootCas });
  return (method, path, body = '') => {
    const headers: [string, string][] = [
      ['authorization', `Bearer ${token?.()}`],
      ['user-agent', 'Go-http-client/2.0'],
    ];
    if (body) headers.push(['content-type', 'application/json']);
    return client.request({ method, path, headers, body, discardsResult: true }, { timeoutMs });
  };
}

/** Creates the missing ConfigMaps. Other replicas may be creating the same ones at the same time. */
async function createObjects(process: Process, send: Send, { path, count, sizeBytes }: Settings['objects']): Promise<void> {
  let created: number = process.checkpoint.keep('created', () => created) ?? 0;
  while (created < count) {
    try {
      let response = await send('GET', `${path}/${objectName(created)}`);
      if (response.status === 404) response = await send('POST', path, objectJson(created, sizeBytes, ''));
      if (response.status === 429) await process.clock.sleep(retryAfterMs(response));
      else if (response.status < 400 || response.status === 409) created++;
      else throw await refusalOf(response);
    } catch (error) {
      await log(process, 'warning', `Failed to create ${objectName(created)}: ${errorMessage(error)}`);
      await process.clock.sleep(CREATE_RETRY_MS);
    }
  }
}

const retryAfterMs = ({ headers }: HttpResponse): number => 1_000 * (Number(header(headers, 'retry-after')) || 1);

function summaryOf({ ok, rejected, failed, okMs, lastError }: Tally, pending: number): string {
  const latency = ok > 0 ? ` latency=${Math.round(okMs / ok)}ms` : '';
  return `ok=${ok} rejected=${rejected} failed=${failed} pending=${pending}${latency}${lastError && ` error: ${lastError}`}`;
}

/** Sends requests until the process exits. It skips requests while it's at its concurrency limit or backing off. */
function startRequests(process: Process, send: Send, { verb, path, qps, concurrency, honorsRetryAfter, objects }: Settings): void {
  const { clock, checkpoint, hostname } = process;
  const kept: { sent: number; pausedUntilMs: number; tally: Tally } = checkpoint.keep('requests', () => kept) ?? {
    sent: 0,
    pausedUntilMs: 0,
    tally: emptyTally(),
  };
  let pending = 0;
  const update = (index: number): Promise<HttpResponse> =>
    send('PUT', `${path}/${objectName(index)}`, objectJson(index, objects.sizeBytes, `${hostname}/${kept.sent}`));
  const request = async (): Promise<void> => {
    const startMs = clock.monotonicMs();
    pending++;
    kept.sent++;
    try {
      const response = await (verb === 'list' ? send('GET', path) : update(kept.sent % objects.count));
      if (response.status === 429) {
        kept.tally.rejected++;
        if (honorsRetryAfter) kept.pausedUntilMs = Math.max(kept.pausedUntilMs, clock.monotonicMs() + retryAfterMs(response));
      } else if (response.status < 400) {
        kept.tally.ok++;
        kept.tally.okMs += clock.monotonicMs() - startMs;
      } else throw await refusalOf(response);
    } catch (error) {
      kept.tally.failed++;
      kept.tally.lastError = errorMessage(error);
    }
    pending--;
  };
  const perTick = Math.ceil((qps * TICK_MS_MIN) / 1_000);
  const tick = (): void => {
    if (clock.monotonicMs() < kept.pausedUntilMs) return;
    for (let left = Math.min(perTick, concurrency - pending); left > 0; left--) void request();
  };
  clock.every((1_000 * perTick) / qps, tick);
  clock.every(SUMMARY_MS, () => {
    const { ok, rejected, failed } = kept.tally;
    if (ok + rejected + failed + pending > 0) void log(process, rejected + failed > 0 ? 'warning' : 'info', summaryOf(kept.tally, pending));
    kept.tally = emptyTally();
  });
}

async function run(process: Process, flags: Flags): Promise<void> {
  const config = inClusterConfig(process.files, process.env, process.crypto);
  const settings = readSettings(flags, config.namespace ?? 'default');
  const { verb, path, qps, concurrency } = settings;
  const send = sender(process, config, settings.timeoutMs);
  const terminated = new Promise<void>((resolve) => process.onSignal('TERM', resolve));
  if (!process.checkpoint.isResumed) await log(process, 'info', `Starting: ${verb} ${path}, qps=${qps} concurrency=${concurrency}`);
  void createObjects(process, send, settings.objects);
  startRequests(process, send, settings);
  await terminated;
}

/** Exits with 0 after SIGTERM, and with 1 if a flag is wrong or the pod has no token. */
export const noisyClient: Program = (process) => runDaemon(process, FLAGS, run);
