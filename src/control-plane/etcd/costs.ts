/** Charges a member's work to its machine: the requests of its clients, the writes that it applies, and the memory for its database. */
import type { etcd } from '#contracts';
import { BackgroundUsage, type Capacity } from '#host';
import type { EtcdMember } from './member.ts';
import { requestCost } from './mvcc/request-cost.ts';

const MIB = 1 << 20;

/** CPU milliseconds and bytes. `npm run test:real -- --only costs` measures these on a real etcd. */
export const ETCD_COSTS = { readMs: 0.45, keyMs: 0.005, readMsPerMiB: 3, readBytesPerByte: 2, writeMsPerMiB: 23 } as const;

/**
 * These costs are estimates. A real member needs about 0.75 ms per write at a low rate, but batches writes at a high rate. The member that
 * receives a write is charged PROPOSE_MS, and every member is charged APPLY_MS.
 */
const PROPOSE_MS = 0.1;
const APPLY_MS = 0.1;
const EVENT_MS = 0.02;

export class MemberCosts {
  readonly #capacity: Capacity;
  readonly #background: BackgroundUsage;

  constructor(capacity: Capacity, member: EtcdMember) {
    this.#capacity = capacity;
    this.#background = new BackgroundUsage(capacity);
    // Charge the database's full size as memory, because etcd maps the whole file into memory.
    const holdDatabase = (): void => this.#background.setMemory(member.state.store.size);
    holdDatabase();
    member.listen({
      stateReplaced: holdDatabase,
      requestApplied: (request, _outcome, events) => {
        this.#background.spend(APPLY_MS + events.length * EVENT_MS + (requestCost(request) / MIB) * ETCD_COSTS.writeMsPerMiB);
        holdDatabase();
      },
    });
  }

  propose(): Promise<void> | undefined {
    return this.#capacity.spendCpu(PROPOSE_MS);
  }

  /** Charges for a read. Its response holds memory until its CPU time is spent, even if the client has disconnected. */
  read(kvs: readonly etcd.KeyValue[]): Promise<void> | undefined {
    let bytes = 0;
    for (const { key, value } of kvs) bytes += key.length + value.length;
    const work = this.#capacity.spendCpu(ETCD_COSTS.readMs + kvs.length * ETCD_COSTS.keyMs + (bytes / MIB) * ETCD_COSTS.readMsPerMiB);
    if (work) return work.then(this.#capacity.holdMemory(bytes * ETCD_COSTS.readBytesPerByte));
    if (bytes >= MIB) this.#capacity.holdMemory(bytes * ETCD_COSTS.readBytesPerByte)();
    return undefined;
  }
}
