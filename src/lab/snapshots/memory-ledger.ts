/** Estimates the memory that a set of snapshots takes. A string or record that several snapshots share is counted once. */
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';

/** The estimated overhead per reference, and per object or string including its ledger entry. */
const BYTES = { reference: 8, piece: 80 } as const;

export class MemoryLedger {
  bytes = 0;
  readonly #uses = new Map<unknown, number>();

  add(snapshot: ClusterSnapshot): void {
    this.#count(snapshot, 1);
  }

  remove(snapshot: ClusterSnapshot): void {
    this.#count(snapshot, -1);
  }

  #count({ machines }: ClusterSnapshot, step: 1 | -1): void {
    for (const { disk, files, memory } of Object.values(machines)) {
      for (const entry of [...files, ...(memory?.entries ?? [])]) this.#use(entry, entry[0].length + entry[1].length, step);
      for (const record of disk.records) if (this.#use(record, record.key.length, step)) this.#use(record.value, record.value.length, step);
      for (const batch of disk.batches)
        if (this.#use(batch, batch.meta.length, step)) for (const text of batch.entries) this.#use(text, text.length, step);
    }
  }

  /**
   * Adds or removes one reference to `piece`, a string or record. Returns true if it was the first reference added or the last one removed.
   */
  #use(piece: unknown, length: number, step: 1 | -1): boolean {
    const before = this.#uses.get(piece) ?? 0;
    const isOnlyUse = before === 0 || before + step === 0;
    if (before + step === 0) this.#uses.delete(piece);
    else this.#uses.set(piece, before + step);
    this.bytes += step * (BYTES.reference + (isOnlyUse ? BYTES.piece + length : 0));
    return isOnlyUse;
  }
}
