/** Collects the active faults from the parts that inject them. */
import type { Events } from '../api/events.ts';
import type { LabFault } from '../api/lab.ts';

export class FaultList {
  readonly #sources: (() => LabFault[])[] = [];

  constructor(private readonly events: Events) {}

  /** Adds a source of faults. Faults are listed in the order in which their sources were added. */
  addSource(source: () => LabFault[]): void {
    this.#sources.push(source);
  }

  list(): LabFault[] {
    return this.#sources.flatMap((source) => source());
  }

  /** Emits the `faults` event. Call it after every change. */
  publish(): void {
    this.events.emit('faults', this.list());
  }
}
