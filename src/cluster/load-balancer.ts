/**
 * The load balancer in front of the API servers, a machine of its own as kubeadm's HA guide has it. It checks `/readyz` of each
 * backend every second (or only that the port opens) and hands each new connection to a healthy one, so bytes do not pass through it.
 * With none healthy it fails open, as network load balancers of clouds do: who connects meets the API server as it is.
 */
import { createHttpClient, untilWholeSecondMs, type HttpClient, type HttpRequest, type Process, type Program } from '#host';
import {
  backendFacts,
  checkHttp,
  checkPort,
  describeCheck,
  hasPassed,
  inTurn,
  isRefused,
  recordCheck,
  type Backend,
  type CheckResult,
} from '#load-balancing/backends';
import { declareFlags, parseFlags } from '#stdlib';

/** As HAProxy's `inter 1s fall 2 rise 1` in the guides. */
const CHECK_INTERVAL_MS = 1_000;
const CHECK_TIMEOUT_MS = 1_000;
const FALL = 2;
/** An API server says after two seconds that its etcd does not answer, and asks another member then: that alone is no reason to leave it. */
const FALL_WHILE_SLOW = 3;
/** An overloaded machine misses a few checks too. After this many in a row, it counts as gone. */
const SILENCES_UNTIL_GONE = 10;

/** What a check found, best first: ready; not ready; there, without an answer in time; the machine is there and nobody listens; silence. */
type Finding = 'ready' | 'failing' | 'slow' | 'refused' | 'silent';
const WORST_FIRST: readonly Finding[] = Object.freeze(['silent', 'refused', 'slow', 'failing', 'ready']);

interface BackendState extends Backend {
  /** What the last check found. */
  finding: Finding;
  /** How many checks in a row have found silence. */
  silences?: number;
  /** It went down while another was up, and still has its sessions. */
  isLeaving?: boolean;
  /** Each new reason for being down is logged once. */
  logged?: string;
  /** Its connection is kept for as long as the checks are good. */
  checker?: HttpClient;
}

const READYZ: HttpRequest = { method: 'GET', path: '/readyz', headers: [['user-agent', 'load-balancer']] };

/** Any CA is accepted, as with `verify none` in the guides, so the checks keep working after a new `kubeadm init`. */
function requestReadyz({ network, clock }: Process, backend: BackendState): Promise<CheckResult> {
  const client = (backend.checker ??= createHttpClient(network, clock, {
    address: backend.address,
    port: backend.port,
    insecureSkipVerify: true,
  }));
  return checkHttp(client, READYZ, { timeoutMs: CHECK_TIMEOUT_MS, status: (code) => code === 200, validAtMs: clock.wallMs() });
}

function findingOf(result: CheckResult, port: CheckResult | undefined): Finding {
  if (hasPassed(result)) return 'ready';
  if (result.status === 'L7STS') return 'failing';
  if (isRefused(result)) return 'refused';
  return port && hasPassed(port) ? 'slow' : 'silent';
}

/** If a backend's last check failed, its port is checked too, because a slow response looks like silence. */
async function probeBackend(
  process: Process,
  backend: BackendState,
  check: 'readyz' | 'tcp',
): Promise<[CheckResult, CheckResult | undefined]> {
  const dial = (): Promise<CheckResult> => checkPort(process.network, backend.address, backend.port, { timeoutMs: CHECK_TIMEOUT_MS });
  if (check === 'tcp') return [await dial(), undefined];
  return Promise.all([requestReadyz(process, backend), backend.finding === 'ready' ? undefined : dial()]);
}

/** The backends of flags and file; those that were there before keep their state. */
function backendsNamed(
  process: Process,
  given: readonly string[],
  file: string | undefined,
  before: readonly BackendState[],
): BackendState[] {
  const listed = file !== undefined && process.files.stat(file) ? process.files.readText(file).split('\n') : [];
  const texts = [...given, ...listed.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line !== '')];
  return texts.map((text) => {
    const [address = '', port = '6443'] = text.split(':');
    return (
      before.find((known) => known.address === address && known.port === Number(port)) ?? {
        address,
        port: Number(port),
        isHealthy: false,
        failures: 0,
        finding: 'silent',
      }
    );
  });
}

/** Who gets the next connection: a healthy backend, rather one whose last check was good; without any, those that are nearest to answering. */
function choose(backends: readonly BackendState[], turn: number): BackendState | undefined {
  const worth = ({ isHealthy, finding }: BackendState): number => (isHealthy ? WORST_FIRST.length : 0) + WORST_FIRST.indexOf(finding);
  const best = Math.max(...backends.map(worth));
  const equal = backends.filter((backend) => worth(backend) === best);
  return inTurn(equal, turn);
}

/** Sessions are ended so that they begin again at a better backend. Without one, they stay for as long as theirs may still answer. */
function endsSessions({ isHealthy, isLeaving, finding, silences }: BackendState, all: readonly BackendState[]): boolean {
  if (isHealthy) return false;
  const hasBetter = all.some((other) => other.finding === 'ready');
  return hasBetter ? isLeaving === true || finding === 'silent' : silences === SILENCES_UNTIL_GONE;
}

/**
 * Flags: `--listen=6443`, `--backend=ADDRESS:PORT` (repeated), `--backends-file=PATH` (one ADDRESS:PORT a line, followed as it changes),
 * `--check=readyz|tcp`.
 * Facts told: `healthy` of `total` backends, by address.
 */
export const loadBalancer: Program = async (process) => {
  const flags = parseFlags(process.argv, declareFlags({ int: 'listen', string: 'check backend backends-file ca-file' }));
  // Snapshots and edited units from earlier versions still pass this flag.
  if (flags.given('ca-file')) process.telemetry.log('warning', '--ca-file has no effect, because the health checks accept any CA');
  const port = flags.number('listen', 6443);
  const check = flags.get('check') === 'tcp' ? 'tcp' : 'readyz';
  const backendsFile = flags.get('backends-file');
  const saved = process.checkpoint.keep('backends', (): BackendState[] => backends.map(({ checker: _open, ...state }) => state));
  let backends = backendsNamed(process, flags.list('backend'), backendsFile, saved ?? []);
  let next = 0;
  const publishFacts = (): void => process.telemetry.facts(backendFacts(backends));
  if (backendsFile)
    process.files.watch(backendsFile, () => {
      const before = backends;
      backends = backendsNamed(process, flags.list('backend'), backendsFile, before);
      for (const gone of before.filter((known) => !backends.includes(known))) {
        gone.checker?.close();
        listener.resetHandedOver(gone.address);
      }
      publishFacts();
    });
  const listener = await process.network.listen(
    port,
    {
      handOver(_, refusedBy) {
        const refusing = backends.find(({ address }) => address === refusedBy);
        if (refusing) refusing.finding = 'refused';
        const chosen = choose(backends, next++);
        if (!chosen) return undefined;
        return { address: chosen.address, port: chosen.port };
      },
    },
    () => undefined,
  );
  const checkBackend = async (backend: BackendState): Promise<void> => {
    const [result, portResult] = await probeBackend(process, backend, check);
    backend.finding = findingOf(result, portResult);
    const isGood = backend.finding === 'ready';
    if (!isGood) backend.checker?.close();
    const hasChanged = recordCheck(backend, isGood, { rise: 1, fall: backend.finding === 'slow' ? FALL_WHILE_SLOW : FALL });
    const status = backend.isHealthy ? 'up' : `down, reason: ${describeCheck(result)}`;
    if (hasChanged || (!backend.isHealthy && status !== backend.logged))
      process.telemetry.log(backend.isHealthy ? 'info' : 'warning', `backend ${backend.address}:${backend.port} is ${status}`);
    backend.logged = status;
    const hasRebooted = backend.finding === 'refused' && Boolean(backend.silences);
    backend.silences = backend.finding === 'silent' ? (backend.silences ?? 0) + 1 : 0;
    if (hasChanged) backend.isLeaving = !isGood && backends.some(({ isHealthy }) => isHealthy);
    if (hasRebooted || endsSessions(backend, backends)) {
      backend.isLeaving = false;
      listener.resetHandedOver(backend.address);
    }
    if (hasChanged) publishFacts();
  };
  publishFacts();
  const { clock } = process;
  for (let dueMs = clock.monotonicMs(); ;) {
    await Promise.all(backends.map(checkBackend));
    // From beginning to beginning: a check that is answered by nobody must not delay the next.
    let restMs = Math.max(0, dueMs + CHECK_INTERVAL_MS - clock.monotonicMs());
    // On whole seconds, the kubelets' probes wake the API servers anyway.
    if (backends.every(({ finding }) => finding === 'ready')) restMs += untilWholeSecondMs(clock.wallMs() + restMs);
    dueMs = clock.monotonicMs() + restMs;
    if (restMs > 0) await clock.sleep(restMs);
  }
};
