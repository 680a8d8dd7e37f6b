/** Charges the costs that belong to no single request: cached objects, open watches and their events. */
import { BackgroundUsage, type Capacity } from '#host';
import { API_COSTS, EVENT_MS_PER_MIB, MIB } from './constants.ts';

export class ServerCosts {
  private readonly background: BackgroundUsage;
  private memoryBytes = 0;

  constructor(private readonly capacity: Capacity) {
    this.background = new BackgroundUsage(capacity);
  }

  /** Charges for an object that enters a watch cache (`count` is 1), or frees its memory when it leaves (-1). */
  cached(count: 1 | -1, bytes: number): void {
    if (count > 0) this.background.spend(API_COSTS.decodeMs + (bytes / MIB) * API_COSTS.decodeMsPerMiB);
    this.addMemory(count * (API_COSTS.storedObjectBytes + bytes * API_COSTS.storedBytesPerByte));
  }

  /** Charges the memory of a watch that starts (`count` is 1), or frees it when the watch ends (-1). */
  watching(count: 1 | -1): void {
    this.addMemory(count * API_COSTS.watchBytes);
  }

  /** Spends the CPU time for sending watch events. The watch awaits the result, so it falls behind on a busy server. */
  sendEvents(count: number, bytes: number): Promise<void> | undefined {
    return this.capacity.spendCpu(count * API_COSTS.eventMs + (bytes / MIB) * EVENT_MS_PER_MIB);
  }

  private addMemory(bytes: number): void {
    this.background.setMemory((this.memoryBytes += bytes));
  }
}
