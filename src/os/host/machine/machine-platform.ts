/** The platform layer beneath a machine. It covers everything that differs between a browser and the simulation. */
import type { Address } from '../network/network.ts';
import type { LinkFrame } from '../network/packets.ts';
import type { Disk } from '../storage/disk.ts';
import type { Process } from './process.ts';
import type { IdleWatch, Turn } from './run-queue.ts';
import type { DiskImage } from '../storage/disk-image.ts';

/** The platform services that a machine runs on. `host/browser` and `host/simulated` implement them. */
export interface MachinePlatform {
  readonly turn: Turn;
  /** Schedules a microtask that first updates the machine's clock. It's needed only where the clock follows real time. */
  readonly soon?: Turn;
  /** See `Turns.settled`. */
  readonly settled?: Turn;
  /** Runs a callback in its own event loop turn after `ms` of real time, even while the lab is paused. */
  afterRealTime(ms: number, run: () => void): void;
  readonly disk: Disk;
  /** Reads the disk's logs and records, but not its files. The result includes all writes that have already started. */
  readDisk(): Promise<DiskImage>;
  /**
   * Sends a frame to the machine at `address`. Returns false if there is no link yet. The network card then queues the frame and requests a
   * link.
   */
  transmit(address: Address, frame: LinkFrame): boolean;
  /** Asks the data center for a link. `machine.card.link` is called once it exists. */
  requestLink(address: Address): void;
  asset(name: string): Promise<string>;
  /** Overrides lazy module loading where its timing must be deterministic. */
  readonly load?: Process['load'];
  /** Called when a timer is set, so that the platform can reschedule the machine's next wake-up. */
  onTimerSet(): void;
  /** Notifies the time keeper whenever the run queue drains. The listener must still check `isIdle`, because disk I/O may be pending. */
  readonly idleWatch?: IdleWatch;
}
