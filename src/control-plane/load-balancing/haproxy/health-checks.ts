/** Runs the health checks of a worker's servers, and logs when a server goes up or down. */
import type { Process } from '#host';
import { checkHttp, checkPort, createCheckClient, describeCheck, hasPassed, recordCheck, type CheckResult } from '#load-balancing/backends';
import { checksWithTls, labelOf, typeOf } from './configuration.ts';
import { logFor, printMessage } from './log.ts';
import { isInMaintenance, usableServers, type RunningProxy, type RunningServer, type Worker } from './worker.ts';

async function probe(process: Process, { settings: proxy }: RunningProxy, { settings, state, tls }: RunningServer): Promise<CheckResult> {
  const { check, timeoutsMs } = proxy;
  const target = { address: state.address, port: check.port ?? settings.checkPort ?? state.port };
  // As in HAProxy, without `timeout check` the check interval is also the timeout for connecting and reading together.
  const readMs = timeoutsMs['check'] ?? 0;
  const connectMs = Math.min(settings.intervalMs, (readMs && timeoutsMs['connect']) || Infinity);
  const options = { ...((check.kind === 'hello' || checksWithTls(proxy, settings)) && tls), timeoutMs: connectMs };
  if (check.kind !== 'http') return checkPort(process.network, target.address, target.port, options);
  const client = createCheckClient(process, target, options);
  const { method, path, headers, body, status = (code) => body !== undefined || (code >= 200 && code < 400) } = check;
  const result = await checkHttp(
    client,
    { method, path, headers },
    { timeoutMs: connectMs + (readMs || 1), status, ...(body && { body }) },
  );
  client.close();
  return result;
}

function warn(process: Process, { settings }: RunningProxy, text: string): void {
  printMessage(process, 'WARNING', text);
  logFor(process, settings, 'warning', text);
}

function logChange(process: Process, proxy: RunningProxy, { settings, state }: RunningServer, reason: string): void {
  const { active, backup } = usableServers(proxy);
  const name = `${settings.isBackup ? 'Backup ' : ''}Server ${proxy.settings.name}/${settings.name}`;
  const counts = `${active.length} active and ${backup.length} backup servers`;
  const note = active.length === 0 && backup.length > 0 ? ' Running on backup.' : '';
  const text = state.isHealthy
    ? `UP, ${reason}. ${counts} online.${note} 0 sessions requeued, 0 total in queue.`
    : `DOWN, ${reason}. ${counts} left.${note} ${state.sessions.current} sessions active, 0 requeued, 0 remaining in queue.`;
  warn(process, proxy, `${name} is ${text}`);
  if (active.length + backup.length > 0) return;
  printMessage(process, 'ALERT', `${labelOf(proxy.settings)} has no server available!`);
  logFor(process, proxy.settings, 'warning', `${typeOf(proxy.settings)} ${proxy.settings.name} has no server available!`);
}

const isChanging = ({ state }: RunningServer): boolean => Boolean(state.isHealthy ? state.failures : state.successes);

/** Records a check's result, and returns whether the server has gone up or down. */
function record(process: Process, proxy: RunningProxy, server: RunningServer, result: CheckResult, durationMs: number): boolean {
  const { settings, state } = server;
  const isGood = hasPassed(result);
  const isWorthLogging = result.status !== state.lastCheck?.status || isChanging(server);
  const reason = `reason: ${describeCheck(result)}, check duration: ${durationMs}ms`;
  state.lastCheck = { ...result, durationMs };
  if (!isGood && state.isHealthy) state.failedChecks++;
  const hasChanged = recordCheck(state, isGood, settings);
  if (isWorthLogging && proxy.settings.options['log-health-checks']) {
    const status = state.isHealthy ? `${settings.fall - state.failures}/${settings.fall} UP` : `${state.successes}/${settings.rise} DOWN`;
    const name = `${proxy.settings.name}/${settings.name}`;
    warn(process, proxy, `Health check for server ${name} ${isGood ? 'succeeded' : 'failed'}, ${reason}, status: ${status}.`);
  }
  if (!hasChanged) return false;
  if (isGood) state.downMs = (state.downMs ?? 0) + process.clock.monotonicMs() - state.changedMs;
  state.changedMs = process.clock.monotonicMs();
  if (!isGood) state.downs++;
  logChange(process, proxy, server, reason);
  return true;
}

function pauseMs(server: RunningServer): number {
  const { intervalMs, fastIntervalMs = intervalMs, downIntervalMs = intervalMs } = server.settings;
  if (isChanging(server)) return fastIntervalMs;
  return server.state.isHealthy ? intervalMs : downIntervalMs;
}

/** Checks each server for as long as `isCurrent` holds. The first checks are spread over one interval. */
export async function runChecks(
  { process, proxies }: Worker,
  isCurrent: () => boolean,
  onChange: (proxy: RunningProxy, server: RunningServer) => void,
): Promise<void> {
  const { clock } = process;
  const checked = proxies.flatMap((proxy) =>
    proxy.servers.filter((each) => each.settings.isChecked && !isInMaintenance(each)).map((server) => ({ proxy, server })),
  );
  const loops = checked.map(async ({ proxy, server }, index) => {
    await clock.sleep(Math.round((server.settings.intervalMs * index) / checked.length));
    while (isCurrent()) {
      const startMs = clock.monotonicMs();
      const result = await probe(process, proxy, server);
      if (isCurrent() && record(process, proxy, server, result, Math.round(clock.monotonicMs() - startMs))) onChange(proxy, server);
      await clock.sleep(pauseMs(server));
    }
  });
  await Promise.all(loops);
}
