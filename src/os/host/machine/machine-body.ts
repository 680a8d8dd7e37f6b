/** What a machine stands on: the difference between a browser and a simulation. */
import type { Address } from '../network/network.ts';
import type { LinkFrame } from '../network/packets.ts';
import type { Disk } from '../storage/disk.ts';
import type { Process } from './process.ts';
import type { IdleWatch, Turn } from './run-queue.ts';
import type { DiskImage } from '../storage/disk-image.ts';

/** What a machine stands on; made by `host/browser` or `host/simulated`. */
export interface MachineBody {
  readonly turn: Turn;
  /** A microtask at whose beginning the machine's clock is right; given where the clock runs by itself. */
  readonly soon?: Turn;
  /** As in `Turns`. */
  readonly settled?: Turn;
  /** Calls back in a turn of its own after this much of the device's time, even while the lab is paused. */
  afterRealTime(ms: number, run: () => void): void;
  readonly disk: Disk;
  /** Reads the disk's logs and records, but not its files, as they are after the writes that have begun. */
  readDisk(): Promise<DiskImage>;
  /** Puts a frame on the link to the machine at `address`; returns false if there is no link (yet): the card keeps the frame and asks for one. */
  transmit(address: Address, frame: LinkFrame): boolean;
  /** Asks the data centre for a link; `machine.link` is called when it is there. */
  requestLink(address: Address): void;
  asset(name: string): Promise<string>;
  /** Given where it must not depend on the platform when lazy code is there. */
  readonly load?: Process['load'];
  /** The machine's timers have changed, so the driver of its clock has to check them again. */
  onTimerSet(): void;
  /** Who keeps the machine's time, as long as it must hear of every end of its work (and then asks `isIdle`, since a disk may be busy still). */
  readonly idleWatch?: IdleWatch;
}
