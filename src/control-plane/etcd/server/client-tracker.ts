/** Tracks the current and recent clients on the client port, by address and certificate name. */
import type { etcdInside } from '#contracts';
import type { Connection } from '#host';

/** The most clients to remember. Beyond that, the oldest disconnected ones are dropped. */
const CLIENTS_KEPT = 32;

export class ClientTracker {
  readonly #clients = new Map<string, { address: string; commonName: string; connections: number }>();

  /** Counts a connection until it ends. */
  track(connection: Connection): void {
    const { address, certificate } = connection.peer;
    const commonName = certificate?.subject.commonName ?? '';
    const name = `${address} ${commonName}`;
    const client = this.#clients.get(name) ?? { address, commonName, connections: 0 };
    this.#clients.set(name, client);
    client.connections++;
    connection.onEnd(() => void client.connections--);
    for (const [old, { connections }] of this.#clients) {
      if (this.#clients.size <= CLIENTS_KEPT) break;
      if (connections === 0) this.#clients.delete(old);
    }
  }

  list(): etcdInside.Client[] {
    return [...this.#clients.values()].map((client) => ({ ...client }));
  }
}
