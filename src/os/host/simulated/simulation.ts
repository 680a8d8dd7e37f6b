/**
 * Simulates machines, links and disks in one thread on a virtual clock. Every machine finishes its work before time advances, so the same
 * seed always gives the same history.
 */
import { createMachine, type Machine } from '../machine/machine.ts';
import type { MachineOptions } from '../machine/machine-parts.ts';
import type { LinkFaultState } from '../network/network-card.ts';
import type { Address } from '../network/network.ts';
import type { LinkFrame } from '../network/packets.ts';
import { seededRandom, type Random } from '../machine/random.ts';
import type { IdleWatch, Turn } from '../machine/run-queue.ts';
import { findStart, type StartRequest } from '../snapshot/memory-journal.ts';
import { createSimulatedDisk, type SimulatedDisk } from './disk.ts';
import { createTraceHash, traceAndFreeze, type TraceHash } from './trace.ts';
import { VirtualClock } from './virtual-clock.ts';

export interface SimulationOptions {
  readonly seed: string;
  /** Runs callbacks in order, each after all pending microtasks, as Node's setImmediate does. */
  readonly turn: Turn;
  /** Wall clock at lab time 0. */
  readonly startWallMs?: number;
  readonly asset?: (name: string) => Promise<string>;
}

/**
 * The options for powering on a machine. The simulation counts each machine's boots itself, and uses `incarnation` (the boot number) only
 * if it's higher, as it can be for a disk from another simulation.
 */
export type SimulatedMachineOptions = Omit<MachineOptions, 'seed' | 'incarnation' | 'wallMs'> &
  Partial<Pick<MachineOptions, 'incarnation' | 'wallMs'>> & {
    /** The disk's name. The default is the machine's name. */
    readonly disk?: string;
    readonly memory?: StartRequest['memory'];
  };

/** Totals since the simulation started. */
export interface SimulationCounts {
  readonly frames: number;
  /** Frames that a link lost, or whose target had powered off or rebooted. TCP frames that a link lost were retransmitted. */
  readonly lostFrames: number;
  readonly instants: number;
  readonly powerCuts: number;
  /** The number of power cuts that interrupted a disk write. */
  readonly cutWrites: number;
}

export interface Simulation {
  readonly nowMs: number;
  readonly random: Random;
  readonly counts: SimulationCounts;
  /** Hashes all later frames, disk writes and time steps, and checks that frames are plain data that no machine changes. */
  startTrace(): TraceHash;
  /** Powers a machine on with its existing disk, and loads its files. */
  powerOn(options: SimulatedMachineOptions): Promise<Machine>;
  /** Cuts the power without flushing writes or closing connections. */
  powerOff(name: string): void;
  machine(name: string): Machine | undefined;
  /** Sets the one listener for all sent frames. It must have no effect on the simulation. */
  onFrame(listener: (from: string, to: Address, frame: LinkFrame) => void): void;
  /** The lab time at which the simulation has to run next, if any. */
  nextWorkAtMs(): number | undefined;
  /** Sets the one listener that is called when `nextWorkAtMs` may have become earlier. */
  onWork(listener: () => void): void;
  disk(name: string): SimulatedDisk;
  /** Sets the fault on the link from machine `from` to machine `to`. */
  setLink(from: string, to: string, fault: LinkFaultState): void;
  /** Partitions the network, so that the groups can't reach each other. A machine that's in no group still reaches all others. */
  partition(...groups: readonly string[][]): void;
  heal(): void;
  /** Runs until `predicate` holds; rejects after `limitMs` of lab time, with `what` in its message. */
  until(predicate: () => boolean, limitMs: number, what: string): Promise<void>;
  /** Does real work, such as reading a file, while lab time stands still. */
  outsideTime<T>(work: () => Promise<T>): Promise<T>;
  /** Runs for `ms` of lab time. */
  run(ms: number): Promise<void>;
  /** Runs until `promise` has settled and gives its outcome; rejects after `limitMs` of lab time. */
  settle<T>(promise: Promise<T>, limitMs: number, what: string): Promise<T>;
}

interface MachineSlot {
  options: SimulatedMachineOptions;
  disk: SimulatedDisk;
  incarnation: number;
  machine: Machine | undefined;
  bootedMs: number;
  readonly faults: Map<string, LinkFaultState>;
}

const START_WALL_MS = Date.UTC(2026, 0, 5, 9, 0, 0);

/**
 * The simulation looks for busy machines only once all microtasks have run (see virtual-clock.ts). A machine that has merely handled a frame
 * therefore needs no turn of its own to find out that it's idle.
 */
const NO_IDLE_WATCH: IdleWatch = { isOn: () => false, onIdle: () => undefined };

export function createSimulation(options: SimulationOptions): Simulation {
  const random = seededRandom(`simulation/${options.seed}`);
  const slots = new Map<string, MachineSlot>();
  /** The same slots as an array, for the loops of each instant. */
  const slotList: MachineSlot[] = [];
  const clock = new VirtualClock(slotList, options.turn);
  const diskTrace = { addText: (text: string): void => clock.trace?.addText(text) };
  const after = (ms: number, run: () => void): void => clock.after(ms, run);
  const disks = new Map<string, SimulatedDisk>();
  const byAddress = new Map<Address, MachineSlot>();
  const startWallMs = options.startWallMs ?? START_WALL_MS;
  const totals = { frames: 0, lostFrames: 0, powerCuts: 0, cutWrites: 0 };
  let frameListener: (from: string, to: Address, frame: LinkFrame) => void = () => undefined;
  const slotOf = (name: string): MachineSlot => {
    const slot = slots.get(name);
    if (!slot) throw new Error(`no machine ${name}`);
    return slot;
  };
  const transmit = (from: MachineSlot, to: Address, frame: LinkFrame): boolean => {
    totals.frames++;
    const target = byAddress.get(to);
    if (clock.trace) traceAndFreeze([from.options.name, to, frame], clock.trace);
    frameListener(from.options.name, to, frame);
    if (!target?.machine) totals.lostFrames++;
    target?.machine?.card.arrive(from.options.address, frame);
    return true;
  };
  const link = (a: MachineSlot, b: MachineSlot): void => {
    a.machine?.card.link(b.options.address, b.incarnation);
    b.machine?.card.link(a.options.address, a.incarnation);
  };
  const simulation: Simulation = {
    get nowMs() {
      return clock.nowMs;
    },
    random,
    startTrace: () => (clock.trace ??= createTraceHash()),
    get counts() {
      let { lostFrames } = totals;
      for (const slot of slotList) lostFrames += slot.machine?.card.lost ?? 0;
      return { frames: totals.frames, lostFrames, instants: clock.instants, powerCuts: totals.powerCuts, cutWrites: totals.cutWrites };
    },
    async powerOn(given) {
      const { disk } = simulation.disk(given.disk ?? given.name);
      const start = given.memory && (await simulation.settle(findStart(disk, given), 60_000, `${given.name} reads its memory`));
      const machineOptions = { ...given, ...start };
      let slot = slots.get(machineOptions.name);
      if (!slot) {
        slot = {
          options: machineOptions,
          disk: simulation.disk(machineOptions.name),
          incarnation: 0,
          machine: undefined,
          bootedMs: 0,
          faults: new Map(),
        };
        slots.set(machineOptions.name, slot);
        slotList.push(slot);
      }
      if (slot.machine) throw new Error(`${machineOptions.name} is already on`);
      if (byAddress.get(slot.options.address) === slot) byAddress.delete(slot.options.address);
      slot.options = machineOptions;
      byAddress.set(machineOptions.address, slot);
      slot.incarnation = Math.max(slot.incarnation + 1, machineOptions.incarnation ?? 0);
      slot.disk = simulation.disk(machineOptions.disk ?? machineOptions.name);
      slot.bootedMs = clock.nowMs - (machineOptions.resume?.uptimeMs ?? 0);
      const powered = slot;
      const machine = createMachine(
        {
          ...machineOptions,
          seed: options.seed,
          incarnation: slot.incarnation,
          wallMs: machineOptions.wallMs ?? startWallMs + clock.nowMs,
        },
        {
          turn: options.turn,
          idleWatch: NO_IDLE_WATCH,
          afterRealTime: (ms, run) => after(ms, () => powered.machine === machine && run()),
          disk: slot.disk.disk,
          readDisk: () => Promise.resolve(powered.disk.logsAndRecords()),
          transmit: (address, frame) => powered.machine === machine && transmit(powered, address, frame),
          requestLink(address) {
            const target = byAddress.get(address);
            if (target?.machine) machine.queue.enqueue(() => target.machine && link(powered, target));
          },
          asset: options.asset ?? ((name) => Promise.reject(new Error(`no asset ${name}`))),
          load: (importer) => simulation.outsideTime(importer),
          onTimerSet: () => clock.onWork(),
        },
      );
      slot.machine = machine;
      for (const [from, fault] of slot.faults) machine.card.setFault(slotOf(from).options.address, fault);
      // Link to every running peer, which delivers the packets that they queued while this machine was off.
      for (const other of slotList) if (other !== slot && other.machine) link(powered, other);
      await simulation.settle(machine.load(), 60_000, `${machineOptions.name} loads its files`);
      return machine;
    },
    powerOff(name) {
      const slot = slotOf(name);
      if (!slot.machine) return;
      totals.powerCuts++;
      totals.lostFrames += slot.machine.card.lost;
      if (slot.disk.underWayCount > 0) totals.cutWrites++;
      slot.machine.queue.pause();
      slot.machine = undefined;
      slot.disk.cutPower();
      // Unlink the machine from its peers. Their packets then wait for its next boot, as if TCP kept retransmitting them.
      for (const other of slotList) other.machine?.card.unlink(slot.options.address);
    },
    machine: (name) => slots.get(name)?.machine,
    onFrame(listener) {
      frameListener = listener;
    },
    nextWorkAtMs: () => clock.nextWorkAtMs(),
    onWork(listener) {
      clock.onWork = listener;
    },
    disk(name) {
      if (!disks.has(name)) disks.set(name, createSimulatedDisk(name, random.fork(`disk/${name}`), diskTrace, after));
      return disks.get(name)!;
    },
    setLink(from, to, fault) {
      const receiver = slotOf(to);
      receiver.faults.set(from, fault);
      receiver.machine?.card.setFault(slotOf(from).options.address, fault);
    },
    partition(...groups) {
      for (const [at, group] of groups.entries())
        for (const other of groups.slice(at + 1))
          for (const a of group)
            for (const b of other) {
              simulation.setLink(a, b, { down: true });
              simulation.setLink(b, a, { down: true });
            }
    },
    heal() {
      for (const slot of slotList) for (const from of [...slot.faults.keys()]) simulation.setLink(from, slot.options.name, {});
    },
    until: (predicate, limitMs, what) =>
      clock.runUntil(predicate, limitMs, () => new Error(`${what}: not within ${limitMs} ms of lab time`)),
    outsideTime: (work) => clock.outsideTime(work),
    run: (ms) => clock.runUntil(() => false, ms),
    async settle(promise, limitMs, what) {
      let isSettled = false;
      const settled = (): void => {
        isSettled = true;
      };
      promise.then(settled, settled);
      await simulation.until(() => isSettled, limitMs, what);
      return promise;
    },
  };
  return simulation;
}
