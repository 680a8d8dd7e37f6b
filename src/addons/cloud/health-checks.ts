/** The load balancers' /healthz checks. Balancers with the same instance and port share one check. */
import { createHttpClient, NetworkError, type Process } from '#host';

const TIMEOUT_MS = 1_000;
/** After this many consecutive failed checks, an instance gets no more connections. */
const UNHEALTHY_THRESHOLD = 2;

/** Tracks the health of targets, each named `address:port`. */
interface HealthChecks {
  isHealthy(target: string): boolean;
  /** Checks each target once, and drops the state of all other targets. */
  check(targets: ReadonlySet<string>): Promise<unknown>;
}

async function passesCheck({ network, clock }: Process, target: string): Promise<boolean> {
  const [address = '', port] = target.split(':');
  const client = createHttpClient(network, clock, { address, port: Number(port) });
  try {
    return (await client.request({ method: 'GET', path: '/healthz', headers: [] }, { timeoutMs: TIMEOUT_MS })).status === 200;
  } catch (error) {
    if (error instanceof NetworkError) return false;
    throw error;
  } finally {
    client.close();
  }
}

/** Creates the health checker. A target is unhealthy until its first successful check. */
export function healthChecks(process: Process, onChange: () => void): HealthChecks {
  const failures = process.checkpoint.map<number>('failures');
  const isHealthy = (target: string): boolean => (failures.get(target) ?? UNHEALTHY_THRESHOLD) < UNHEALTHY_THRESHOLD;
  const checkOne = async (target: string): Promise<void> => {
    const isGood = await passesCheck(process, target);
    const was = isHealthy(target);
    failures.set(target, isGood ? 0 : (failures.get(target) ?? UNHEALTHY_THRESHOLD) + 1);
    if (was === isHealthy(target)) return;
    process.telemetry.log(was ? 'warning' : 'info', `target ${target} is ${was ? 'unhealthy' : 'healthy'}`);
    onChange();
  };
  return {
    isHealthy,
    check(targets) {
      for (const known of failures.keys()) if (!targets.has(known)) failures.delete(known);
      return Promise.all([...targets].map(checkOne));
    },
  };
}
