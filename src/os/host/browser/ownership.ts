/**
 * Ensures that only one page runs a stored cluster. The owner holds a Web Lock or, outside secure contexts, responds on a BroadcastChannel.
 * If both fail, fencing tokens still protect the disks. If the browser denies storage, every page counts as an owner.
 */
import { canStore } from './indexeddb-disk.ts';

/** How long the owner has to release its lock before the lock is stolen. */
const TAKE_OVER_MS = 3_000;
/** How long to wait for an owner to respond on the channel. */
const ANSWER_MS = 250;

interface OwnershipMessage {
  readonly kind: 'who-owns' | 'owned' | 'take-over' | 'take-if-unused' | 'released';
}

/** A page's claim on a stored cluster. */
export interface Ownership {
  readonly isOwner: boolean;
  /** Whether Web Locks are available. Without them, two pages that open at the same instant can both become owners. */
  readonly hasLocks: boolean;
  /** Asks the owner to release the cluster, and resolves when this page owns it. */
  takeOver(): Promise<void>;
  /** Becomes the owner if the cluster is free by now, or if its owner doesn't use it. */
  takeIfUnused(): Promise<void>;
  /** The listener runs when another page takes over, and must stop all writes. The claim is released afterward. */
  onTakenOver(listener: () => Promise<void> | void, isUnused?: () => Promise<boolean>): void;
  /** Gives up the claim. Resolves when the lock is free, so that this page can then claim it again. */
  release(): Promise<void>;
}

const nameOf = (cluster: string): string => `tabernetes/${cluster}`;

/** The result of requesting the Web Lock. `taken` means that another page holds it, and `denied` that the request failed. */
type LockResult = { readonly release: () => Promise<void> } | 'taken' | 'denied';

function holdLock(name: string, options: LockOptions, onStolen: () => void): Promise<LockResult> {
  return new Promise((resolve) => {
    let isHeld = false;
    const hold = async (): Promise<void> =>
      navigator.locks.request(name, options, (lock) => {
        if (!lock) return resolve('taken');
        isHeld = true;
        return new Promise<void>((release) => resolve({ release: () => (release(), held) }));
      });
    // If this page had acquired the lock, a rejection means that another page stole it.
    const held: Promise<void> = hold().catch(() => (isHeld ? onStolen() : resolve('denied')));
  });
}

/** Resolves to true on a message of this kind, and to false after `withinMs` or on a message of the kind `refusal`. */
function waitFor(
  channel: BroadcastChannel | undefined,
  kind: OwnershipMessage['kind'],
  withinMs: number,
  refusal?: typeof kind,
): Promise<boolean> {
  if (!channel) return Promise.resolve(false);
  return new Promise((resolve) => {
    const listener = ({ data }: MessageEvent<OwnershipMessage>): void => {
      if (data.kind === kind || data.kind === refusal) finish(data.kind === kind);
    };
    const finish = (heard: boolean): void => {
      clearTimeout(timer);
      channel.removeEventListener('message', listener);
      resolve(heard);
    };
    const timer = setTimeout(() => finish(false), withinMs);
    channel.addEventListener('message', listener);
  });
}

/** Opens a channel to the browser's other pages. Returns undefined if the browser denies it. */
function openChannel(name: string): BroadcastChannel | undefined {
  try {
    return new BroadcastChannel(name);
  } catch {
    return undefined;
  }
}

/** Returns whether the message was sent. Failures are harmless, because every wait for a response has a timeout. */
function post(channel: BroadcastChannel | undefined, message: OwnershipMessage): boolean {
  try {
    channel?.postMessage(message);
    return channel !== undefined;
  } catch {
    return false;
  }
}

/** Returns the clusters that some page has locked, or none if Web Locks are unavailable. */
export async function claimedClusters(clusters: readonly string[]): Promise<string[]> {
  const [lock] = await Promise.allSettled([(async () => navigator.locks.query())()]);
  const held = lock.status === 'fulfilled' ? lock.value.held : [];
  return clusters.filter((cluster) => held?.some(({ name }) => name === nameOf(cluster)));
}

class Claim implements Ownership {
  isOwner = false;
  hasLocks = false;
  readonly #channel: BroadcastChannel | undefined;
  #releaseLock: (() => Promise<void>) | undefined;
  #onTakenOver: (() => Promise<void> | void) | undefined;
  #isUnused: (() => Promise<boolean>) | undefined;

  constructor(private readonly name: string) {
    this.#channel = openChannel(name);
    this.#channel?.addEventListener('message', ({ data }: MessageEvent<OwnershipMessage>) => void this.#answer(data));
  }

  async takeIfFree(): Promise<void> {
    this.hasLocks = 'locks' in navigator && (await this.#lock({ ifAvailable: true })) !== 'denied';
    if (this.isOwner) return;
    const isAnswered = async (): Promise<boolean> => this.#post('who-owns') && waitFor(this.#channel, 'owned', ANSWER_MS);
    this.isOwner = !(await canStore()) || (!this.hasLocks && !(await isAnswered()));
  }

  takeOver(): Promise<void> {
    return this.#take('take-over');
  }

  takeIfUnused(): Promise<void> {
    return this.#take('take-if-unused');
  }

  onTakenOver(listener: () => Promise<void> | void, isUnused?: () => Promise<boolean>): void {
    [this.#onTakenOver, this.#isUnused] = [listener, isUnused];
  }

  async release(): Promise<void> {
    await this.#letGo();
    this.#channel?.close();
  }

  async #take(kind: 'take-over' | 'take-if-unused'): Promise<void> {
    if (!this.isOwner) await this.takeIfFree();
    if (this.isOwner) return;
    const insists = kind === 'take-over';
    if (!insists && this.hasLocks) return this.#lockUnlessRefused();
    const isReleased = this.#post(kind) && (await waitFor(this.#channel, 'released', TAKE_OVER_MS, insists ? undefined : 'owned'));
    if (!isReleased && !insists) return;
    if (!this.hasLocks) this.isOwner = true;
    // Wait for the released lock with a timeout, because a third page may be competing for it.
    else if (isReleased) await this.#lock({ signal: AbortSignal.timeout(TAKE_OVER_MS) });
    if (insists && !this.isOwner) await this.#lock({ steal: true });
  }

  /**
   * Asks the owner to give up an unused cluster, and waits for the lock unless the owner refuses. Silence isn't a refusal: a page that is
   * unloading no longer answers, but is about to release its lock.
   */
  async #lockUnlessRefused(): Promise<void> {
    const refusal = new AbortController();
    this.#post('take-if-unused');
    void waitFor(this.#channel, 'owned', TAKE_OVER_MS).then(() => refusal.abort());
    await this.#lock({ signal: refusal.signal });
  }

  async #lock(options: LockOptions): Promise<LockResult> {
    const lock = await holdLock(this.name, options, () => void this.#lose());
    if (typeof lock === 'object') [this.isOwner, this.#releaseLock] = [true, lock.release];
    return lock;
  }

  async #answer({ kind }: OwnershipMessage): Promise<void> {
    if (!this.isOwner || kind === 'owned' || kind === 'released') return;
    if (kind === 'take-over' || (kind === 'take-if-unused' && (await this.#isUnused?.()))) await this.#lose();
    else this.#post('owned');
  }

  async #lose(): Promise<void> {
    if (!this.isOwner) return;
    this.isOwner = false;
    await this.#onTakenOver?.();
    await this.#letGo(true);
  }

  async #letGo(wasOwner = this.isOwner || this.#releaseLock !== undefined): Promise<void> {
    const released = this.#releaseLock?.();
    [this.isOwner, this.#releaseLock] = [false, undefined];
    if (wasOwner) this.#post('released');
    await released;
  }

  #post(kind: OwnershipMessage['kind']): boolean {
    return post(this.#channel, { kind });
  }
}

/** Tries to claim a cluster. Check `isOwner` on the result. It doesn't reject if the browser denies locks or storage. */
export async function claimCluster(cluster: string): Promise<Ownership> {
  const claim = new Claim(nameOf(cluster));
  await claim.takeIfFree();
  return claim;
}
