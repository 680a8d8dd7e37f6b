/**
 * The load balancer in front of the API servers, on its own machine. It behaves like HAProxy with the settings in kubeadm's "High
 * availability considerations", so it takes several seconds to notice a failure, and leaves a failed backend's connections open. It hands
 * each new connection over to a backend, so no data passes through it.
 */
import { untilWholeSecondMs, type HandOver, type HttpRequest, type Process, type Program } from '#host';
import {
  backendFacts,
  CHECK_DEFAULTS,
  checkHttp,
  checkPort,
  createCheckClient,
  describeCheck,
  hasPassed,
  pickRoundRobin,
  recordCheck,
  startingHealth,
  type Backend,
} from '#load-balancing/backends';
import { declareFlags, parseFlags } from '#stdlib';

/**
 * `timeout connect 5s` and `retries 1`. The client and server timeouts of 35 s are left out: an HTTP/2 client sends a ping after 30 s, and
 * HAProxy restarts both timeouts whenever it forwards anything.
 */
const SESSION = { connectMs: 5_000, retries: 1, idleMs: Infinity, onEnd: () => undefined } as const;
/** A check has to connect within its interval, and then gets `timeout check` for the response. */
const CHECK_CONNECT_MS = CHECK_DEFAULTS.intervalMs;
const CHECK_RESPONSE_MS = 10_000;

/** A backend that has never passed a check is used as soon as it does, so that a new cluster doesn't wait for its load balancer. */
const UNTIL_FIRST_PASS = { ...CHECK_DEFAULTS, intervalMs: 500, rise: 1 } as const;

const READYZ: HttpRequest = { method: 'GET', path: '/readyz', headers: [['user-agent', 'load-balancer']] };

interface CheckOptions {
  readonly usesHttp: boolean;
  /** Whether the backend's health comes from a checkpoint. */
  readonly isResumed: boolean;
  readonly isListed: () => boolean;
  /** Called when the backend has gone up or down. */
  readonly onChange: () => void;
}

/** Checks a backend for as long as it's listed. */
async function checkBackend(process: Process, backend: Backend, { usesHttp, isResumed, isListed, onChange }: CheckOptions): Promise<void> {
  const { network, clock, telemetry } = process;
  const { address, port } = backend;
  // Accept any certificate, like `verify none`, so that the checks keep working after a new `kubeadm init`.
  const client = createCheckClient(process, backend, { insecureSkipVerify: true, timeoutMs: CHECK_CONNECT_MS });
  let isGood = false;
  let settings = isResumed ? CHECK_DEFAULTS : UNTIL_FIRST_PASS;
  while (isListed()) {
    // Unlike HAProxy, reuse the connection while the checks pass, which is cheaper. Silence on it counts as a failure to connect.
    const timeoutMs: number = CHECK_CONNECT_MS + (isGood ? 0 : CHECK_RESPONSE_MS);
    const result = await (usesHttp
      ? checkHttp(client, READYZ, { timeoutMs, status: (code) => code === 200 })
      : checkPort(network, address, port, { timeoutMs: CHECK_CONNECT_MS }));
    isGood = hasPassed(result);
    if (!isGood) client.close();
    if (recordCheck(backend, isGood, settings)) {
      if (isGood) telemetry.log('info', `backend ${address}:${port} is up`);
      else telemetry.log('warning', `backend ${address}:${port} is down, reason: ${describeCheck(result)}`);
      onChange();
    }
    if (isGood) settings = CHECK_DEFAULTS;
    // Check a working backend at the nearest whole second, when the kubelets' probes wake the API servers anyway.
    const earliestMs = settings.intervalMs - 500;
    await clock.sleep(isGood ? earliestMs + untilWholeSecondMs(clock.wallMs() + earliestMs) : settings.intervalMs);
  }
  client.close();
}

/** Lists the backends from `--backend` and `--backends-file`. Those that are already in `before` keep their health state. */
function readBackends({ files }: Process, given: readonly string[], file: string | undefined, before: readonly Backend[]): Backend[] {
  const listed = file !== undefined && files.stat(file) ? files.readText(file).split('\n') : [];
  const texts = [...given, ...listed.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line !== '')];
  return [...new Set(texts)].map((text) => {
    const [address = '', port = '6443'] = text.split(':');
    const known = before.find((each) => each.address === address && each.port === Number(port));
    return known ?? { address, port: Number(port), ...startingHealth(CHECK_DEFAULTS) };
  });
}

/**
 * Picks a backend that is up and hasn't just failed this client, or hangs up. An only backend gets every connection, whatever its health,
 * so that a single control plane node shows the errors of a cluster that has no load balancer.
 */
function choose(backends: readonly Backend[], turn: number, failed: readonly HandOver[] = []): HandOver | 'close' {
  if (backends.length === 1) return { address: backends[0]!.address, port: backends[0]!.port };
  const hasFailed = ({ address, port }: Backend): boolean => failed.some((each) => each.address === address && each.port === port);
  const chosen = pickRoundRobin(
    backends.filter((backend) => backend.isHealthy && !hasFailed(backend)),
    turn,
  );
  return chosen ? { address: chosen.address, port: chosen.port, session: SESSION } : 'close';
}

/**
 * Flags: `--listen=6443`, `--backend=ADDRESS:PORT` (repeatable), `--backends-file=PATH` (one ADDRESS:PORT per line, reloaded on change) and
 * `--check=readyz|tcp`. It reports the backends' health as telemetry facts.
 */
export const loadBalancer: Program = async (process) => {
  const flags = parseFlags(process.argv, declareFlags({ int: 'listen', string: 'check backend backends-file ca-file' }));
  // Accept --ca-file with a warning, because snapshots and edited units from earlier versions still pass it.
  if (flags.given('ca-file')) process.telemetry.log('warning', '--ca-file has no effect, because the health checks accept any CA');
  const backendsFile = flags.get('backends-file');
  const saved = process.checkpoint.keep('backends', (): Backend[] => backends.map((backend) => ({ ...backend })));
  let backends = readBackends(process, flags.list('backend'), backendsFile, saved ?? []);
  let turn = 0;
  const handOver = (_: unknown, failed?: readonly HandOver[]): HandOver | 'close' => choose(backends, turn++, failed);
  const listener = await process.network.listen(flags.number('listen', 6443), { handOver }, () => undefined);
  const publishFacts = (): void => process.telemetry.facts(backendFacts(backends));
  publishFacts();
  return new Promise((_, fail) => {
    const startChecks = (backend: Backend): void =>
      void checkBackend(process, backend, {
        usesHttp: flags.get('check') !== 'tcp',
        isResumed: saved?.includes(backend) ?? false,
        isListed: () => backends.includes(backend),
        onChange: publishFacts,
      }).catch(fail);
    backends.forEach(startChecks);
    if (!backendsFile) return;
    process.files.watch(backendsFile, () => {
      const before = backends;
      backends = readBackends(process, flags.list('backend'), backendsFile, before);
      for (const gone of before.filter((known) => !backends.includes(known))) listener.resetHandedOver(gone.address);
      backends.filter((backend) => !before.includes(backend)).forEach(startChecks);
      publishFacts();
    });
  });
};
