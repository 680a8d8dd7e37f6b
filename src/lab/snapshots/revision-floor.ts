/**
 * Makes external clients relist after the cluster is restored or replaced. A restored cluster would reuse revisions, and a resource version
 * doesn't identify its history. So the lab tracks the highest revision that external clients have seen, and adds a much higher "floor" to
 * their later requests. The API server makes etcd skip to the floor, and responds to older versions with 410. Without external clients,
 * revisions are unchanged.
 *
 * The bridge's server keeps running across page reloads, so it remembers the floor for the next page. It sends its floor with each request,
 * and `x-next-revision-floor` in the response tells it which floor to send after another page attaches.
 */
import type { workstation } from '#contracts';
import { ignoreFailure } from '#stdlib';

type Workstation = workstation.WorkstationManagement;
type Fetch = Workstation['fetch'];

const FLOOR_HEADER = 'x-revision-floor';

/**
 * How far the floor jumps. A watch sees later revisions than its response header reports, so the jump must exceed the number of revisions
 * that a lab can write during one watch.
 */
const GAP = 10_000_000;

/** Whether a header marks a request from the page or a lesson. These clients relist by themselves, so they need no revision floor. */
const isInternal = ([name, value]: readonly [string, string]): boolean =>
  name === 'x-lab-internal' || (name === 'user-agent' && /^(tabernetes-page|tabernetes-lesson|dashboard)$/.test(value));

export class RevisionFloor {
  #floor = 0;
  /** The floor to use after the next restore, which is higher than any revision that external clients have seen. */
  #nextFloor = 0;
  /** The newest revision that the current cluster has reported. */
  #reached = 0;
  readonly #cancelWatches = new Set<() => void>();
  /** The IDs of the requests that are waiting for etcd to jump to the floor revision. */
  readonly #waiting = new Set<string>();

  /**
   * Raises the floor and cancels external watches after the cluster is replaced. `previous` belongs to the lab that the clients were
   * using until now, which is a different lab when a lesson opens or closes.
   */
  raise(previous: RevisionFloor = this): void {
    for (const cancel of previous.#cancelWatches) cancel();
    previous.#cancelWatches.clear();
    this.#floor = Math.max(this.#floor, previous.#floor, previous.#nextFloor);
    this.#reached = 0;
  }

  /** Makes etcd jump to the floor revision now, so that even a write from a terminal doesn't reuse an old resource version. */
  apply(machine: Workstation | undefined): void {
    if (machine && this.#floor > 0) void this.#jumpToFloor(machine, 'revision-floor');
  }

  /** Wraps the workstation's `fetch` so that requests from external clients carry the revision floor. */
  guard(machine: Workstation): workstation.Fetcher {
    return {
      cancelFetch: (id) => this.#cancel(machine, id),
      fetch: (id, request, onHead, onChunk) => {
        if (request.headers.some(isInternal) && !request.headers.some(([name]) => name === FLOOR_HEADER))
          return machine.fetch(id, request, onHead, onChunk);
        // Track watches so that `raise` can cancel them. Opening a lesson only pauses the learner's cluster, which wouldn't end them.
        const cancel = (): void => void ignoreFailure(this.#cancel(machine, id), 'the workstation may be gone');
        if (/[?&]watch=|\/watch\//.test(request.path)) this.#cancelWatches.add(cancel);
        return this.#send(machine, id, request, onHead, onChunk).finally(() => this.#cancelWatches.delete(cancel));
      },
    };
  }

  #cancel(machine: Workstation, id: string): Promise<void> {
    this.#waiting.delete(id);
    return machine.cancelFetch(id);
  }

  #header(): readonly [string, string] {
    return [FLOOR_HEADER, String(this.#floor)];
  }

  async #jumpToFloor(machine: Workstation, id: string): Promise<void> {
    const request = { method: 'GET', path: '/api/v1/namespaces/default?resourceVersion=0', headers: [this.#header()] };
    const sent = machine.fetch(
      id,
      request,
      () => undefined,
      () => Promise.resolve(),
    );
    await ignoreFailure(sent, "an outside client's next request tries again");
  }

  async #send(machine: Workstation, ...[id, request, onHead, onChunk]: Parameters<Fetch>): Promise<void> {
    const carried = request.headers.find(([name]) => name === FLOOR_HEADER);
    if (carried && /^\d{1,15}$/.test(carried[1])) this.#floor = Math.max(this.#floor, Number(carried[1]));
    // Only the administrator can make etcd jump to the floor revision. So if this request has its own token, first send a separate request
    // as the administrator.
    if (this.#reached < this.#floor && request.headers.some(([name]) => name === 'authorization')) {
      this.#waiting.add(id);
      await this.#jumpToFloor(machine, id);
      if (!this.#waiting.delete(id)) throw new Error('the request was canceled');
    }
    const noteRevision: typeof onHead = ({ status, headers }) => {
      const seen = headers.find(([name]) => name === 'x-lab-revision');
      if (seen) this.#note(Number(seen[1]) || 0);
      const others = headers.filter((pair) => pair !== seen);
      onHead({ status, headers: carried ? [...others, ['x-next-revision-floor', String(this.#nextFloor)]] : others });
    };
    const headers = [...request.headers.filter((pair) => pair !== carried), this.#header()];
    await machine.fetch(id, { ...request, headers }, noteRevision, onChunk);
  }

  #note(revision: number): void {
    this.#reached = Math.max(this.#reached, revision);
    this.#nextFloor = Math.max(this.#nextFloor, (Math.round(Math.max(this.#floor, revision) / GAP) + 1) * GAP);
  }
}
