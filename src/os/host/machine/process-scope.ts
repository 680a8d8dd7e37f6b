/**
 * A process scope makes it possible to kill and freeze a program, although JavaScript can't interrupt an async function.
 *
 * Every promise that the host hands to a program, and every callback into the program, goes through the scope. While the scope is
 * `running`, results are delivered. While it is `stopped` (SIGSTOP), they are queued in order until SIGCONT. Once it is `dead`, they are
 * dropped: the program never resumes, not even in a `catch` or `finally` block, and its closures are garbage-collected. Timers, sockets
 * and other resources belong to the scope and are released when it ends.
 *
 * Each start of a program is a new generation with a scope of its own. A result that arrives for an earlier generation, such as a disk
 * write that finishes after a restart, goes to the old, dead scope, so it can never reach the new process. A machine's disk applies the
 * same idea to power cycles: it numbers each boot and refuses writes from an earlier one.
 */
import type { RunQueue } from './run-queue.ts';
import type { Stop } from './clock.ts';

/** How many results a process may receive in a row before the machine's other work gets to run. */
const COMPLETIONS_PER_TURN = 64;

export type ResourceKind = 'timer' | 'listener' | 'connection' | 'file-watch' | 'file-lock' | 'pipe' | 'relay' | 'mount' | 'terminal';

/** Identifies the process that owns a scope, for tools such as `ss`. */
export interface ScopeOwner {
  readonly pid: number;
  readonly name: string;
}

/** An entry in a scope's doubly linked list. Every timer is one, so adding and removing it must be cheap. */
interface Resource {
  readonly kind: ResourceKind;
  readonly release: () => void;
  older: Resource | undefined;
  newer: Resource | undefined;
}

/** A scope covers one run of a process. Exceptions from its callbacks go to `onCrash`. `onResult` is called whenever a promise of its program settles. */
export class ProcessScope {
  state: 'running' | 'stopped' | 'dead' = 'running';
  /** The number of promises given to the program that haven't settled yet. */
  pendingCount = 0;
  private sinceTurn = 0;
  private held: (() => void)[] = [];
  private newestResource: Resource | undefined;
  private freezeListeners: ((isStopped: boolean) => void)[] | undefined;

  constructor(
    private readonly queue: RunQueue,
    readonly owner: ScopeOwner,
    private readonly onCrash: (error: unknown) => void,
    private readonly onResult?: () => void,
  ) {}

  resourceCount(kind: ResourceKind): number {
    return this.resources().filter((resource) => resource.kind === kind).length;
  }

  /** Lists the resources, oldest first. */
  private resources(): Resource[] {
    const list: Resource[] = [];
    for (let resource = this.newestResource; resource; resource = resource.older) list.push(resource);
    return list.reverse();
  }

  /** Wraps a promise for the program. The wrapper settles only while the process is running. */
  guard<T>(promise: Promise<T>): Promise<T> {
    if (this.state === 'dead') {
      // The process is dead, so suppress the unhandled rejection.
      promise.catch(() => undefined);
      return new Promise(() => undefined);
    }
    this.pendingCount++;
    return new Promise((resolve, reject) => {
      promise.then(
        (value) => this.settleInTurn(() => resolve(value)),
        (reason: unknown) => this.settleInTurn(() => reject(reason)),
      );
    });
  }

  private settleInTurn(act: () => void): void {
    if (this.state !== 'running' || ++this.sinceTurn < COMPLETIONS_PER_TURN) return this.settle(act);
    this.sinceTurn = 0;
    this.queue.enqueue(() => this.settle(act));
  }

  private settle(act: () => void): void {
    if (this.state === 'dead') return;
    this.pendingCount--;
    this.onResult?.();
    if (this.state === 'stopped') this.held.push(act);
    else act();
  }

  /** Runs a program's callback, queues it if stopped, or drops it if dead. An exception crashes the process. */
  deliver(callback: () => void): void {
    if (this.state === 'stopped') this.held.push(callback);
    if (this.state !== 'running') return;
    try {
      callback();
    } catch (error) {
      this.onCrash(error);
    }
  }

  /** Calls `release` when the scope ends. The returned function unregisters the resource without releasing it. */
  hold(kind: ResourceKind, release: () => void): Stop {
    const resource: Resource = { kind, release, older: this.newestResource, newer: undefined };
    if (resource.older) resource.older.newer = resource;
    if (this.state === 'dead') release();
    else this.newestResource = resource;
    return () => this.unlink(resource);
  }

  private unlink(resource: Resource): void {
    const { older, newer } = resource;
    if (older) older.newer = newer;
    if (newer) newer.older = older;
    if (this.newestResource === resource) this.newestResource = older;
    resource.older = undefined;
    resource.newer = undefined;
  }

  /** For the kernel: calls `listener` at each SIGSTOP and SIGCONT that takes effect. */
  onFreeze(listener: (isStopped: boolean) => void): void {
    (this.freezeListeners ??= []).push(listener);
  }

  stop(): void {
    if (this.state !== 'running') return;
    this.state = 'stopped';
    for (const listener of this.freezeListeners ?? []) listener(true);
  }

  resume(): void {
    if (this.state !== 'stopped') return;
    this.state = 'running';
    for (const listener of this.freezeListeners ?? []) listener(false);
    for (const callback of this.held.splice(0)) this.deliver(callback);
  }

  /** Ends the scope and releases what it holds. */
  end(): void {
    if (this.state === 'dead') return;
    this.state = 'dead';
    this.pendingCount = 0;
    this.held = [];
    const resources = this.resources();
    for (const resource of resources) this.unlink(resource);
    for (const { release } of resources) release();
  }
}
