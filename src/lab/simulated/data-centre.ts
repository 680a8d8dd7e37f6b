/** A data center backed by the simulation. It runs whole clusters in one thread, with a virtual clock and a seed. */
import { distributionOf, startClusterMachine, startWorkstation, takeBatch } from '#cluster';
import type { management } from '#contracts';
import { type Simulation, diskImageOf } from '#host/simulated';
import { SimulatedTime } from './simulated-time.ts';

/** How often the time is reported. Blank machines emit no other event at all. */
const STATUS_PERIOD_MS = { blank: 250, cluster: 1_000 } as const;
/** A cluster that is starting emits enough other events. */
const FIRST_STATUS_MS = 10_000;

/**
 * Wraps each call so that its `reject` is in the set `rejects` while it's pending. The owner can then fail calls to a powered-off machine.
 */
function trackingRejects<Calls extends object>(calls: Calls, rejects: Set<(reason: Error) => void>): Calls {
  const wrap =
    (call: (...args: unknown[]) => Promise<unknown>) =>
    (...args: unknown[]): Promise<unknown> =>
      new Promise((resolve, reject) => {
        rejects.add(reject);
        void call(...args)
          .then(resolve, reject)
          .finally(() => rejects.delete(reject));
      });
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, wrap(call as Parameters<typeof wrap>[0])])) as Calls;
}

export function simulatedDataCentre(simulation: Simulation, time = new SimulatedTime(simulation)): management.DataCentre {
  let onTelemetry: (batch: management.TelemetryBatch) => void = () => undefined;
  /** The `reject` functions of pending boots and workstation calls. They're called when the cluster is replaced. */
  const pendingCalls = new Set<(reason: Error) => void>();
  const switches: Pick<management.DataCentre, 'powerOn'> = {
    async powerOn(boot) {
      const { machine: name, address, zone, cpus, memoryBytes, incarnation, wallMs, disk, resume, memory, startFirst } = boot;
      const startedMs = simulation.nowMs;
      // A new browser worker opens its disk without a fault, so do the same here. The lab then applies any stored fault.
      simulation.disk(disk).setFault('none');
      const options = { name, address, zone, cpus, memoryBytes, incarnation, wallMs, disk, resume, memory, startFirst };
      const machine = await simulation.powerOn({ ...options, distribution: distributionOf(boot) });
      let isScheduled = false;
      machine.onTelemetry(() => {
        if (isScheduled) return;
        isScheduled = true;
        machine.queue.enqueue(() => {
          isScheduled = false;
          const batch = takeBatch(machine, boot.incarnation, startedMs);
          if (batch) onTelemetry(batch);
        });
      });
      const start = boot.role === 'workstation' ? startWorkstation : startClusterMachine;
      const control = await start(machine, boot);
      // Lessons recheck their conditions on lab events, and a cluster without a control plane emits none that they follow.
      const reportTime = (periodMs: number): void => {
        time.emitStatus();
        machine.timers.set(periodMs, () => reportTime(periodMs));
      };
      const hasBlankMachines = boot.role === 'workstation' && (boot.provisioning.spec as { controlPlanes: number }).controlPlanes === 0;
      if (hasBlankMachines) reportTime(STATUS_PERIOD_MS.blank);
      else if (boot.isWorkstation) machine.timers.set(FIRST_STATUS_MS, () => reportTime(STATUS_PERIOD_MS.cluster));
      return {
        ...(boot.isWorkstation ? trackingRejects(control, pendingCalls) : control),
        linkFault(peerAddress: string, fault: management.LinkFault) {
          machine.card.setFault(peerAddress, fault);
          return Promise.resolve();
        },
        diskFault(fault: Parameters<management.MachineManagement['diskFault']>[0], latencyMs: number) {
          machine.setDiskLatency(latencyMs);
          machine.setDiskCondition(fault);
          simulation.disk(disk).setFault(fault);
          return Promise.resolve();
        },
      } as management.MachineManagement;
    },
  };
  return {
    ...trackingRejects(switches, pendingCalls),
    powerOff(name) {
      simulation.powerOff(name);
    },
    retire(name) {
      simulation.powerOff(name);
      for (const end of pendingCalls) end(new Error('the machines were switched off'));
      pendingCalls.clear();
    },
    time,
    onTelemetry: (listener) => void (onTelemetry = listener),
    onFailure: () => undefined,
    onDied: () => undefined,
    wipe(_cluster, machines) {
      for (const name of machines) simulation.disk(name).wipe();
      return Promise.resolve();
    },
    readDisk: (_cluster, name) => Promise.resolve(simulation.disk(name).image()),
    writeDisk(_cluster, name, disk, files = [], memory) {
      simulation.disk(name).wipe();
      return Promise.resolve(simulation.disk(name).fill(diskImageOf({ disk, files, memory })));
    },
    close: () => undefined,
  };
}
