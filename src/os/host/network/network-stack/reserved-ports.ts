/**
 * After a resume, programs have to bind their ports again. Until they do, the kernel holds the connections and datagrams that arrive, as
 * with systemd's socket activation. Clients therefore wait a moment instead of being refused, and components come up in the right order.
 */
import type { TimerHeap } from '../../machine/timers.ts';
import type { Endpoint } from '../packets.ts';

/** How long a port stays reserved for its program to bind it again. The limit doesn't apply while the program is frozen. */
const RESERVED_MS = 5_000;
const HELD_MAX = 256;

type Protocol = 'TCP' | 'UDP';

/** A port that was bound when a snapshot was taken, and the ID of the process that had it. */
export type BoundPort = readonly [protocol: Protocol, address: string, port: number, pid: number];

const keyOf = (protocol: Protocol, { address, port }: Endpoint): string => `${protocol} ${address}:${port}`;

export class ReservedPorts {
  readonly #reserved = new Map<string, { readonly bound: BoundPort; readonly held: (() => void)[] }>();

  constructor(
    private readonly timers: TimerHeap,
    private readonly enqueue: (task: () => void) => void,
    private readonly isFrozen: (pid: number) => boolean,
  ) {}

  list(): BoundPort[] {
    return [...this.#reserved.values()].map(({ bound }) => bound);
  }

  reserve(ports: readonly BoundPort[]): void {
    for (const bound of ports) this.#reserved.set(keyOf(bound[0], { address: bound[1], port: bound[2] }), { bound, held: [] });
    this.#expireLater();
  }

  /** Returns false if the port isn't reserved. Otherwise `deliver` runs when the port is bound or given up. */
  hold(protocol: Protocol, destination: Endpoint, deliver: () => void): boolean {
    const held = this.#reserved.get(keyOf(protocol, destination))?.held;
    if (held && held.push(deliver) > HELD_MAX) held.shift();
    return held !== undefined;
  }

  release(protocol: Protocol, endpoint: Endpoint): void {
    if (this.#reserved.size === 0) return;
    const key = keyOf(protocol, endpoint);
    for (const deliver of this.#reserved.get(key)?.held ?? []) this.enqueue(deliver);
    this.#reserved.delete(key);
  }

  #expireLater(): void {
    if (this.#reserved.size === 0) return;
    this.timers.set(RESERVED_MS, () => {
      for (const [protocol, address, port, pid] of this.list()) if (!this.isFrozen(pid)) this.release(protocol, { address, port });
      this.#expireLater();
    });
  }
}
