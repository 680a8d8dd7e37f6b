/** A configuration with the state of its proxies and servers. As in HAProxy, a reload starts a new worker, which inherits no state. */
import { FileError, type Address, type DialOptions, type Process } from '#host';
import { pickRoundRobin, startingHealth, type Backend, type CheckResult } from '#load-balancing/backends';
import { addressesOf, resolvePath } from '#shell';
import { ipv4ToNumber } from '#stdlib';
import { backendOf, hasAlerts, report, type Configuration, type Proxy, type Server } from './configuration.ts';

export interface Sessions {
  current: number;
  most: number;
  total: number;
  /** The sessions that never reached a server. */
  unconnected?: number;
}

export interface ServerState extends Backend {
  readonly sessions: Sessions;
  failedChecks: number;
  downs: number;
  /** The length of the outages that have ended. */
  downMs?: number;
  changedMs: number;
  lastCheck?: CheckResult & { readonly durationMs: number };
}

export interface RunningServer {
  readonly settings: Server;
  readonly tls: DialOptions;
  readonly state: ServerState;
}

export interface RunningProxy {
  readonly settings: Proxy;
  readonly servers: readonly RunningServer[];
  readonly state: { readonly accepted: Sessions; readonly forwarded: Sessions; turn: number };
}

export interface Worker {
  readonly process: Process;
  readonly configuration: Configuration;
  readonly proxies: readonly RunningProxy[];
  readonly startedMs: number;
}

export interface SavedWorker {
  readonly startedMs: number;
  readonly proxies: readonly (RunningProxy['state'] & { readonly servers: readonly ServerState[] })[];
}

/** Restores the saved session counters. `current` starts at 0, because a resumed cluster has no open connections. */
const sessionsFrom = (saved?: Sessions): Sessions => ({ most: 0, total: 0, ...saved, current: 0 });

function tlsOptions({ files, crypto, cwd }: Process, { verifiesServers }: Configuration, server: Server): DialOptions | undefined {
  if (!server.caFile || !(server.verifies ?? verifiesServers)) return { insecureSkipVerify: true };
  try {
    return { rootCas: crypto.certificatesFromPem(files.readText(resolvePath(cwd, server.caFile))) };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return undefined;
  }
}

/** Resolves the servers' names and reads their CA files. Failures are added to the configuration as alerts. */
export async function createWorker(process: Process, configuration: Configuration, saved?: SavedWorker): Promise<Worker> {
  const startedMs = saved?.startedMs ?? process.clock.monotonicMs();
  const createServer = async (proxy: Proxy, settings: Server, old: ServerState | undefined): Promise<RunningServer> => {
    const { place, name, host, port } = settings;
    const alert = (text: string): void => report(configuration, 'ALERT', `[${place}] : 'server ${proxy.name}/${name}' : ${text}`);
    const address = old?.address ?? (await addressesOf(process, host))[0] ?? '';
    const tls = tlsOptions(process, configuration, settings);
    if (!address && !settings.mayBeUnresolved) alert(`could not resolve address '${host}'.`);
    if (!tls) alert(`'ca-file' : unable to load ${settings.caFile}`);
    const health = { ...startingHealth(settings), isHealthy: address !== '' && !settings.isDisabled, failedChecks: 0, downs: 0 };
    return {
      settings,
      tls: tls ?? {},
      state: { address, port, ...health, changedMs: startedMs, ...old, sessions: sessionsFrom(old?.sessions) },
    };
  };
  const proxies: RunningProxy[] = [];
  for (const [index, settings] of configuration.proxies.entries()) {
    const old = saved?.proxies[index];
    const servers = await Promise.all(settings.servers.map((server, at) => createServer(settings, server, old?.servers[at])));
    proxies.push({
      settings,
      servers,
      state: { accepted: sessionsFrom(old?.accepted), forwarded: sessionsFrom(old?.forwarded), turn: old?.turn ?? 0 },
    });
  }
  if (hasAlerts(configuration)) report(configuration, 'ALERT', 'Failed to initialize server(s) addr.');
  return { process, configuration, proxies, startedMs };
}

export const saveWorker = ({ startedMs, proxies }: Worker): SavedWorker => ({
  startedMs,
  proxies: proxies.map(({ state, servers }) => ({ ...state, servers: servers.map((server) => server.state) })),
});

export function backendFor({ configuration, proxies }: Worker, frontend: RunningProxy): RunningProxy | undefined {
  const backend = backendOf(configuration, frontend.settings);
  return proxies.find(({ settings }) => settings === backend);
}

export const isInMaintenance = ({ settings, state }: RunningServer): boolean => settings.isDisabled || state.address === '';

export function usableServers({ servers }: RunningProxy): Record<'active' | 'backup', RunningServer[]> {
  const usable = servers.filter(({ state, settings }) => state.isHealthy && settings.weight > 0);
  return { active: usable.filter(({ settings }) => !settings.isBackup), backup: usable.filter(({ settings }) => settings.isBackup) };
}

/**
 * Picks a server for a client. After the servers in `failed` couldn't be reached, this picks a different one, but only with
 * `option redispatch` and while `retries` allows it.
 */
export function chooseServer(
  { random }: Process,
  proxy: RunningProxy,
  client: Address,
  failed: readonly RunningServer[] = [],
): RunningServer | undefined {
  const { options, balance, retries } = proxy.settings;
  if (failed.length > (options['redispatch'] ? retries : 0)) return undefined;
  const { active, backup } = usableServers(proxy);
  const standby = options['allbackups'] ? backup : backup.slice(0, 1);
  const candidates = (active.length > 0 ? active : standby).filter((each) => !failed.includes(each));
  const weightOf = ({ settings }: RunningServer): number => settings.weight;
  if (balance === 'first') return candidates[0];
  if (balance === 'source') return pickRoundRobin(candidates, ipv4ToNumber(client), weightOf);
  if (balance === 'random') return pickRoundRobin(candidates, random.below(2 ** 30), weightOf);
  if (balance !== 'leastconn') return pickRoundRobin(candidates, proxy.state.turn++, weightOf);
  const loadOf = (server: RunningServer): number => server.state.sessions.current / weightOf(server);
  const least = Math.min(...candidates.map(loadOf));
  return pickRoundRobin(
    candidates.filter((each) => loadOf(each) === least),
    proxy.state.turn++,
  );
}

/** Returns a network whose dials use these options, for an HTTP client with its own connect timeout. */
export const dialingWith = ({ network }: Process, options: DialOptions): Pick<Process['network'], 'dial'> => ({
  dial: (address, port) => network.dial(address, port, options),
});
