/** A clean shutdown: systemd stops the units and all other processes, syncs the disk, and then asks the lab to power off or reboot. */
import type { Machine, Process } from '#host';
import type { Shutdown, ShutdownPlan } from './service-manager.ts';
import type { Systemd } from './systemd.ts';

/** The delay that lets the command that requested the shutdown exit, and its output leave the machine. */
const NOTICE_MS = 100;
/** The time between SIGTERM and SIGKILL. */
const GRACE_MS = 3_000;
/** How long to wait for the final sync, so that a stalled disk or an unreachable file server can't block the shutdown. */
const SYNC_TIMEOUT_MS = 30_000;

async function shutDown(
  machine: Machine,
  { clock, pid: initPid }: Process,
  systemd: Systemd,
  { action, isForced }: ShutdownPlan,
): Promise<void> {
  const { kernel, recorder } = machine;
  const signalAll = (signal: 'TERM' | 'KILL'): void => {
    void systemd.stopAll();
    for (const { pid, unit } of kernel.processes())
      if (pid !== initPid && (unit === undefined || signal === 'KILL')) kernel.signal(pid, signal);
  };
  if (!isForced) {
    signalAll('TERM');
    await clock.sleep(GRACE_MS);
  }
  signalAll('KILL');
  // As on Linux, a write that fails doesn't stop the shutdown.
  const writes = Promise.allSettled([machine.sync(), ...[...kernel.mounts.values()].map(({ files }) => files.sync())]);
  await Promise.race([writes, clock.sleep(SYNC_TIMEOUT_MS)]);
  // Wait briefly, so that the TCP resets from the killed processes reach their peers.
  await clock.sleep(NOTICE_MS);
  recorder.requestPower(action);
}

/**
 * Creates the shutdown control. `init` is process 1. Snapshots include the plan, so a restored machine finishes a shutdown that had begun.
 */
export function createShutdown(machine: Machine, init: Process, systemd: Systemd): Shutdown {
  const { clock, checkpoint } = init;
  let planned: ShutdownPlan | undefined;
  let cancel: (() => void) | undefined;
  const schedule = (plan: ShutdownPlan | undefined): void => {
    if (planned && planned.atMs <= clock.monotonicMs()) return;
    cancel?.();
    planned = plan;
    if (!plan) return;
    const begin = (): void => void shutDown(machine, init, systemd, plan).catch(machine.recorder.fault);
    cancel = clock.after(Math.max(NOTICE_MS, plan.atMs - clock.monotonicMs()), begin);
  };
  schedule(checkpoint.keep('shutdown', () => planned));
  return { machineName: machine.name, plan: () => planned, schedule };
}
