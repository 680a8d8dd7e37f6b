/** Takes a snapshot of a running cluster. Time is paused only while each machine records its state, not while that state is transferred. */
import type { management } from '#contracts';
import { ignoreFailure } from '#stdlib';
import { LabError } from '#facts';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import type { LabMachine } from '../machines/lab-machine.ts';
import { diskName } from '../storage/lab-store.ts';
import { savedStateOf } from '../machines/save-and-load.ts';
import type { ClusterSnapshot, MachineImage } from '../storage/cluster-snapshot.ts';
import { createInterner, ImageBuilder } from './image-builder.ts';
import { SNAPSHOT_BYTES_MAX, SNAPSHOT_LIMITS } from './snapshot-store.ts';

type ClusterFields = Omit<ClusterSnapshot, 'machines'>;
type StaysHeldIf = (held: management.HeldMachine[]) => boolean;

interface Taken {
  readonly snapshot: ClusterSnapshot;
  readonly staysHeld: boolean;
}

/** Takes the snapshots of one lab. Callers must not take two at once. */
export class Capture {
  /** Whether a user's command was running at the latest snapshot. */
  hadCommands = false;
  /**
   * Each machine's state at the last snapshot: an image builder if it was running, or its disk image if it was off. A reboot invalidates
   * the entry.
   */
  readonly #baselines = new Map<string, { readonly incarnation: number; readonly builder?: ImageBuilder; readonly image?: MachineImage }>();

  constructor(
    private readonly parts: ClusterParts,
    private readonly encodeTimeline: () => string | undefined,
  ) {}

  forget(): void {
    this.#baselines.clear();
  }

  /** Uses the snapshot that the machines are resuming from as the baseline, so that the next snapshot transfers only the changes. */
  continueFrom({ machines }: ClusterSnapshot): void {
    for (const [name, image] of Object.entries(machines))
      this.#baselines.set(name, {
        incarnation: this.#incarnationOf(name),
        ...(image.memory ? { builder: new ImageBuilder(image) } : { image }),
      });
  }

  async take(): Promise<ClusterSnapshot> {
    return (await this.#take(() => false)).snapshot;
  }

  /** Takes a snapshot and leaves the machines paused. If any has work that a resume would lose, it unpauses them and returns undefined. */
  async takeIfIdle(): Promise<ClusterSnapshot | undefined> {
    const { snapshot, staysHeld } = await this.#take((held) => held.every(({ hasWork }) => !hasWork));
    return staysHeld ? snapshot : undefined;
  }

  #incarnationOf(name: string): number {
    return this.parts.state.stored.machines[name]?.incarnation ?? 0;
  }

  #baselineOf({ planned: { name } }: LabMachine): { readonly builder?: ImageBuilder; readonly image?: MachineImage } {
    const known = this.#baselines.get(name);
    return known?.incarnation === this.#incarnationOf(name) ? known : {};
  }

  get #machines(): LabMachine[] {
    return [...this.parts.roster.machines.values()];
  }

  /** Waits until no machine is booting, and reads the disks of those that are off. */
  async #prepare(): Promise<void> {
    const { options, state } = this.parts;
    for (const machine of this.#machines) {
      const { name } = machine.planned;
      if (machine.state === 'stuck') throw new LabError({ what: 'stuck', machine: name });
      await ignoreFailure(machine.booted, "a machine that didn't boot still has a disk");
      if (this.#isPrepared(machine)) continue;
      const incarnation = this.#incarnationOf(name);
      const disk = await options.dataCentre.readDisk(options.cluster, diskName(state.stored, name));
      this.#baselines.set(name, { incarnation, image: { disk, files: [] } });
    }
  }

  #isPrepared(machine: LabMachine): boolean {
    return machine.management !== undefined || (machine.power === 'off' && this.#baselineOf(machine).image !== undefined);
  }

  /** Takes the snapshot, and starts over if a machine is switched on or off meanwhile. */
  async #take(staysHeldIf: StaysHeldIf): Promise<Taken> {
    const { storagePause, state } = this.parts;
    storagePause.throwIfPaused();
    await this.#prepare();
    const before = this.#machines.map((machine) => ({ machine, running: machine.management }));
    const taken = await this.#takePrepared(staysHeldIf).catch((error: unknown) => {
      const hasPowerChanged = before.some(({ machine, running }) => machine.management !== running);
      if (state.isClosed || !hasPowerChanged) throw error;
    });
    return taken ?? this.#take(staysHeldIf);
  }

  /** Returns undefined if a machine was switched on or off since `#prepare`. */
  async #takePrepared(staysHeldIf: StaysHeldIf): Promise<Taken | undefined> {
    const taken = await this.parts.time.hold(async () => {
      if (!this.#machines.every((machine) => this.#isPrepared(machine))) return undefined;
      const fields = this.#clusterFields();
      const all = this.#machines.map((machine) => ({ machine, running: machine.management, ...this.#baselineOf(machine) }));
      const incarnations = all.map(({ machine }) => this.#incarnationOf(machine.planned.name));
      const running = all.flatMap((each) => (each.running ? [{ ...each, running: each.running }] : []));
      // Drop the machines' image builders until their changes have arrived, so that a failure doesn't leave an outdated builder for the
      // next snapshot.
      for (const { machine } of running) this.#baselines.delete(machine.planned.name);
      let staysHeld = false;
      try {
        const held = await Promise.all(running.map((each) => each.running.hold(each.builder === undefined)));
        for (const [at, { changeCount }] of held.entries()) running[at]!.machine.countChanges(changeCount);
        if (held.reduce((sum, { usedBytes }) => sum + usedBytes, 0) > SNAPSHOT_BYTES_MAX)
          throw new LabError({ what: 'snapshot-too-large', ...SNAPSHOT_LIMITS });
        this.hadCommands = held.some(({ hasCommands }) => hasCommands);
        staysHeld = staysHeldIf(held);
        return { fields, all, incarnations, staysHeld };
      } finally {
        // Unpause the machines. Failures are ignored, because a machine may have lost power meanwhile.
        if (!staysHeld) void Promise.allSettled(running.map((each) => each.running.release()));
      }
    });
    if (!taken) return undefined;
    const { fields, all, incarnations, staysHeld } = taken;
    const intern = createInterner();
    const images = all.map(async ({ machine: { planned }, running, image, builder = new ImageBuilder() }, at) => {
      if (!running) return [planned.name, image!] as const;
      const built = builder.apply(await this.parts.storagePause.unlessPaused(running.collect()), intern);
      this.#baselines.set(planned.name, { incarnation: incarnations[at]!, builder });
      return [planned.name, built] as const;
    });
    try {
      return { snapshot: { ...fields, machines: Object.fromEntries(await Promise.all(images)) }, staysHeld };
    } catch (error) {
      await Promise.allSettled([...images, ...all.map(({ running }) => running?.release())]);
      throw error;
    }
  }

  #clusterFields(): ClusterFields {
    const { state, time, skews, bootStatus } = this.parts;
    const saved = savedStateOf(state.stored, time.nowMs);
    // Record each machine's actual power. The stored state says "on" for a machine whose worker has died, so that a reload boots it.
    const powers = this.#machines.map(({ planned: { name }, power }) => [name, { power, incarnation: this.#incarnationOf(name) }] as const);
    const timeline = this.encodeTimeline();
    return {
      ...(timeline && { timeline }),
      state: { ...saved, machines: { ...saved.machines, ...Object.fromEntries(powers) } },
      frozen: this.#machines.filter((machine) => machine.state === 'frozen').map(({ planned }) => planned.name),
      skews: skews.list(),
      bootWallMs: bootStatus.sinceWallMs,
    };
  }
}
