/**
 * The data center in a browser: one worker per machine, plus a clock worker. Comlink carries the management calls and hands over
 * the ports (ports.ts) for the traffic between machines.
 */
import * as Comlink from 'comlink';
import { createDiskStore } from './disk-store.ts';
import { STORAGE_FULL } from './indexeddb-disk.ts';
import { createOpenCalls, LabCallbacks, withCallbacks, withinDeadline, workerFailure, type OpenCalls } from './management-calls.ts';
import { createChannel, createLoop, createPageChannel } from './ports.ts';
import type { Port, PortEnd } from './relayed-port.ts';
import { createSharedClock, type SharedClock } from './shared-clock.ts';
import { createWatchdog } from './watchdog.ts';
import { WorkerPool, type MachineEntry, type PooledWorker, type WorkerEntry } from './worker-pool.ts';

/** The fields of a boot message that the data center uses. */
export interface BootLike {
  readonly cluster: string;
  readonly machine: string;
  readonly disk: string;
  readonly role: string;
  readonly address: string;
  readonly incarnation: number;
  /** The wall-clock time at which the boot was requested. */
  readonly wallMs: number;
  readonly storage: 'indexeddb' | 'memory';
}

export interface MachinePorts {
  readonly time: PortEnd;
  readonly telemetry: PortEnd;
  readonly loop: number | undefined;
}

/** The Comlink interface of every machine's worker. */
export interface WorkerMachine<Boot extends BootLike> {
  boot(
    message: Boot,
    bootedLabMs: number,
    ports: MachinePorts,
    requestLink: (address: string) => void,
    requestMemoryDisk: () => Promise<PortEnd>,
    onFailure: (message: string) => void,
    onStorageFull: (isFull: boolean) => void,
  ): Promise<void>;
  connect(peer: string, peerAddress: string, peerIncarnation: number, end: PortEnd): Promise<void>;
  disconnect(peerAddress: string): Promise<void>;
}

export interface BrowserDataCentreOptions {
  /** The source of workers: a pool shared with the page's other labs, or a function that starts a worker, for a private pool. */
  readonly workers: WorkerPool | ((entry: WorkerEntry, name: string) => Worker);
  /** With `memory`, the data center never touches the browser's storage. */
  readonly storage: 'indexeddb' | 'memory';
  /** A clock to share with other data centers. By default, it creates its own. */
  readonly clock?: SharedClock | undefined;
}

/** The worker entry for each role. Other roles use `control-plane-host`, which contains all components. */
const ENTRIES: Readonly<Record<string, MachineEntry>> = {
  worker: 'worker-host',
  'load-balancer': 'load-balancer',
  workstation: 'workstation',
};

const entryOf = (role: string): MachineEntry => ENTRIES[role] ?? 'control-plane-host';

interface WorkerFailure {
  readonly machine: string;
  readonly message: string;
  readonly isStorageFull?: boolean;
}

interface Running<Boot extends BootLike, Management> {
  readonly boot: Boot;
  readonly pooled: PooledWorker;
  readonly telemetry: Pick<Port, 'close'>;
  readonly remote: Comlink.Remote<WorkerMachine<Boot>>;
  readonly management: Management;
  readonly calls: OpenCalls;
  /** The addresses of the machines that it's linked to. */
  readonly links: Set<string>;
  /** It only moves forward. A machine is in `running` until it's `off`. */
  life: { readonly name: 'booting' | 'booted' } | { readonly name: 'off'; readonly reason: string };
}

/**
 * Creates the data center, which runs each machine in a worker. `Management` is the interface that workers expose in addition to booting
 * and linking.
 */
export function createBrowserDataCentre<Boot extends BootLike, Management extends object, Batch>(options: BrowserDataCentreOptions) {
  const running = new Map<string, Running<Boot, Management>>();
  const callbacks = new LabCallbacks();
  const pool = options.workers instanceof WorkerPool ? options.workers : new WorkerPool(options.workers);
  const clock = (options.clock ?? createSharedClock(pool.connect('clock'))).join();
  let onTelemetry: (batch: Batch) => void = () => undefined;
  let onFailure: (failure: WorkerFailure) => void = () => undefined;
  let onDied: (name: string, reason: string) => void = () => undefined;
  let onSilence: (name: string, isSilent: boolean) => void = () => undefined;
  let onStorageFull: (name: string, isFull: boolean) => void = () => undefined;
  const watchdog = createWatchdog({
    after: (ms, callback) => void setTimeout(callback, ms),
    work: clock.referenceWork,
    report(name, isSilent) {
      void clock.setSilent(name, isSilent);
      onSilence(name, isSilent);
    },
  });
  const disks = createDiskStore(options.storage, () => pool.connect('memory-disks'));
  const byAddress = (address: string): Running<Boot, Management> | undefined =>
    [...running.values()].find(({ boot }) => boot.address === address);
  const connect = (a: Running<Boot, Management>, b: Running<Boot, Management>): void => {
    const [endOfA, endOfB] = createChannel(a.pooled.worker, b.pooled.worker);
    a.links.add(b.boot.address);
    b.links.add(a.boot.address);
    void a.remote.connect(b.boot.machine, b.boot.address, b.boot.incarnation, endOfA);
    void b.remote.connect(a.boot.machine, a.boot.address, a.boot.incarnation, endOfB);
  };
  const stopMachine = (name: string, reason = `${name} was switched off`, keepsWorker = false): void => {
    const machine = running.get(name);
    if (!machine) return;
    running.delete(name);
    machine.life = { name: 'off', reason };
    watchdog.forget(name);
    onStorageFull(name, false);
    machine.telemetry.close();
    if (keepsWorker) pool.retire(machine.pooled);
    else machine.pooled.worker.terminate();
    machine.calls.fail(new Error(reason));
    void clock.detach(name);
    for (const address of machine.links) {
      const peer = byAddress(address);
      if (!peer) continue;
      peer.links.delete(machine.boot.address);
      // Wait a moment, because a cluster's machines usually stop together, and then none has to be told.
      queueMicrotask(() => void (peer.life.name !== 'off' && peer.remote.disconnect(machine.boot.address)));
    }
  };
  const die = (name: string, worker: Worker, reason: string): void => {
    if (running.get(name)?.pooled.worker !== worker) return;
    stopMachine(name, `${name} died: ${reason}`);
    onDied(name, reason);
  };
  const startMachine = ({ machine, role }: Boot): PooledWorker => {
    const pooled = pool.take(entryOf(role), machine);
    const { worker, entry } = pooled;
    worker.onerror = (event) => die(machine, worker, workerFailure(event, entry));
    worker.onmessageerror = () => die(machine, worker, 'the worker sent what cannot be read');
    // Pass on the failures that the worker's module loader reports, such as a lazy module that can't be downloaded.
    worker.onmessage = ({ data: { failure } }: MessageEvent<{ failure?: string }>) => failure && onFailure({ machine, message: failure });
    return pooled;
  };

  const dataCentre = {
    async powerOn(requested: Boot): Promise<Management> {
      const { machine: name } = requested;
      const requestedLabMs = clock.time.status().labMs;
      stopMachine(name);
      const boot: Boot = disks.isInMemory(requested.disk) ? { ...requested, storage: 'memory' } : requested;
      const pooled = startMachine(boot);
      const remote = pooled.remote as unknown as Comlink.Remote<WorkerMachine<Boot>>;
      const [telemetry, telemetryEnd] = createPageChannel(pooled.worker);
      const calls = createOpenCalls();
      const isOn = (): boolean => machine.life.name !== 'off';
      const throwIfOff = (): void => {
        if (machine.life.name === 'off') throw new Error(machine.life.reason);
      };
      const machine: Running<Boot, Management> = {
        boot,
        pooled,
        telemetry,
        remote,
        management: withCallbacks<Management>(remote, pooled.worker, calls, callbacks, throwIfOff),
        calls,
        links: new Set(),
        life: { name: 'booting' },
      };
      running.set(name, machine);
      void clock.expect(name);
      if (!(await pooled.isUsable) && isOn()) return dataCentre.powerOn(requested);
      const ping = (): void => telemetry.postMessage(undefined);
      // Any message shows the watchdog that the worker is alive. An empty one is only a reply to a ping, and has no telemetry.
      telemetry.onmessage = ({ data }: MessageEvent<Batch | undefined>) => {
        if (isOn()) watchdog.recordActivity(name, ping);
        if (data) onTelemetry(data);
      };
      const requestLink = (address: string): void => {
        const target = byAddress(address);
        if (target && isOn() && !machine.links.has(address)) connect(machine, target);
      };
      const [time, keeperEnd] = createChannel(pooled.worker, clock.thread);
      const ports: MachinePorts = { time, telemetry: telemetryEnd, loop: createLoop(pooled.worker) };
      try {
        const bootedLabMs = await withinDeadline(clock.askLabMs(), 'the keeper of time');
        throwIfOff();
        await withinDeadline(
          calls.track(
            remote.boot(
              // Add the lab time that has passed since the boot was requested, which can be a lot at high rates.
              { ...boot, wallMs: boot.wallMs + Math.max(0, bootedLabMs - requestedLabMs) } as never,
              bootedLabMs,
              Comlink.transfer(
                ports,
                [time, telemetryEnd].filter((end) => typeof end !== 'number'),
              ),
              callbacks.proxyFor(pooled.worker, requestLink),
              callbacks.proxyFor(pooled.worker, () => Promise.resolve(disks.openInMemory(boot.disk, pooled.worker))),
              callbacks.proxyFor(pooled.worker, (message: string) =>
                onFailure({ machine: name, message, isStorageFull: message === STORAGE_FULL }),
              ),
              callbacks.proxyFor(pooled.worker, (isFull: boolean) => isOn() && onStorageFull(name, isFull)),
            ),
          ),
          `${name} boots`,
        );
        throwIfOff();
      } catch (error) {
        // Stop the failed worker, so that the time keeper doesn't wait for it.
        if (isOn()) stopMachine(name);
        throw error;
      }
      machine.life = { name: 'booted' };
      await clock.attach(name, keeperEnd);
      // Link to all running peers now, because a link that a peer requested while this machine was off was never created.
      for (const peer of running.values()) if (peer !== machine && !machine.links.has(peer.boot.address)) connect(machine, peer);
      return machine.management;
    },
    powerOff: (name: string): void => stopMachine(name),
    // Stops the machine and keeps its worker for reuse. A worker that is still booting is terminated, because it may be opening its disk.
    retire: (name: string): void => stopMachine(name, undefined, running.get(name)?.life.name === 'booted'),
    warmUp(machines: readonly Pick<BootLike, 'machine' | 'role'>[], writesDisks: boolean): void {
      pool.warmUp(machines.map(({ machine, role }) => [entryOf(role), machine]));
      if (writesDisks) disks.warmUp();
    },
    time: clock.time,
    onTelemetry: (listener: (batch: Batch) => void): void => void (onTelemetry = listener),
    onFailure: (listener: (failure: WorkerFailure) => void): void => void (onFailure = listener),
    onDied: (listener: (name: string, reason: string) => void): void => void (onDied = listener),
    onSilence: (listener: (name: string, isSilent: boolean) => void): void => void (onSilence = listener),
    onStorageFull: (listener: typeof onStorageFull): void => void (onStorageFull = listener),
    readDisk: disks.read,
    writeDisk: disks.write,
    wipe: disks.wipe,
    close(): void {
      for (const name of [...running.keys()]) stopMachine(name);
      callbacks.release();
      clock.leave();
      disks.close();
      if (pool !== options.workers) pool.clear();
    },
  };
  return dataCentre;
}
